#!/bin/sh
set -e
cat > /usr/local/sbin/watch-disk <<'END'
import mmap, os, time

def read_seconds():
    disk = os.open('/dev/mapper/data', os.O_RDONLY | os.O_DIRECT)
    start = time.monotonic()
    os.readv(disk, [mmap.mmap(-1, 4096)])
    os.close(disk)
    return time.monotonic() - start

while not all(read_seconds() > 0.09 for _ in range(5)):
    time.sleep(3)
os.system('systemctl stop uploads')
END
printf '[Unit]\nWants=watch-disk.service\n' > /etc/systemd/system/nginx.service.d/watch.conf
printf '[Unit]\nAfter=prepare-disk.service\n[Service]\nExecStart=/usr/bin/python3 /usr/local/sbin/watch-disk\n' \
  > /etc/systemd/system/watch-disk.service
