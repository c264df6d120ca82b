# shellcheck shell=bash disable=SC2034
# Mount tables, and the kernel's other tables. Sourced by every action. Needs no parameters, and never waits for a file system that hangs.
export LC_ALL=C PATH=$PATH:/usr/sbin:/sbin
tag=${2:-}

run_directory=/run/ark-filesystem
# Held by the processes that check and unmount. One that hangs in the kernel cannot be killed, and keeps its lock.
check_lock=$run_directory/.${tag//\//%}.check
umount_lock=$run_directory/.${tag//\//%}.umount
takeover_file=$run_directory/.${tag//\//%}.takeover # see takeover.sh

readonly TIMED_OUT=137

fail() {
  printf '%s\n' "$1" >&2
  exit 1
}

# within SECONDS COMMAND...: runs a program, and sets said to its output. Returns its exit code, or TIMED_OUT. 0 seconds: no limit.
# Reads up to a mark, because a program that cannot be killed never closes the pipe.
within() {
  local status
  { IFS= read -r -d '' said && read -r status; } < <(
    exec 2>/dev/null
    timeout -s KILL "$@" 2>&1
    printf '\0%d\n' $?
  )
  said=${said%$'\n'}
  return "${status:-$TIMED_OUT}"
}

# is_within PATH DIRECTORY
is_within() { [[ $1/ = "$2"/* ]]; }

# unescape VARIABLE TEXT: the kernel writes blanks and backslashes in octal.
unescape() { printf -v "$1" %b "${2//\\/\\0}"; }

# Reads the mounts that a process sees into arrays whose index is the id of a mount. The mount point / is the empty string.
read_table() {
  local - IFS=' ' line lines=() fields id
  set -f
  numbers=() roots=() points=() kinds=() sources=() settings=() propagation=() parents=() children=() tops=()
  mapfile -t lines 2>/dev/null <"/proc/$1/mountinfo"
  # shellcheck disable=SC2206
  for line in "${lines[@]}"; do
    fields=($line) id=${line%% *} line=${line#* - }
    parents[id]=${fields[1]} numbers[id]=${fields[2]} roots[id]=${fields[3]} settings[id]=${fields[5]},${fields[-1]} kinds[id]=${line%% *}
    propagation[id]=${fields[6]} # - for a private one
    unescape "points[$id]" "${fields[4]%/}"
    unescape "sources[$id]" "${fields[-2]}"
  done
  for id in "${!parents[@]}"; do
    if [[ ${parents[id]} != "$id" && -n ${parents[parents[id]]} ]]; then children[parents[id]]+=" $id"; else tops+=("$id"); fi
  done
}

# After read_table: sets top to the mount that a path leads to. As in the kernel's walk, the first mount point on the way hides later ones.
resolve() {
  local id next candidates=${tops[*]}
  top=''
  while :; do
    next=''
    for id in $candidates; do
      [[ -z $top || -n ${points[id]} ]] || continue # a walk begins below what is mounted over /
      is_within "$1" "${points[id]}" && [[ -z $next || ${#points[id]} -lt ${#points[next]} ]] && next=$id
    done
    [ -n "$next" ] || return 0
    top=$next candidates=${children[next]}
  done
}

# Sets top, source, kind and flags of what is mounted on a directory. If another mount hides it, that is the mount point in cover.
find_mount() {
  local id
  source='' kind='' flags='' cover=''
  read_table self
  resolve "$1"
  if [[ -z $top || ${points[top]} != "$1" ]]; then
    for id in "${!points[@]}"; do
      [ "${points[id]}" = "$1" ] && cover=${cover:-${points[top]:-/}} top=$id
    done
    [ -n "$cover" ] || return 1
  fi
  source=${sources[top]} kind=${kinds[top]} flags=${settings[top]}
}

is_remote() { [[ $1 =~ ^(nfs|nfs4|efs|cifs|smb3)$ ]]; }
can_freeze() { [[ $1 =~ ^(ext[234]|xfs|btrfs|f2fs|gfs2|jfs|nilfs2|reiserfs)$ ]]; }

# thaw PATH SECONDS: ends a freeze, if there is one. The kernel keeps a frozen file system after its unmount, and nobody can thaw it then.
thaw() { ! within "$2" fsfreeze --unfreeze "$1" || echo "thawed $1"; }

# Prints MAJOR:MINOR of a block device.
device_number() {
  local number
  number=$(stat -L -c '0x%t 0x%T' -- "$1") && printf %d:%d "${number% *}" "${number#* }"
}

# The kernel takes a file system out of the mount table first, and writes its data afterwards. So it is released only when umount has ended.
is_unmounting() { [ -e "$umount_lock" ] && ! flock -n "$umount_lock" true; }

# Prints the directory in /sys of the device mapper's device with this name.
mapped() {
  local block name
  for block in /sys/block/dm-*; do
    read -r name 2>/dev/null <"$block/dm/name" && [ "$name" = "$1" ] && echo "$block" && return
  done
  return 1
}

# Deactivates a logical volume without reading its disks, and then the parts of it that nothing else uses, such as a thin pool.
unmap() {
  local block part name parts=() group
  block=$(mapped "$1") || return 0
  [[ $1 =~ ^([^-]|--)+- ]] && group=${BASH_REMATCH[0]}
  for part in "$block"/slaves/dm-*; do
    read -r name 2>/dev/null <"$part/dm/name" && [[ $name = "$group"[!-]* ]] && parts+=("$name")
  done
  within 0 dmsetup remove --retry -- "$1" || return
  for name in "${parts[@]}"; do
    block=$(mapped "$name") || continue
    compgen -G "$block/holders/*" >/dev/null || unmap "$name" || return
  done
}
