# shellcheck shell=bash disable=SC2034,SC2154
# A mount or an active volume is outdated if another node may have written to the disk since it was made. The kit neither serves from it
# nor removes it: an unmount writes the cached pages, the journal and the superblock over the other node's data. Sourced by holders.sh.
#
# The shutdown ioctl without a log flush prevents all of that for XFS, and for btrfs since Linux 7.1. For ext4 it does not, because
# jbd2_journal_abort writes the journal's superblock, whose old sequence number would spoil the next replay. "blockdev --setro" stops no
# mounted file system. So ext4 has to lose its device, or its kernel.

# It names the node, because the operator may read it on the owner.
readonly RESET="reset ${ARK_NODE:-this machine} once its other services have moved, because a shutdown would write old data over newer; there: echo b >/proc/sysrq-trigger"

# is_mounted_since MILLISECONDS TYPE: whether the disk is known to have been mounted after that time. The kernel keeps no such time, but it
# starts a thread for the journal. Of several threads with the name, the oldest counts.
is_mounted_since() {
  local name ticks uptime now=${EPOCHREALTIME/./}
  case $2 in
    ext[34]) name="jbd2/$kernel_name-" ;;
    xfs) name="xfsaild/$kernel_name)" ;;
    btrfs) name=btrfs-transaction ;;
    *) return 1 ;;
  esac
  [[ -n $1 && -n $now ]] && read -r uptime _ </proc/uptime || return 1
  ticks=$(grep -hsF -- " (${name:0:15}" /proc/[0-9]*/stat | cut -d ' ' -f 22 | sort -n | head -n 1)
  [ -n "$ticks" ] && ((now / 1000 - 10 * (10#${uptime/./} + 1) + 1000 * ticks / $(getconf CLK_TCK) > $1))
}

# After read_table and find_rival: whether this is an outdated mount of the disk. A DRBD device is open on one node only.
is_outdated() {
  is_of_disk "$1" && [[ ! ${kinds[$1]} =~ ^(gfs2|ocfs2)$ && $kernel_name != drbd* && " ${loops[*]} " != *" ${sources[$1]} "* ]] &&
    { [ "$rival" = "${ARK_OWNER:-}" ] || ! is_mounted_since "${ARK_LAST_OWNER_STOPPED:-}" "${kinds[$1]}"; }
}

# advise_on_outdated VIEW ID: sets next to the way to remove that mount without a write.
advise_on_outdated() {
  local path unmount uuid='' name=''
  printf -v path %q "${points[$2]}"
  unmount="umount $path"
  [ "$1" = self ] || unmount="end process $1" path=/proc/$1/root$path
  { read -r uuid <"/sys/class/block/$kernel_name/dm/uuid" && read -r name <"/sys/class/block/$kernel_name/dm/name"; } 2>/dev/null
  if [[ ${settings[$2]}, != *,rw,* ]]; then # the options of the superblock follow those of the mount
    next=$unmount
    return
  elif [ "${kinds[$2]}" = xfs ]; then
    next="xfs_io -x -c shutdown $path && $unmount"
  elif [[ $uuid = LVM-* ]]; then
    next="dmsetup wipe_table --noflush --nolockfs $name && $unmount"
  elif [ "${kinds[$2]}" = btrfs ]; then
    next="xfs_io -x -c shutdown $path && $unmount; if that fails, $RESET"
  else
    next=$RESET
  fi
  [ "$rival" = "${ARK_OWNER:-}" ] || next="if it was mounted after $tag had stopped on $rival: $unmount; otherwise: $next"
}

# Whether a restore of this epoch has activated a volume of this group: GROUP-, as the device mapper spells it.
is_group_current() {
  local note directory mapping claim disk identity epoch rival
  while IFS= read -r note; do
    read_note && [[ $mapping = "$1"[!-]* ]] && is_of_this_epoch && return
  done < <(find "$run_directory" -type f ! -name '.*' 2>/dev/null)
  return 1
}

# Sets part to what is active of the volume and keeps metadata in memory, which it writes when it is deactivated: a thin pool, a cache,
# a snapshot or RAID. A linear or striped volume writes nothing, so restore can activate it afresh.
find_stateful_part() {
  local group
  [[ $mapping =~ ^([^-]|--)+- ]] && group=${BASH_REMATCH[0]}
  if is_active; then
    within 5 dmsetup table -- "$mapping" || return "$TIMED_OUT"
    part="the logical volume $volume"
    grep -qvE '^[0-9]+ [0-9]+ (linear|striped|error)\b' <<<"$said"
  else
    grep -qsx -- "$group.*_tmeta" /sys/block/dm-*/dm/name || return 1
    within 10 lvs --readonly --noheadings --options pool_lv "$volume" || return "$TIMED_OUT"
    said=${said##* }
    part="the thin pool ${volume%/*}/$said"
    [ -n "$said" ] && mapped "$group${said//-/--}_tmeta" >/dev/null && ! is_group_current "$group"
  fi
}

# Whether this node has something outdated of the resource. Sets outdated to WHAT: WHY, and next. Returns TIMED_OUT if that is not known.
# Needs the parameters. $1 is the seconds that the disk has to answer; 0 is no limit.
find_outdated() {
  local claim identity epoch part status
  recall
  claim='' identity='' rival='' outdated_mount=''
  ! has_option ro && find_rival || return 1
  find_disk || return
  is_used_elsewhere "$1"
  status=$?
  if [ -n "$outdated_mount" ]; then
    outdated="the mount of $device may be outdated: $holders, but $rival is the latest owner of $tag"
  elif ((status == TIMED_OUT)); then
    return "$TIMED_OUT"
  else
    [ -n "$volume" ] && find_stateful_part || return
    outdated="$part may be outdated: it is active here, but $rival is the latest owner of $tag" next=$RESET
    [ "$rival" = "${ARK_OWNER:-}" ] ||
      next="if it was activated after $tag had stopped on $rival: vgchange --activate n ${volume%/*}; otherwise: $next"
  fi
}

# Notes that no release may touch what find_outdated has found.
disown_outdated() {
  claim=refused mapping='' epoch=''
  write_note
}
