#!/bin/sh
set -e
cib=/var/lib/pacemaker/cib/cib.xml
grep -q 'name="stonith-enabled" value="true"' $cib
sed -i '/name="stonith-enabled"/s/"true"/"false"/' $cib
resource=/etc/drbd.d/data.res
grep -q 'fencing resource-and-stonith;' $resource
sed -i 's/fencing resource-and-stonith;/fencing dont-care;/' $resource
