# Pacemaker 2.0.3 or newer with Corosync. The target adds an endpoint and a client for the service that it manages.
system: generic
recognize: pacemaker
onNodes:
  env:
    VIP: { required: the virtual IP address that follows the primary }
    RESOURCE: { required: 'the id of the Pacemaker resource, group or promotable clone that fails over' }
    PACEMAKER_FUNCTIONS: |
      fail() { echo "$1" >&2; exit 1; }
      unknown() { echo "$1" >&2; exit 125; }
      # `grep -q` would close the pipe early, which is a failure under pipefail.
      contains() { [ "$(printf '%s\n' "$1" | grep -cE -- "$2" || :)" != 0 ]; }

      # Sets $status to crm_mon's XML, and $resource to the element of $RESOURCE.
      read_status() {
        status=$(crm_mon -1 --inactive --output-as=xml) || case $? in
          102) fail 'Pacemaker is not running' ;;
          *) unknown "Pacemaker does not answer (crm_mon exited $?)" ;;
        esac
        # shellcheck disable=SC2153 # RESOURCE comes from the target
        resource=$(printf '%s\n' "$status" | awk -v id="id=\"$RESOURCE\"" '
          $1 ~ /^<(clone|group|bundle)$/ && $2 == id { end = "</" substr($1, 2) ">" }
          end || ($1 == "<resource" && $2 == id) { print }
          $1 == end { end = "" }')
        [ -n "$resource" ] || fail "Pacemaker has no resource $RESOURCE: check onNodes.env.RESOURCE"
      }

      # Sets $node. It asks the controller, whereas crm_mon also answers if that hangs.
      read_own_name() {
        node=$(crm_node --name) || unknown "Pacemaker's controller does not answer"
      }

      # A pair whose quorum device is down has quorum, but loses it with the next node.
      require_all_votes() {
        # Its exit codes differ between versions.
        quorum=$(corosync-quorumtool -s 2>&1) || :
        expected=$(printf '%s\n' "$quorum" | awk '/^Expected votes:/ { print $3 }')
        total=$(printf '%s\n' "$quorum" | awk '/^Total votes:/ { print $3 }')
        if [ -z "$total" ]; then
          pidof corosync >/dev/null && unknown "Corosync does not answer: $quorum"
          # A remote node has no vote.
          pidof pacemaker-remoted >/dev/null || fail 'Corosync is not running'
        fi
        [ "$total" = "$expected" ] || fail "Corosync has $total of $expected votes: a node or the quorum device is down"
      }

      require_health() {
        read_status
        contains "$status" ' with_quorum="true"' || fail 'there is no quorum'
        ! contains "$status" ' (online="false"|unclean="true"|pending="true")' || fail 'a node is down'
        ! contains "$resource" ' (failed|blocked)="true"' || fail "$RESOURCE has failed"
        ! contains "$resource" ' (active="false"|pending="St)' || fail "a part of $RESOURCE is not running"
        require_all_votes
        read_own_name
      }
  # Ask the kernel, because resources keep running if Pacemaker hangs or dies.
  isPrimary: |
    addresses=$(ip -o address show to "${VIP%/*}") || exit 125
    [ -n "$addresses" ]
  healthCheck: eval "$PACEMAKER_FUNCTIONS"; require_health
  stop: systemctl stop pacemaker corosync
  start: systemctl start corosync pacemaker
  services: [pacemaker, corosync]
  logs: { units: [pacemaker.service], failOn: terminated with signal 11 }
