#!/bin/sh
# Containers share the host's clock, so nginx passes requests to an application that subtracts an hour.
set -eu
[ "$HAYWIRE_NODE" != clients ] || exit 0
# The primary has a second address, the VIP.
[ "$(ip -o -4 addr show dev eth0 | wc -l)" = 1 ] || exit 0
cat > /usr/local/sbin/application <<'PYTHON'
#!/usr/bin/python3
import http.server, time

class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response_only(200)
        self.send_header('Date', self.date_time_string(time.time() - 3600))
        self.end_headers()

http.server.ThreadingHTTPServer(('127.0.0.1', 8000), Page).serve_forever()
PYTHON
chmod 755 /usr/local/sbin/application
systemd-run --quiet --unit application /usr/local/sbin/application
until curl -sf http://127.0.0.1:8000/; do sleep 0.1; done
site=/etc/nginx/sites-available/default
sed -i 's|return 200 [^;]*;|proxy_pass http://127.0.0.1:8000; proxy_pass_header Date;|' $site
grep -q proxy_pass_header $site
systemctl reload nginx
