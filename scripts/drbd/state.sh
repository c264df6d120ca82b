# shellcheck shell=sh disable=SC2034,SC2086,SC2154
# The state of the DRBD resource $resource; sourced by all executables of this kit.

set -f
PATH=$PATH:/usr/sbin:/sbin
resource=${ARK_PARAM_RESOURCE:-${DRBD_RESOURCE:-}}

# For letgo and the handler, which get no parameters: the file owned/RESOURCE has the tag for as long as the resource may be primary.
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

# Reads what the kernel reports. Fails when DRBD cannot be asked. Of several volumes, one that is not up to date counts.
#   role        empty while the resource is down
#   suspended   no, or the reasons
#   quorum      yes or no
#   disk        the state of this copy
#   writable    yes if a volume has a good disk here, and so can be written without a peer
#   client      yes if this host is diskless on purpose, as a tiebreaker is
#   minors      of the volumes
#   peers       a word ID,NAME,CONNECTION,ROLE,DISK for each peer with a copy; DRBD 8.4 has - as ID and NAME
#   clients     the same for the diskless ones
read_state() {
  events=
  [ ! -d /sys/module/drbd ] || events=$(drbdsetup events2 --now all) || return
  summary=$(printf '%s\n' "$events" | awk -v resource="$resource" -f "$kit/events.awk") || return
  { read -r suspended quorum disk writable client role; read -r minors; read -r peers; read -r clients; } <<END
$summary
END
  for peer in $peers; do
    select_peer "$peer"
    if ! peer_is_away && [ -e "$notes/split/$resource@$peer_id" ]; then rm -f "$notes/split/$resource@$peer_id"; fi
  done
  if [ -e "$notes/split/$resource" ] && is_connected; then rm -f "$notes/split/$resource"; fi
}

# select_peer WORD: sets the variables for a word of $peers or $clients.
select_peer() {
  IFS=,
  set -- $1
  unset IFS
  peer_id=$1 peer_name=$2 connection=$3 peer_role=$4 peer_disk=$5
}

# any_peer CONDITION WORDS: whether the condition holds for one of these peers, which is then selected.
any_peer() {
  condition=$1
  for candidate in $2; do
    select_peer "$candidate"
    "$condition" && return
  done
  return 1
}

peer_is_away() { [ "$connection" != Connected ]; }
peer_is_primary() { [ "$peer_role" = Primary ]; }
peer_is_current() { [ "$peer_disk" = UpToDate ]; }
peer_is_split() { peer_is_away && { [ -e "$notes/split/$resource@$peer_id" ] || [ -e "$notes/split/$resource" ]; }; }

# DRBD names a peer after its host, which may have a domain.
peer_is_node() { [ "$peer_name" = "$node" ] || [ "${peer_name%%.*}" = "$node" ]; }
peer_is_any_node() { for node in $ARK_PEERS; do peer_is_node && return; done; return 1; }

has_one_peer() { [ "$peers" = "${peers% *}" ]; }
is_connected() { ! any_peer peer_is_away "$peers"; }
is_writing() { [ "$role" = Primary ] && [ "$suspended" = no ] && [ "$writable" = yes ]; }

require_state() {
  require_valid_name
  read_state && return
  status=$? # after a crash of drbdsetup, a check is unanswered and not failed
  echo "drbdsetup cannot read the state of $resource" >&2
  exit $((status > 128 ? status : 1))
}

# An action that is killed must not leave half a note: letgo would skip the resource.
note_owner() {
  mkdir -p "$notes/owned" && printf '%s\n' "$ARK_TAG" >"$notes/owned/.$resource" && mv -f "$notes/owned/.$resource" "$notes/owned/$resource"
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
  case $disk,$client in
    *,yes) echo "$ARK_NODE is a diskless host of $resource, so it cannot own it. Next: ark resource unextend $ARK_TAG $ARK_NODE --hierarchy" ;;
    Outdated,* | Inconsistent,*)
      echo "the copy of $resource on $ARK_NODE is $disk: it lacks writes. Next: let it synchronise with its peer;" \
        "to use it as it is: drbdadm primary --force $resource; drbdadm secondary $resource" ;;
    *) echo "$resource has no disk on $ARK_NODE: it is $disk. Next: see dmesg, repair the disk, then: drbdadm attach $resource" ;;
  esac
}

# Sets now to the seconds since the boot.
read_clock() {
  IFS=. read -r now _ </proc/uptime
}

# demote STEP: succeeds only when the kernel reports another role. Waits some seconds for whatever has the device open, such as a mount
# that is being released. STEP runs before each attempt.
demote() {
  read_clock
  end=$((now + 5))
  while [ "$role" = Primary ]; do
    "$1"
    said=$(drbdadm secondary "$resource" 2>&1)
    require_state
    [ "$role" = Primary ] || break
    read_clock
    [ "$now" -lt $end ] || fail "$resource stays primary: $(echo "$said" | head -n 1). Next: end what uses it: fuser -vm /dev/drbd${minors%% *}"
    sleep 0.1
  done
}
