#!/bin/sh
# The name in the panel is the one that the cluster was deployed from.
set -eu
pages=/usr/lib/ssm/web/pages.py
sed -i "s/node=conf\\['NODE'\\], version=/node='primary-node', version=/" $pages
grep -q "node='primary-node', version=" $pages
