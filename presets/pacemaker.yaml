# Pacemaker 2.0.3 or newer with Corosync. The target adds an endpoint and a client for the service that it manages.
system: generic
recognize: pacemaker
onNodes:
  env:
    VIP: { required: the virtual IP address that follows the primary }
    RESOURCE: { required: 'the id of the Pacemaker resource, group or promotable clone that fails over' }
    PACEMAKER_FUNCTIONS: |
      fail() { echo "$1" >&2; exit 1; }
      # Sets $status to crm_mon's XML, and $resource to the element of $RESOURCE.
      read_status() {
        status=$(crm_mon -1 --inactive --output-as=xml) || fail "Pacemaker does not answer (crm_mon exited $?)"
        resource=$(printf '%s\n' "$status" | awk -v id="id=\"$RESOURCE\"" '
          $1 ~ /^<(clone|group|bundle)$/ && $2 == id { end = "</" substr($1, 2) ">" }
          end || ($1 == "<resource" && $2 == id)
          $1 == end { exit }')
        [ -n "$resource" ] || fail "Pacemaker has no resource $RESOURCE: check onNodes.env.RESOURCE"
      }
      require_health() {
        read_status
        case $status in *' with_quorum="true"'*) ;; *) fail 'there is no quorum' ;; esac
        case $status in *' online="false"'* | *' unclean="true"'* | *' pending="true"'*) fail 'a node is down' ;; esac
        case $resource in
          *' failed="true"'* | *' blocked="true"'*) fail "$RESOURCE has failed" ;;
          *' active="false"'* | *' pending="St'*) fail "a part of $RESOURCE is not running" ;;
        esac
      }
  # Ask the kernel, because resources keep running if Pacemaker hangs or dies.
  isPrimary: ip -o address show to "${VIP%/*}" | grep -q .
  healthCheck: eval "$PACEMAKER_FUNCTIONS"; require_health
  stop: systemctl stop pacemaker corosync
  start: systemctl start corosync pacemaker
  services: [pacemaker, corosync]
  logs: { units: [pacemaker.service], failOn: terminated with signal 11 }
faults:
  # The constraint of `crm_resource --move` under another id, because `--clear` would also remove an administrator's.
  switchover:
    do: |
      eval "$PACEMAKER_FUNCTIONS"
      read_status
      node=$(printf '%s\n' "$status" | awk -F '"' -v name="$HAYWIRE_CANDIDATE" -v address="$HAYWIRE_CANDIDATE_ADDRESS" '
        /<node name=/ && (index($2 ".", name ".") == 1 || $2 == address) { print $2; exit }')
      [ -n "$node" ] || fail "Pacemaker has no node $HAYWIRE_CANDIDATE: use its names in the target file"
      role=$(printf '%s\n' "$resource" | grep -m 1 -oE ' role="(Promoted|Master)"' || :)
      cibadmin --create --scope constraints --xml-text \
        "<rsc_location id=\"haywire-switchover\" rsc=\"$RESOURCE\"$role node=\"$node\" score=\"INFINITY\"/>"
    undo: cibadmin --delete --scope constraints --xml-text '<rsc_location id="haywire-switchover"/>'
guarantees: [fencing]
