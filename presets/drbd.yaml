# DRBD 8.4 or 9 under Pacemaker. All devices must have the same primary, unless DRBD_RESOURCE names one resource.
extends: pacemaker
recognize: drbd_w_ # the kernel thread of a resource
onNodes:
  env:
    VIP: null # optional here
    RESOURCE: { required: the id of DRBD's promotable clone in Pacemaker }
    # Sets $role, $upstream and $problem. With DRBD 8 it starts no program, so that it can be sampled often.
    READ_DRBD: |
      role='' upstream='' problem='' version=''

      # `0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate`, with this node first
      from_proc() {
        while read -r _ link roles disks _; do
          case $roles in
            ro:Primary/*) role=primary ;;
            ro:*) role=${role:-standby} ;;
            *) continue ;;
          esac
          case $link in cs:Verify?) link=cs:Connected ;; esac
          if [ "$roles" = ro:Secondary/Primary ]; then
            case $link in cs:Connected | cs:SyncTarget) upstream=peer ;; esac
          fi
          [ "$link $disks" = 'cs:Connected ds:UpToDate/UpToDate' ] || problem="$link $disks"
        done < /proc/drbd
      }

      # `exists connection name:r0 conn-name:b connection:Connected role:Primary`. A client has no disk on purpose.
      from_events() {
        events=$(drbdsetup events2 --now "${DRBD_RESOURCE:-all}") || exit 125
        while read -r _ event; do
          case $event in
            resource*' role:Primary'*) role=primary ;;
            resource*) role=${role:-standby} ;;
            connection*:Connected*' role:Primary'*)
              upstream=${event#*conn-name:}
              upstream=${upstream%% *}
              ;;
            connection*:Connected* | *disk:UpToDate* | *client:yes*) ;;
            connection* | device* | peer-device*) problem=$event ;;
          esac
        done <<END
      $events
      END
      }

      if [ -e /proc/drbd ]; then
        read -r _ version _ < /proc/drbd || exit 125
        case $version/$DRBD_RESOURCE in
          8.*/) from_proc ;;
          *) from_events ;;
        esac
      fi
      [ -n "$role" ] || problem='DRBD is down'
  # A standby that has taken the VIP is a split brain too.
  isPrimary: |
    eval "$READ_DRBD"
    [ "$role" != primary ] || exit 0
    [ -n "$VIP" ] || exit 1
    while read -r _ address; do
      [ "$address" != "${VIP%/*}" ] || exit 0
    done < /proc/net/fib_trie || exit 125
    exit 1
  healthCheck: |
    eval "$PACEMAKER_FUNCTIONS"
    eval "$READ_DRBD"
    [ -z "$problem" ] || fail "$problem"
    require_all_votes
    grep -q drbd-fence /var/lib/pacemaker/cib/cib.xml
    case $? in
      0) fail "DRBD's fence handler bars a node from promotion" ;;
      1) exit 0 ;;
      *) unknown "Pacemaker's configuration cannot be read" ;;
    esac
  # DRBD 8 does not name its only peer, so a witness must come last in `nodes`.
  replicatesFrom: |
    eval "$READ_DRBD"
    for node in $HAYWIRE_NODES; do
      if [ "$upstream" = peer ] && [ "$node" != "$HAYWIRE_NODE" ]; then upstream=$node; fi
    done
    echo "$upstream"
  logs: { failOn: Split-Brain detected|EXT4-fs error|terminated with signal 11 }
limits:
  # DRBD's fence-peer handler may wait 90 s for Pacemaker's fencing. A promotion, a mount and a start follow.
  outage: 3min
  # Two nodes that have the disk or the address do harm, even if only one of them commits.
  leaderOverlap: 0s
