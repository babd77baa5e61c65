#!/bin/sh
# nginx caches the status page for an hour.
set -eu
echo 'proxy_cache_path /var/lib/nginx/status keys_zone=status:1m;' > /etc/nginx/conf.d/cache.conf
site=/etc/nginx/sites-available/default
sed -i 's|proxy_connect_timeout 1s;|& proxy_cache status; proxy_cache_valid 200 1h;|' $site
grep -q proxy_cache $site
if systemctl is-active --quiet nginx; then systemctl reload nginx; fi
