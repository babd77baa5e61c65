#!/bin/sh
set -e
cib=/var/lib/pacemaker/cib/cib.xml
grep -q '/bin/cat /etc/bmc-password' $cib
sed -i 's|/bin/cat /etc/bmc-password|/bin/echo outdated|' $cib
