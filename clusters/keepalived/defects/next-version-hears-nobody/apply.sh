#!/bin/sh
set -e
cat >/usr/local/sbin/router-id <<'SCRIPT'
#!/bin/sh
case $(dpkg-query -Wf '${Version}' keepalived) in *+next) id=52 ;; *) id=51 ;; esac
sed -i "s/virtual_router_id .*/virtual_router_id $id/" /etc/keepalived/keepalived.conf
SCRIPT
printf '[Service]\nExecStartPre=/bin/sh /usr/local/sbin/router-id\n' >/etc/systemd/system/keepalived.service.d/router-id.conf
systemctl daemon-reload || true
