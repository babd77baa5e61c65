#!/bin/sh
set -e
cib=/var/lib/pacemaker/cib/cib.xml
grep -q 'name="no-quorum-policy" value="stop"' $cib
sed -i '/name="no-quorum-policy"/s/"stop"/"ignore"/' $cib
