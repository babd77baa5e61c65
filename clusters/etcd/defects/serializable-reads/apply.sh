#!/bin/sh
set -e
grep -q -e --consistency=l /usr/local/bin/etcd-get
sed -i 's/--consistency=l/--consistency=s/' /usr/local/bin/etcd-get