checks:
  pacemaker-can-fail-over:
    when: precondition
    timeout: 3min # it waits up to 2 minutes for a fail count to expire
    command: |
      eval "$PACEMAKER_FUNCTIONS"
      read_status
      read_own_name
      own=$(printf '%s\n' "$status" | grep -F "<node name=\"$node\"") || unknown "crm_mon does not list $node"
      advice='so it cannot take over. Undo that, or give a node that only votes role: witness'
      ! contains "$status" ' maintenance-mode="true"' || fail 'Pacemaker is in maintenance mode'
      ! contains "$own" ' maintenance="true"' || fail "$node is in maintenance mode"
      ! contains "$resource" ' managed="false"' || fail "Pacemaker does not manage $RESOURCE, or a part of it"
      ! contains "$own" ' standby="true"' || fail "$node is in standby, $advice"

      # Before 2.1 there is only a tree, around the line "* NAME". Each level is indented by four more spaces.
      colocations_from_tree() {
        tree=$(crm_resource --resource "$RESOURCE" --stack) || return
        printf '%s\n' "$tree" | awk -F '[ ,=]+' '
          function link(line) {
            if (split(line, word) < 4 || word[3] != "(score") return
            above[match(line, /[^ ]/)] = word[2]
            printf "<rsc_colocation rsc=\"%s\" with-rsc=\"%s\" score=\"%s\"/>\n", word[2], above[RSTART - 4], word[4]
          }
          /^\* / { above[1] = $2; while (count) link(before[count--]); next }
          { if (1 in above) link($0); else before[++count] = $0 }'
      }

      # A ban also counts if it is for a part of the resource, or for one that must run with it.
      colocated=$(crm_resource --resource "$RESOURCE" --stack --output-as=xml 2>/dev/null) ||
        colocated=$(colocations_from_tree) ||
        unknown "the constraints of $RESOURCE cannot be read"
      # <ban id="cli-ban-vip-on-b" resource="vip" node="b" weight="-1000000"/>, where that weight is -INFINITY
      bans=$(printf '%s\n' "$status" | awk -F '"' -v node="$node" '
        /<ban / && $6 == node && $8 ~ /^-(1000000|INFINITY)$/ { print $2 "=" $4 }')
      for ban in $bans; do
        if contains "$resource $colocated" " (id|rsc|with-rsc)=\"${ban#*=}\""; then
          fail "the constraint ${ban%=*} bans $node, $advice"
        fi
      done

      # <resource_history id="db" migration-threshold="3" fail-count="3" last-failure="Mon Jan  4 01:23:13 2027">
      # By default a failed start sets the count to INFINITY. A threshold of 0 is off.
      # shellcheck disable=SC2016 # awk expands it
      read_attribute='function get(name) { return match($0, " " name "=\"[^\"]*") ? \
        substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }'
      all_failures=$(printf '%s\n' "$status" | awk "$read_attribute"'
        function score(text) { return text ~ /INFINITY/ ? 1000000 : text + 0 }
        /<node name=/ { node = get("name") }
        /<resource_history / {
          threshold = score(get("migration-threshold"))
          if (threshold > 0 && score(get("fail-count")) >= threshold) print node, get("id"), get("last-failure")
        }')
      failures=$(printf '%s\n' "$all_failures" | awk -v node="$node" '$1 == node { sub(/^[^ ]+ /, ""); print }')
      [ -n "$failures" ] || exit 0

      # The parts of $RESOURCE and of all that must run with it, unless they are disabled or may fail.
      together=$(printf '%s\n' "$colocated" | awk -v first="$RESOURCE" "$read_attribute"'
        /<rsc_colocation / && get("score") ~ /^[+]?(INFINITY|1000000)$/ { a[++n] = get("rsc"); b[n] = get("with-rsc") }
        END {
          found[first]
          for (round = 1; round <= n; round++)
            for (i = 1; i <= n; i++) if (a[i] in found || b[i] in found) { found[a[i]]; found[b[i]] }
          for (id in found) print id
        }')
      parts=$(for id in $together; do (RESOURCE=$id; read_status; printf '%s\n' "$resource") 2>/dev/null || :; done |
        awk '/<resource / && !/ (failure_ignored="true"|target_role="[Ss]topped")/')

      # An earlier scenario may have left the count, and a failover still works if two other nodes can run the resource.
      excluded=$(printf '%s\n' "$all_failures" | while read -r other id _; do
        if contains "$parts" " id=\"${id%:*}(:[0-9]+)?\""; then printf ' %s ' "$other"; fi
      done)
      usable=$(printf '%s\n' "$status" | awk -v excluded="$excluded" "$read_attribute"'
        /<node name=.* online="true"/ && !/ standby="true"/ && !index(excluded, " " get("name") " ") { is[get("name")] }
        /<ban .* weight="-(1000000|INFINITY)"/ { delete is[get("node")] }
        END { for (name in is) count++; print count + 0 }')
      [ "$usable" -lt 2 ] || exit 0

      # Prints the seconds of `90`, `2min` or `PT1H30M`, or nothing for another form.
      in_seconds() {
        printf '%s\n' "$1" | awk '
          BEGIN { split("ms .001 msec .001 s 1 sec 1 m 60 min 60 h 3600 hr 3600 S 1 M 60 H 3600 D 86400 W 604800", list)
            for (i = 1; i in list; i += 2) unit[list[i]] = list[i + 1]; unit[""] = 1 }
          { text = /^P([0-9]+[WD])*(T([0-9]+[HMS])+)?$/ ? $0 : tolower($0); gsub(/[PT ]/, "", text)
            while (match(text, /^[0-9]+[A-Za-z]*/)) {
              part = name = substr(text, 1, RLENGTH); text = substr(text, RLENGTH + 1); sub(/^[0-9]+/, "", name)
              if (!(name in unit)) exit
              sum += part * unit[name]
            }
            if (text == "") printf "%d\n", sum }'
      }

      # Pacemaker disregards a count from `failure-timeout` after the last failure on, even if it still shows it.
      wait_s=0
      while read -r id last; do
        contains "$parts" " id=\"${id%:*}(:[0-9]+)?\"" || continue
        setting=$(crm_resource --resource "${id%:*}" --meta --get-parameter failure-timeout 2>/dev/null) ||
          [ $? = 105 ] || continue # no such object
        expiry_s=$(in_seconds "${setting:-0}")
        [ -n "$expiry_s" ] || continue
        barred="$id has failed on $node and reached its migration-threshold, so $node cannot take over"
        cleanup="Fix the cause, and run: crm_resource --cleanup --resource ${id%:*} --node $node"
        if [ "$expiry_s" = 0 ] || [ -z "$last" ]; then fail "$barred. $cleanup"; fi
        failed_at=$(date -d "$last" +%s) || continue
        left_s=$((failed_at + expiry_s + 1 - $(date +%s)))
        [ "$left_s" -le 121 ] || fail "$barred for another $left_s s (failure-timeout). $cleanup"
        [ "$left_s" -le "$wait_s" ] || wait_s=$left_s
      done <<END
      $failures
      END
      sleep "$wait_s"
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
    proveUndone: |
      constraints=$(cibadmin --query --scope constraints)
      case $constraints in *'id="haywire-switchover"'*) exit 1 ;; esac
guarantees: [fencing]
limits:
  # Corosync needs 7 s, fencing may take 60 s (stonith-timeout), and a promotion and a start 20 s each.
  outage: 2min
dependentKeys:
  - key: checks.pacemaker-can-fail-over
    with: onNodes.env.RESOURCE
    reliesOn: onNodes.env.PACEMAKER_FUNCTIONS
    orMatching: read_own_name
    why: it needs `RESOURCE` and the preset's functions
