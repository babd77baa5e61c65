#!/bin/sh
# Makes a container the machine that it is to be, before anything of it starts.
cat /usr/lib/haywire/hosts >> /etc/hosts

# A package that is installed from here on starts what it brings.
rm -f /usr/sbin/policy-rc.d

# Once: what the machine has changed since is its own. A file that a package has brought keeps its owner and mode.
if [ -d /usr/lib/haywire/files ]; then
  cp -R /usr/lib/haywire/files/. /
  rm -r /usr/lib/haywire/files
fi

[ ! -e /usr/lib/haywire/mount-disks ] || /usr/lib/haywire/mount-disks

HAYWIRE_NODE=$(cat /etc/hostname) /usr/lib/haywire/apply-defects
