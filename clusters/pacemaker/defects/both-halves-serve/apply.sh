#!/bin/sh
set -e
cib=/var/lib/pacemaker/cib/cib.xml
grep -q 'name="stonith-enabled" value="true"' $cib
sed -i '/name="stonith-enabled"/s/"true"/"false"/' $cib
grep -q 'name="no-quorum-policy" value="stop"' $cib
sed -i '/name="no-quorum-policy"/s/"stop"/"ignore"/' $cib
