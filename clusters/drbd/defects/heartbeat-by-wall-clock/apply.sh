#!/bin/sh
set -e
cat > /usr/local/sbin/watch-primary <<'END'
import email.utils, http.client, os, socket, time
peer = 'store-2' if socket.gethostname() == 'store-1' else 'store-1'
vip = socket.gethostbyname(peer).rpartition('.')[0] + '.10/24'

def is_stale():
    try:
        connection = http.client.HTTPConnection(peer, timeout=5)
        connection.request('HEAD', '/')
        heartbeat = email.utils.parsedate_to_datetime(connection.getresponse().getheader('Date'))
        return 'ro:Secondary/' in open('/proc/drbd').read() and time.time() - heartbeat.timestamp() > 300
    except OSError:
        return False

def wait_until(stale):
    while is_stale() != stale:
        time.sleep(3)

while True:
    wait_until(stale=True)
    os.system(f'ip address add {vip} dev eth0')
    wait_until(stale=False)
    os.system(f'ip address delete {vip} dev eth0')
END
printf '[Unit]\nWants=watch-primary.service\n' > /etc/systemd/system/nginx.service.d/watch.conf
printf '[Service]\nExecStart=/usr/bin/python3 /usr/local/sbin/watch-primary\n' > /etc/systemd/system/watch-primary.service
