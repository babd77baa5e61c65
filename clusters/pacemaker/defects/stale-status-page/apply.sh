#!/bin/sh
set -e
systemctl stop status-page
rm /etc/systemd/system/status-page.service
systemctl daemon-reload
crm_mon -1 --output-as=html --output-to=/var/www/html/index.html
