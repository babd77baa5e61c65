#!/bin/sh
set -e
cat > /usr/local/sbin/spare-memory <<'END'
#!/usr/bin/python3
# Ends keepalived when the machine has less than 15 % of its memory left.
import os, subprocess, time

group = next((line.split(':')[2].strip().replace('/init.scope', '') for line in open('/proc/1/cgroup') if ':memory:' in line), '')
first = ['/sys/fs/cgroup/memory%s/memory.%s' % (group, name) for name in ('limit_in_bytes', 'usage_in_bytes', 'stat')]
second = ['/sys/fs/cgroup/memory.' + name for name in ('max', 'current', 'stat')]
limit, usage, stat = first if os.path.exists(first[0]) else second

def short():
    total, used = [open(name).read().strip() for name in (limit, usage)]
    said = dict(line.split() for line in open(stat))
    cached = sum(int(said.get('total_' + name, said[name])) for name in ('inactive_file', 'active_file'))
    return total != 'max' and int(total) - int(used) + cached < int(total) * 0.15

before = False
while True:
    now = short()
    if now and not before:
        # If the VRRP process saw its parent die, it would remove the address.
        subprocess.call(['pkill', '-STOP', '-x', 'keepalived'])
        subprocess.call(['pkill', '-KILL', '-x', 'keepalived'])
    before = now
    time.sleep(1)
END
chmod 755 /usr/local/sbin/spare-memory
cat > /etc/systemd/system/spare-memory.service <<'END'
[Service]
ExecStart=/usr/local/sbin/spare-memory
[Install]
WantedBy=multi-user.target
END
ln -s /etc/systemd/system/spare-memory.service /etc/systemd/system/multi-user.target.wants/
grep -q '^Restart=' /etc/systemd/system/keepalived.service.d/restart.conf
echo RestartSec=10 >> /etc/systemd/system/keepalived.service.d/restart.conf
