#!/bin/sh
# Makes the tools in FOLDER those of this ephemeral container, and starts pod.py. BusyBox runs it.
# It changes only the container's own copy of the image: none of the pod's volumes is mounted here.
set -e
folder=$1
link() {
  mkdir -p "${2%/*}"
  ln -sfn "$folder$1" "$2.haywire"
  mv -fT "$2.haywire" "$2"
}
if [ -n "$folder" ]; then
  # Every exec starts with /bin/sh, which must also work while the C library changes.
  link /usr/bin/busybox /bin/sh
  rm -f /etc/ld.so.preload
  link /etc/ld.so.cache /etc/ld.so.cache
  link /usr/bin/ld.so "$(cat "$folder/interpreter")"
  link /usr/bin/sh /bin/sh
fi
mkdir -p /run /tmp /var/tmp
# The variables may be secrets, and /dev is the only private folder that is not on the worker's disk.
(umask 077 && cat /proc/$$/environ > /dev/haywire-environment)
exec env -i "$folder/usr/bin/python3" -BES "$folder/usr/lib/haywire/pod.py" "$2"
