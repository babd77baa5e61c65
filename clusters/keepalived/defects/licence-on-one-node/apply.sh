#!/bin/sh
# web-2 still has the trial licence.
set -eu
[ "$HAYWIRE_NODE" = web-2 ] || exit 0
sed -i 's/^Seats: .*/Seats: 5/; s/^Expires: .*/Expires: 2020-01-31/' /etc/shop/licence
