# shellcheck shell=bash disable=SC2034,SC2154
# Finds the block device that the parameter device names. A snapshot has the label and the UUID of its disk, and udev links such a name to
# whichever appeared last. Sourced by resource.sh.

readonly AMBIGUOUS=3

is_tagged() { [[ $device =~ ^(PART)?(UUID|LABEL)= ]]; }

# Sets key and value if the device is named by what is written on it.
read_tag() {
  if is_tagged; then
    key=${device%%=*} value=${device#*=}
    [[ $value != \"*\" && $value != \'*\' ]] || value=${value:1:-1}
  elif [[ $device =~ ^/dev/disk/by-((part)?(uuid|label))/(.+)$ ]]; then
    key=${BASH_REMATCH[1]^^}
    printf -v value %b "${BASH_REMATCH[4]}"
  else
    return 1
  fi
}

# Adds a device to blocks. A path brings its multipath device, which udev may not have read yet.
add_block() {
  local known holder
  for known in "${blocks[@]}"; do [ "$known" -ef "$1" ] && return; done
  blocks+=("$1")
  for holder in "/sys/class/block/${1##*/}/holders/"*; do
    grep -qs ^mpath- "$holder/dm/uuid" && add_block "/dev/${holder##*/}"
  done
  return 0
}

# find_blocks SECONDS: sets blocks to all that have the name. udev's database is preferred, because blkid reads every disk.
find_blocks() {
  local key value name text
  blocks=("$device")
  read_tag || return 0
  if is_tagged; then within "$1" findfs "$device"; else within "$1" realpath -e -- "$device"; fi || return
  blocks=()
  add_block "$said"
  if [ -d /run/udev/data ]; then
    within "$1" lsblk --noheadings --raw --paths --output "NAME,$key"
    [ $? != "$TIMED_OUT" ] || return "$TIMED_OUT"
    while read -r name text; do
      printf -v text %b "$text"
      [[ $text = "$value" && -b $name ]] && add_block "$name"
    done <<<"$said"
  else
    within "$1" blkid --cache-file /dev/null --match-token "$key=$value" --output device
    [ $? != "$TIMED_OUT" ] || return "$TIMED_OUT"
    while read -r name; do [ -b "$name" ] && add_block "$name"; done <<<"$said"
  fi
  return 0
}

# Whether another device is built on it or on its disk, as on a path of multipath. It cannot be mounted then.
is_component() {
  local entry
  entry=$(realpath -m -- "$1") entry=/sys/class/block/${entry##*/}
  compgen -G "$entry/holders/*" >/dev/null || { [ -e "$entry/partition" ] && compgen -G "$entry/../holders/*" >/dev/null; }
}

# The devices of one btrfs share its UUID, and each has a second one. A copy repeats both.
are_one_btrfs() {
  local uuids parts
  within 5 blkid --probe --match-tag UUID --match-tag UUID_SUB --output export "${blocks[@]}" || return
  uuids=$(grep '^UUID=' <<<"$said" | sort -u | wc -l) parts=$(grep '^UUID_SUB=' <<<"$said" | sort -u | wc -l)
  ((uuids == 1 && parts == ${#blocks[@]}))
}

# After recall: whether this is the device that restore has mounted. Its number decides; btrfs has none.
is_noted_block() {
  if [[ $identity = [1-9]* ]]; then [ "$(device_number "$1")" = "${identity%% *}" ]; else [ "$1" -ef "$disk" ]; fi
}

# Sets block to the block device. Fails if it is not there, and with AMBIGUOUS if there are several. Once a restore has chosen one, that
# stays the resource's.
find_block() {
  local each whole=()
  find_blocks 5 || return
  if ((${#blocks[@]} > 1)); then
    for each in "${blocks[@]}"; do is_component "$each" || whole+=("$each"); done
    ((${#whole[@]} == 0)) || blocks=("${whole[@]}")
  fi
  block=${blocks[0]}
  [ -b "$block" ] || return 1
  ((${#blocks[@]} == 1)) || are_one_btrfs && return
  if [[ $claim = taken && ${ARK_ACTION:-} != restore ]]; then
    for block in "${blocks[@]}"; do is_noted_block "$block" && return; done
  fi
  return "$AMBIGUOUS"
}

# After AMBIGUOUS: prints WHAT: WHY. Next: COMMAND.
ambiguity() {
  printf '%s is the name of several disks: they are %s, and one may be a snapshot. Next: detach the copy, or %s\n' \
    "$device" "${blocks[*]}" "$(setting device=/dev/disk/by-id/NAME)"
}

require_one_disk() {
  find_block
  [ $? != "$AMBIGUOUS" ] || fail "$(ambiguity)"
}

# Sets disk to the block device, or to nothing if this node has none. Of several, it takes one that is in use. Returns TIMED_OUT if that is
# not known.
find_disk() {
  local block
  [ "$type" != bind ] || { disk='' && return; }
  find_block
  case $? in
    0) disk=$block ;;
    "$AMBIGUOUS") for disk in "${blocks[@]}"; do is_busy 5 && break; done ;;
    "$TIMED_OUT") disk='' && return "$TIMED_OUT" ;;
    *) disk='' ;;
  esac
  return 0
}
