// Shell commands that find the dumps which kdump has written on a node.

/**
 * Sets `dumps` to kdump's folder, as Red Hat, Debian or SUSE configure it. It is empty if the dump goes to another
 * machine, or to a device that is not mounted.
 */
const findFolder = `dumps=$(
  for file in /etc/default/kdump-tools /etc/sysconfig/kdump; do [ ! -r $file ] || . $file >/dev/null; done
  setting() { sed -nE "s/^($1)[[:space:]]+([^[:space:]]+).*/\\\\2/p" /etc/kdump.conf | tr -d '"'; }
  [ -z "$SSH$NFS$(setting 'ssh|nfs|raw')" ] || exit
  device=$(setting 'ext[234]|xfs|btrfs'); path=$(setting path); at=
  [ -z "$device" ] || at=$(findmnt --noheadings --first-only --output TARGET --source "$device") || exit
  path=\${path:-\${KDUMP_COREDIR:-\${KDUMP_SAVEDIR:-/var/crash}}}
  case $path in (/* | file://*) echo "\${at%/}\${path#file://}" ;; esac
)`

/** Shell commands that print the KiB and the path of each dump, with a tab between them. */
export const listDumps = `{ ${findFolder}
[ -z "$dumps" ] || du -k "$dumps"/*/vmcore "$dumps"/*/vmcore[.-][0-9fi]* "$dumps"/*/dump[.-]*; } 2>/dev/null`
