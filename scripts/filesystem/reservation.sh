# shellcheck shell=bash disable=SC2034,SC2154
# SCSI-3 persistent reservations of the type "write exclusive, registrants only": a disk accepts writes only from registered nodes.
# Sourced after resource.sh.
#
# A key has 16 hexadecimal digits: 41, nine for the epoch, and five for a hash of the node's name. A node may be paused anywhere in
# this file, and resume after another node has taken over. These rules keep it from writing then:
#
#   - It registers only while nothing on the disk is mounted, and reads the keys again before it mounts.
#   - It never preempts the key of a later owner, and gives up when it sees one.
#   - The reservation outlasts remove.

readonly ILLEGAL_REQUEST=5 UNIT_ATTENTION=6 # exit codes of sg_persist and mpathpersist
readonly REGISTRANTS_ONLY=--prout-type=5
patience=0 # seconds for one command; 0: as long as the action may take

is_ark_key() { [[ $1 =~ ^41[0-9a-f]{14}$ ]]; }
epoch_of() { echo $((16#${1:2:9})); }

node_hash() {
  local sum
  read -r sum _ < <(cksum <<<"$ARK_NODE")
  printf %05x $((sum & 0xfffff))
}

is_own_key() { is_ark_key "$1" && [ "${1:11}" = "$(node_hash)" ]; }
can_register_paths() { ! is_multipath "$1" || { within 5 multipath -t && [[ $said =~ reservation_key[[:space:]]+\"?file ]]; }; }

# That restore has reserved the disk; see takeover.sh.
note_reservation() { mkdir -p "$run_directory" && echo harmless >"$takeover_file"; }
has_noted_reservation() { grep -qsx harmless "$takeover_file"; }

# Sets disks to those of the resource, sorted. For an inactive logical volume, those are all disks of its group.
find_disks() {
  local members name
  if [ -n "$volume" ] && ! is_active; then
    within "$patience" vgs --readonly --noheadings --options pv_name "${volume%/*}" || return
    mapfile -t members < <(grep -o '^ */dev/[^ ]*$' <<<"$said" | tr -d ' ')
  else
    find_block || return
    members=("$block")
  fi
  ((${#members[@]} > 0)) && within "$patience" lsblk --nodeps --noheadings --output KNAME "${members[@]}" || return
  mapfile -t disks < <(for name in $said; do disks_below "$name"; done | sort -u)
  ((${#disks[@]} > 0))
}

can_persist() { command -v sg_persist >/dev/null || command -v perl >/dev/null; }

# persist DISK --in|--out OPTION...: a change must reach every path. --readonly keeps udev from rereading the partitions.
persist() {
  local program=(sg_persist --no-inquiry --readonly) status
  command -v sg_persist >/dev/null || program=(env PERL_BADLANG=0 perl -T -- "$here/persist.pl")
  [ "$2" = --out ] && is_multipath "$1" && program=(mpathpersist)
  for _ in {1..5}; do
    within "$patience" "${program[@]}" "${@:2}" --device="$1"
    status=$?
    ((status == UNIT_ATTENTION)) || break # the disk has reported an event instead of running the command
  done
  said=${said##*$'\n'PR } # sg_persist prints the sense data first
  return $status
}

# Sets holder to the key of a disk's reservation, empty without one, and keys to all registered keys.
read_keys() {
  holder=''
  persist "$1" --in --read-reservation || return
  [[ $said =~ Key=0x([0-9a-f]+) ]] && holder=${BASH_REMATCH[1]}
  persist "$1" --in --read-keys || return
  mapfile -t keys < <(grep -o '^ *0x[0-9a-f]*$' <<<"$said" | cut -d x -f 2 | sort -u)
}

# The commands that remove all keys of a disk.
clearing() {
  local tool=sg_persist
  is_multipath "$1" && tool=mpathpersist
  echo "$tool --out --register-ignore --param-sark=1 $1 && $tool --out --clear --param-rk=1 $1"
}

# After read_keys: each prints the first key of its kind, and fails if there is none.
foreign_key() {
  local each
  for each in "${keys[@]}"; do is_ark_key "$each" || { echo "$each" && return; }; done
  return 1
}

key_other_than() {
  local each
  for each in "${keys[@]}"; do is_ark_key "$each" && [ "$each" != "$1" ] && echo "$each" && return; done
  return 1
}

key_later_than() {
  local each
  for each in "${keys[@]}"; do
    is_ark_key "$each" && ! is_own_key "$each" && (($(epoch_of "$each") >= $(epoch_of "$1"))) && echo "$each" && return
  done
  return 1
}

# register DISK KEY: 0 unregisters. If the disk can, it keeps its keys through a loss of power.
register() {
  local lasting=()
  persist "$1" --in --report-capabilities && [[ $said = *'(PTPL_C): 1'* ]] && lasting=(--param-aptpl)
  persist "$1" --out --register-ignore --param-sark="$2" "${lasting[@]}"
}

# preempt DISK KEY VICTIM: also aborts the victim's queued commands, if the disk can.
preempt() {
  persist "$1" --out --preempt-abort "$REGISTRANTS_ONLY" --param-rk="$2" --param-sark="$3"
  local status=$?
  ((status == ILLEGAL_REQUEST)) || return $status
  persist "$1" --out --preempt "$REGISTRANTS_ONLY" --param-rk="$2" --param-sark="$3"
}

must_read_keys() { read_keys "$1" || fail "the reservation of $1 cannot be read: $said. Next: ark doctor $tag"; }

# superseded DISK KEY LATER-KEY
superseded() {
  fail "$1 has a later owner: its epoch is $(epoch_of "$3"), and this node's is $(epoch_of "$2"). Next, only if that owner was of a cluster that is gone: $(clearing "$1")"
}

# exclude_others DISK KEY: makes a registered key the holder, and removes the keys of earlier owners. Sets later and fails if it meets a
# later owner.
exclude_others() {
  local other why=''
  for _ in {1..10}; do
    must_read_keys "$1"
    later=$(key_later_than "$2") && return 1
    if [ -z "$holder" ]; then
      persist "$1" --out --reserve "$REGISTRANTS_ONLY" --param-rk="$2" || why=$said
    elif [ "$holder" != "$2" ]; then
      is_ark_key "$holder" || fail "$1 is reserved with the key 0x$holder, which is not ark's. Next: ark doctor $tag"
      preempt "$1" "$2" "$holder" || why=$said
    elif other=$(key_other_than "$2"); then
      preempt "$1" "$2" "$other" || why=$said
    else
      return 0
    fi
  done
  fail "$1 cannot be reserved: ${why:-its keys keep changing}. Next: sg_persist --in --read-keys $1"
}

reserve_unused() {
  local key later foreign
  foreign=$(foreign_key) &&
    fail "$1 has the key 0x$foreign, which is not ark's: another cluster may use it. Next, if none does: $(clearing "$1")"
  printf -v key '41%09x%s' "$ARK_EPOCH" "$(node_hash)"
  is_own_key "$holder" && [[ $holder > $key ]] && key=$holder # hierarchies that are joined may continue with the lower epoch
  later=$(key_later_than "$key") && superseded "$1" "$key" "$later"
  register "$1" "$key" || fail "this node cannot register with $1: $said. Next: ark doctor $tag"
  exclude_others "$1" "$key" && return
  [ "$holder" = "$key" ] || register "$1" 0 # as the holder, that would open the disk to every node
  superseded "$1" "$key" "$later"
}

# What is mounted may be left from before a takeover, so this never registers. The check warns of a disk without a reservation.
reserve_used() {
  local key=$holder later
  [ -n "$key" ] || return 0
  is_own_key "$key" || fail "$1 is in use here, but another node has reserved it. Next: lsblk $1"
  exclude_others "$1" "$key" || superseded "$1" "$key" "$later"
}

# Reserves all disks of the resource. Their locks last until this process ends, so that another resource on one of them does not register
# while this one mounts.
reserve() {
  local disk lock
  for disk in "${disks[@]}"; do
    exec {lock}>"$run_directory/.${disk##*/}.disk" && flock "$lock" || exit 1
    must_read_keys "$disk"
    within "$patience" lsblk --noheadings --output MOUNTPOINT "$disk" || fail "the mounts of $disk cannot be listed: $said"
    if [[ $said = *[![:space:]]* ]]; then reserve_used "$disk"; else reserve_unused "$disk"; fi
  done
}
