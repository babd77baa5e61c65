#!/bin/sh
set -e
resource=/etc/drbd.d/data.res
grep -q 'protocol C;' $resource
# The buffer holds the writes that have completed but have not reached the peer.
sed -i 's/protocol C;/protocol A; sndbuf-size 2M;/' $resource
