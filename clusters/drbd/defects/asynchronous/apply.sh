#!/bin/sh
set -e
resource=/etc/drbd.d/data.res
grep -q 'protocol C;' $resource
# The buffer holds the writes that have completed but have not reached the peer. The old primary discards them later.
sed -i 's/protocol C;/protocol A; sndbuf-size 2M; after-sb-1pri discard-secondary;/' $resource
# DRBD refuses to suspend writes with protocol A. Pacemaker still fences.
grep -q 'fencing resource-and-stonith;' $resource
sed -i 's/fencing resource-and-stonith;/fencing resource-only;/' $resource
