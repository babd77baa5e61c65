#!/bin/sh
set -e
[ "$HAYWIRE_NODE" = clients ] || exit 0
# bash reads this file before each command that comes over SSH. Only a write has content. The lock is for one name, so
# this client does not stay running.
cat > /root/.bashrc <<'END'
if [ -n "$HAYWIRE_CONTENT" ]; then
  HAYWIRE_DONE=
  mkdir "/run/lock-of-$HAYWIRE_NAME" || exit 1
  trap '[ $? != 0 ] || rmdir "/run/lock-of-$HAYWIRE_NAME"' EXIT
fi
END
