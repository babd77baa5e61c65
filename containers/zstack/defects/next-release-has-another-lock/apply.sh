#!/bin/sh
set -eu
consul=/usr/lib/z/consul.py
sed -i "s|^LOCK = 'z/mnvm_lock'|LOCK = 'z/lock'|" $consul
grep -q "'z/lock'" $consul
python3 -B /usr/lib/z/suite.py /root/ZStack-Enterprise-HA-Suite-2.x.bin 1.5.7.0
sed -i "s|^LOCK = 'z/lock'|LOCK = 'z/mnvm_lock'|" $consul
