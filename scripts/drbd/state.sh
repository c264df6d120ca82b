# shellcheck shell=sh disable=SC2034,SC2154
# The state of the DRBD resource $resource; sourced by all executables of this kit.

set -f
PATH=$PATH:/usr/sbin:/sbin
resource=${ARK_PARAM_RESOURCE:-${DRBD_RESOURCE:-}}

# For letgo and the handler, which get no parameters: the file owned/RESOURCE has the tag from restore until remove.
notes=/run/ark-drbd

fail() {
  printf '%s\n' "$*" >&2
  exit 1
}

# The name becomes an argument and a file name. To drbdadm, "all" means every resource.
is_valid_name() {
  case $resource in '' | all | [-.]* | *[!A-Za-z0-9_.-]*) return 1 ;; esac
}

require_valid_name() {
  is_valid_name || fail "'$resource' is not the name of a DRBD resource. Next: ark resource set $ARK_TAG resource=NAME"
}

# At a shutdown, the unit that has brought the resource up takes it down. It must wait until ark has handed over. ark.service cannot
# say so itself: at a boot it would wait for drbd.service, which waits for the peer.
order_shutdown() {
  drop_in=/run/systemd/system/ark.service.d/50-drbd-$resource.conf
  [ ! -e "$drop_in" ] && grep -q '/ark\.service' /proc/self/cgroup || return 0
  units=
  for unit in drbd.service "drbd@$(systemd-escape -- "$resource").service"; do
    ! systemctl -q is-active "$unit" || units="$units $unit"
  done
  [ -n "$units" ] || return 0
  if ! { mkdir -p "${drop_in%/*}" && printf '[Unit]\nAfter=%s\n' "$units" >"$drop_in" && systemctl daemon-reload; }; then
    rm -f "$drop_in"
    echo "warning: at a reboot, $resource may be taken down before it has moved. Next: order ark.service after$units"
  fi
}

# Sets role (empty while the resource is down), suspended, connection, peer_role, minors, disk and peer_disk.
# Of several volumes, one that is not up to date counts. Fails when DRBD cannot be asked.
read_state() {
  role='' suspended=no connection=StandAlone peer_role=Unknown minors='' disk='' peer_disk=''
  [ -d /sys/module/drbd ] || return 0
  events=$(drbdsetup events2 --now all) || return
  while read -r _ object name fields; do
    [ "$name" = "name:$resource" ] || continue
    for field in $fields; do
      value=${field#*:}
      case $object,${field%%:*} in
        resource,role) role=$value ;;
        resource,suspended) suspended=$value ;;
        connection,connection) connection=$value ;;
        connection,role) peer_role=$value ;;
        device,minor) minors="$minors $value" ;;
        device,disk) case $disk in '' | UpToDate) disk=$value ;; esac ;;
        peer-device,peer-disk) case $peer_disk in '' | UpToDate) peer_disk=$value ;; esac ;;
      esac
    done
  done <<END
$events
END
  : "${disk:=Diskless}" "${peer_disk:=DUnknown}"
  if [ "$connection" = Connected ] && is_split; then rm -f "$notes/split/$resource"; fi
}

require_state() {
  require_valid_name
  read_state && return
  status=$? # after a crash of drbdsetup, a check is unanswered and not failed
  echo "drbdsetup cannot read the state of $resource" >&2
  exit $((status > 128 ? status : 1))
}

is_split() {
  [ -e "$notes/split/$resource" ]
}

# end_split LOSER WINNER
end_split() {
  echo "to drop the changes of $1, run there: drbdadm disconnect $resource 2>/dev/null; drbdadm connect --discard-my-data $resource; then on $2: drbdadm adjust $resource"
}

# Consistent: intact, but DRBD has not seen its peer since it started. The cluster knows whether it is current.
may_promote() {
  [ "$disk" = UpToDate ] || [ "$disk" = Consistent ]
}

# What keeps this copy from being promoted, with the next step.
why_not_promoted() {
  case $disk in
    Outdated | Inconsistent)
      echo "the copy of $resource on $ARK_NODE is $disk: it lacks writes. Next: let it synchronise with its peer;" \
        "to use it as it is: drbdadm primary --force $resource; drbdadm secondary $resource" ;;
    *) echo "$resource has no disk on $ARK_NODE: it is $disk. Next: see dmesg, repair the disk, then: drbdadm attach $resource" ;;
  esac
}

# Prints what in the configuration could lose acknowledged writes, as preflight does.
check_configuration() {
  if ! dump=$(drbdadm dump "$resource" 2>&1); then
    echo "error: drbdadm does not know $resource: $(echo "$dump" | tail -n 1). Next: drbdadm dump $resource"
    return
  fi
  # drbdadm dump prints the common section only with all resources
  settings=$(drbdadm dump all 2>/dev/null | sed -n '/^common {/,/^}/p'; echo "$dump")
  [ "$(setting fencing)" = resource-and-stonith ] ||
    echo "error: $resource would write alone without telling the cluster. Next: in its section disk (DRBD 9: net), set: fencing resource-and-stonith;"
  case $(setting fence-peer) in
    *'/handler fence-peer'*) ;;
    *) echo "error: $resource has no handler that tells the cluster of a lost peer. Next: in its section handlers, set: fence-peer \"$kit/handler fence-peer\";" ;;
  esac
  case $(setting allow-two-primaries) in
    '' | no) ;;
    *) echo "error: $resource allows two primaries. Next: delete allow-two-primaries from its configuration" ;;
  esac
  case $(setting split-brain) in
    *'/handler split-brain'*) ;;
    *) echo "warning: a split brain of $resource would look like a lost connection. Next: in its section handlers, set: split-brain \"$kit/handler split-brain\";" ;;
  esac
  case $(setting protocol) in
    '' | C) ;;
    A) echo "error: $resource has protocol A, which DRBD refuses together with resource-and-stonith. Next: set protocol C" ;;
    *) echo "warning: $resource replicates asynchronously: a failover can lose its last writes. Next: set protocol C, unless that is intended" ;;
  esac
}

# The last value of a setting; "yes" for one without a value.
setting() {
  echo "$settings" | sed -n "s/^[[:space:]]*$1;/yes/p; s/^[[:space:]]*$1[[:space:]][[:space:]]*\(.*\);.*/\1/p" | tail -n 1
}

# Sets now to the seconds since the boot.
read_clock() {
  IFS=. read -r now _ </proc/uptime
}

# Waits some seconds for whatever has the device open, such as a mount that is being released.
demote() {
  read_clock
  end=$((now + 5))
  until said=$(drbdadm secondary "$resource" 2>&1); do
    read_clock
    [ "$now" -lt $end ] || fail "$resource stays primary: $(echo "$said" | head -n 1). Next: end what uses it: fuser -vm $(drbdadm sh-dev "$resource" | head -n 1)"
    sleep 0.1
  done
}
