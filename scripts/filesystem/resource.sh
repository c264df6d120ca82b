# shellcheck shell=bash disable=SC2034 source-path=SCRIPTDIR
# The parameters of the resource, and what follows from them. Sourced by every action except letgo.
here=${BASH_SOURCE[0]%/*}
. "$here/mounts.sh"
. "$here/note.sh"
. "$here/holders.sh"
. "$here/names.sh"
. "$here/queue.sh"

device=$ARK_PARAM_DEVICE type=${ARK_PARAM_TYPE:-auto} options=${ARK_PARAM_OPTIONS:-} target=${ARK_PARAM_ISCSI_TARGET:-}
directory=$ARK_PARAM_DIRECTORY
while [[ $directory = *//* ]]; do directory=${directory//\/\///}; done
directory=${directory%/}
check_file=$directory/.ark-check-${tag//\//%}

# GROUP/VOLUME, and the device mapper's name of it; empty without LVM.
volume='' mapping=''
if [[ ${ARK_PARAM_LVM:-} = true && $device != /dev/mapper/* && $device =~ ^/dev/([[:alnum:]_+.][[:alnum:]_+.-]*)/([[:alnum:]_+.-]+)$ ]]; then
  volume=${device#/dev/} mapping=${BASH_REMATCH[1]//-/--}-${BASH_REMATCH[2]//-/--}
fi

is_reserved() { [ "${ARK_PARAM_RESERVATION:-}" = true ]; }
has_option() { [[ ,$options, = *,$1,* ]]; }
is_on_disk() { [ "$type" != bind ] && { is_tagged || [[ $device = /dev/* ]]; }; }

# The command that changes a parameter: setting NAME=VALUE
setting() { printf 'ark resource set %q %s' "$tag" "$1"; }

# Prints what is wrong with the parameters, as WHAT: WHY. Next: COMMAND. Fails if nothing is.
mistake() {
  if [[ $directory != /?* || $directory = *$'\n'* ]]; then
    echo "directory ${ARK_PARAM_DIRECTORY@Q} cannot be used: it is not an absolute path below /. Next: $(setting directory=/PATH)"
  elif [[ ${ARK_PARAM_LVM:-} = true && -z $volume ]]; then
    echo "device ${device@Q} cannot be used: lvm=true needs the names of group and volume. Next: $(setting device=/dev/GROUP/VOLUME)"
  elif is_reserved && ! is_on_disk; then
    echo "device ${device@Q} cannot be reserved: it is not a block device. Next: $(setting reservation=false)"
  elif ! find_mount "$directory" && within 5 realpath -m -- "$directory" && [ "$said" != "$directory" ]; then
    echo "directory $directory cannot be used: the mount table would call it $said. Next: $(setting "directory=${said@Q}")"
  else
    return 1
  fi
}

# After find_mount: whether it is the file system of this resource. Returns TIMED_OUT if that is not known within $1 seconds.
is_ours() {
  local block blocks path=/
  if [ "$type" = bind ]; then
    [ -n "$cover" ] || within "$1" test "$device" -ef "$directory" # a hidden one cannot be compared
    return
  elif [ "$type" = efs ]; then # the mount helper mounts its proxy on 127.0.0.1, an address, or the file system's DNS name
    [[ $device = *:/* ]] && path=/${device#*:/}
    [[ $kind = nfs4 && ${source%/} = *:"${path%/}" ]] && [[ $source != *fs-*:/* || $source = *"${device%%[.:]*}"* ]]
    return
  fi
  find_blocks "$1" || return
  for block in "${blocks[@]}"; do is_mount_of "$block" && return; done
  return 1
}

# After find_mount: whether its source is this device.
is_mount_of() {
  local block=$1 member path
  [ "${source%/}" = "${block%/}" ] && return
  [[ $source = /* && $block = /* ]] || return 1
  [ "$source" -ef "$block" ] && return
  [ "$kind" = btrfs ] || return 1
  block=$(realpath -m -- "$block") member=$(realpath -m -- "$source") # the table names any one of its devices
  for path in /sys/fs/btrfs/*/devices; do
    [ -e "$path/${block##*/}" ] && [ -e "$path/${member##*/}" ] && return
  done
  return 1
}

has_noted_disk() { [[ $claim = taken && -n $disk ]]; }

# After find_mount and has_noted_disk: whether it is the device that restore has mounted, wherever its name leads by now.
is_noted_mount() {
  if [[ $identity = [1-9]* ]]; then [ "${numbers[top]}" = "${identity%% *}" ]; else is_mount_of "$disk"; fi
}

# Sets claim, disk, identity and epoch from the note, if that is about this directory.
recall() {
  local wanted=$directory directory='' mapping=''
  read_note && [ "$directory" = "$wanted" ] && return
  claim='' disk='' identity='' epoch='' rival=''
  return 1
}

# After find_mount: notes that the mount on the directory is the resource's.
take_mount() {
  claim=taken identity="${numbers[top]} ${roots[top]}"
  if [[ $type != bind && -b $source ]]; then disk=$source; else find_disk; fi
  write_note
}

is_active() { mapped "$mapping" >/dev/null; }

# Sets sessions and connected: how many sessions this node has with the iSCSI target, and how many of them work.
count_sessions() {
  local session word
  sessions=0 connected=0
  for session in /sys/class/iscsi_session/*; do
    read -r word 2>/dev/null <"$session/targetname" || continue
    [ "$word" = "$target" ] || continue
    sessions=$((sessions + 1))
    read -r word 2>/dev/null <"$session/state" && [ "$word" = LOGGED_IN ] && connected=$((connected + 1))
  done
}

# Runs probe for at most $1 seconds. Only one runs at a time, so that a hung disk does not collect processes.
probe() {
  mkdir -p "$run_directory" || exit 1
  within "$1" flock -F "$check_lock" "$here/probe" -t "$tag"
}
