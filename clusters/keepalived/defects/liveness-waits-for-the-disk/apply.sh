#!/bin/sh
set -e
cat > /usr/local/sbin/disk-liveness <<'END'
import os, statistics, time
file = os.open('/var/tmp/alive', os.O_WRONLY | os.O_CREAT | os.O_DSYNC)

def write():
    time.sleep(0.2)
    began = time.monotonic()
    os.pwrite(file, b'alive', 0)
    return time.monotonic() - began

usual = float('inf')
while (now := statistics.median(write() for _ in range(15))) < 5 * usual:
    usual = min(usual, now)
os.system('systemctl stop nginx')
END
mkdir -p /etc/systemd/system/nginx.service.d
printf '[Unit]\nWants=disk-liveness.service\n' > /etc/systemd/system/nginx.service.d/liveness.conf
printf '[Service]\nExecStart=/usr/bin/python3 /usr/local/sbin/disk-liveness\n' > /etc/systemd/system/disk-liveness.service
