# shellcheck shell=bash disable=SC2034,SC2154
# What becomes of the cached data of a disk. An unmount would write it, for as long as that takes, and nothing can interrupt an unmount.
# So a stop deals with the cache first, while the file system can still be reached: it flushes as long as the node has its lease.
# Otherwise it flushes only briefly, and shuts the file system down. Sourced by release.sh.

readonly LITTLE_KIB=16384

# After find_scope: sets view, id and path to a mount of the disk that can be reached, in any namespace.
find_reachable_mount() {
  [ "$scope" = disk ] || return 1
  find_reachable_in self && return
  find_views
  for view in "${views[@]:1}"; do find_reachable_in "$view" && return; done
  return 1
}

find_reachable_in() {
  view=$1
  find_held "$view"
  for id in "${held[@]}"; do
    [[ ${kinds[id]} = btrfs || ${numbers[id]} = "${identity%% *}" ]] || continue # not that of a loop device on it
    { is_of_disk "$id" && is_reachable "$id"; } || continue
    path=${points[id]}
    [ "$view" = self ] || path=/proc/$view/root$path
    return 0
  done
  return 1
}

# flush SECONDS: fails if the disk needs longer. A disk that refuses the data does not delay the unmount.
flush() {
  local view id path
  find_reachable_mount || return 0
  ! can_freeze "${kinds[id]}" || thaw "$path" "$1"
  within "$1" flock -F "$umount_lock" sync --file-system -- "$path"
  (($? != TIMED_OUT))
}

# For a disk that stays busy: the kernel would write the rest half a minute later, when another node has the disk.
# After a shutdown, that rest is ext4's committed metadata, which only a flush of the device reaches.
flush_early() { [ "$scope" != disk ] || { flush 1 && within 1 sync -- "$disk"; }; }

# Like find_reachable_mount, if it is worth a shutdown. Only the resource's own disk is shut down, because that hits every mount of it.
# Without a journal, it would leave damage behind.
find_mount_to_shut_down() {
  find_reachable_mount && [[ ${kinds[id]} =~ ^(ext[34]|xfs|btrfs)$ ]] || return 1
  [[ ${settings[id]}, = *,rw,* ]] || return 1 # the options of the superblock follow those of the mount
  ! grep -qsx '<none>' "/sys/fs/ext4/$kernel_name/journal_task" && ! is_shut_down_xfs "$view" "$id"
}

# is_little Dirty|Writeback: what the whole machine has yet to write, or is writing.
is_little() {
  local name kib
  while read -r name kib _; do [ "$name" != "$1:" ] || return $((kib > LITTLE_KIB)); done </proc/meminfo
  return 1
}

# Most leases end because of a short outage, after which this node mounts the disk again. So a quarter of the time goes to the cache,
# unless the queues are long already. The flush of a large file would fill them, and ext4 goes on overwriting one despite the shutdown.
# So if much is cached, only small files are flushed, one at a time. The lock makes the unmount wait for a flush that outlasts its time.
flush_briefly() {
  local view id path seconds=$(((${ARK_RELEASE_MILLIS:-0} / 1000 - SECONDS) / 4))
  ((seconds > 0)) && is_little Writeback && find_mount_to_shut_down || return 0
  local how=(sync --file-system -- "$path")
  is_little Dirty || # with -execdir, it begins before it has seen the whole tree. That refuses a PATH with a relative entry
    how=(env PATH=/usr/bin:/bin find "$path/" -xdev -type f -cmin -2 -size "-${LITTLE_KIB}k" -execdir sync -- {} +)
  within "$seconds" flock -F "$umount_lock" "${how[@]}"
  (($? != TIMED_OUT)) || echo "$path was not flushed within $seconds s, so the rest of its cached data is dropped"
}

shut_down() {
  local view id path
  find_mount_to_shut_down || return 0
  if within 0 env PERL_BADLANG=0 perl -T -- "${BASH_SOURCE[0]%/*}/shutdown.pl" "$path" "/proc/$view/mountinfo" "${numbers[id]}"; then
    [ -z "$said" ] || echo "$said"
  else
    echo "$path cannot be shut down, so its unmount writes the cached data: $said"
  fi
}
