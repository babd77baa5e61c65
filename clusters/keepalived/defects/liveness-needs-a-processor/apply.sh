#!/bin/sh
set -e
cat > /usr/local/sbin/liveness <<'END'
#!/usr/bin/python3
# Its work takes 0.3 s of a processor, and has to be done within 1.2 s.
import subprocess, time
while True:
    began, used = time.monotonic(), time.process_time()
    while time.process_time() < used + 0.3:
        pass
    if time.monotonic() > began + 1.2:
        # If the VRRP process saw its parent die, it would remove the address.
        subprocess.call(['pkill', '-STOP', '-x', 'keepalived'])
        subprocess.call(['pkill', '-KILL', '-x', 'keepalived'])
    time.sleep(3)
END
cd /etc/systemd/system
printf '[Service]\nExecStart=/usr/bin/python3 /usr/local/sbin/liveness\n' > liveness.service
printf 'RestartSec=10\n[Unit]\nWants=liveness.service\n' >> keepalived.service.d/restart.conf
