# shellcheck shell=bash disable=SC2034,SC2154 source-path=SCRIPTDIR
# Releases what the note names, for remove and letgo. Sourced after holders.sh.
#
# Each round reads the kernel's tables anew, so it does not matter what an earlier or a concurrent release has done. A disk is released
# when it can be opened exclusively, whatever the tables say. Whatever it does apart from unmounting the directory is printed, for the log.
. "${BASH_SOURCE[0]%/*}/cache.sh"
. "${BASH_SOURCE[0]%/*}/takeover.sh"

hangs="$directory is not released yet: the kernel is waiting for its disk or server, and may still write. Next: dmesg"

# Sets left to the seconds that one program may take; 0, without a limit, if there is no deadline.
time_left() { left=$((deadline == 0 ? 0 : deadline > SECONDS ? deadline - SECONDS : 1)); }

# in_view VIEW PATH PROGRAM...: runs a program of this machine on a path of that namespace. Nothing of a container's own is executed.
in_view() {
  local enter=() path=$2
  [ "$1" = self ] || enter=(nsenter "--mount=/proc/$1/ns/mnt" --root=/ "--wd=/proc/$1/root") path=.$2
  time_left
  within "$left" flock -F "$umount_lock" "${enter[@]}" "${@:3}" --no-canonicalize "$path"
  case $? in
    0) ;;
    "$TIMED_OUT") fail "$hangs" ;;
    *) why=$said && return 1 ;;
  esac
}

# After read_table: whether the mount point of a mount leads to it.
is_reachable() { [ -n "${points[$1]}" ] && resolve "${points[$1]}" && [ "$top" = "$1" ]; }

# Unmounts what is held in one namespace. With -i, umount asks no server.
unmount_in() {
  local id how pid='' place=''
  find_held "$1"
  [[ $1 = self || ${#held[@]} = 0 ]] || pid=$(first_resident "$1") place=" in the mount namespace of $(process_name "$pid")"
  for id in "${held[@]}"; do
    [ -n "$pid" ] && is_volume "$1" "$id" && note_lost_volume "$pid" "${points[id]}"
    if can_freeze "${kinds[id]}" && { is_of_disk "$id" || [ "${points[id]}" = "$directory" ]; } && is_reachable "$id"; then
      time_left
      thaw "${pid:+/proc/$1/root}${points[id]}" "$left"
    fi
  done
  for id in "${held[@]}"; do # an unmount below a bound tree, such as a chroot's /dev, would propagate to the original
    [ -n "${children[id]}" ] && ! is_of_disk "$id" && is_reachable "$id" && { in_view "$1" "${points[id]}" mount --make-rprivate || return; }
  done
  for id in "${held[@]}"; do
    is_reachable "$id" || continue
    how=()
    is_remote "${kinds[id]}" && how=(-i "${force[@]}")
    [ "$1" = self ] || how=(-i -n "${how[@]}")
    in_view "$1" "${points[id]}" umount "${how[@]}" || continue
    [ "${points[id]}$place" = "$directory" ] || echo "unmounted ${points[id]}$place"
    [ "$1" != self ] || vacated[${points[id]}]=1
    read_table "$1"
  done
}

# When a directory is replaced, the kernel detaches what any namespace has mounted on it. That reaches copies which umount cannot: those
# that are hidden, locked in a user namespace, or in a namespace without a process. It works only for an empty directory. It is not done
# while a namespace has something else mounted there.
replace_directory() {
  local pid id
  find_mount "$1" && return
  for pid in "${!residents[@]}"; do
    find_held "$pid"
    for id in "${!points[@]}"; do
      [[ ${points[id]} = "$1" && " ${held[*]} " != *" $id "* ]] && return
    done
  done
  # shellcheck disable=SC2016
  within 5 bash -c '[ -z "$(ls -A -- "$0")" ] && twin=$(mktemp -d -- "$0.XXXXXX") || exit
    cp -aT -- "$0" "$twin" && mv -T -- "$twin" "$0" || rmdir -- "$twin"' "$1"
}

# The resource's own directory, and each other one that this release has unmounted.
replace_directories() {
  local path
  for path in "${!vacated[@]}"; do replace_directory "$path"; done
}

# Without a disk to open, idle copies do not delay the release. But those of a bind mount would hold the disk of its source.
remove_idle_copies() {
  local each left_over=false
  for each in "${views[@]:1}"; do
    unmount_in "$each"
    find_held "$each"
    ((${#held[@]} == 0)) || left_over=true
  done
  ! $left_over || replace_directories
}

is_released() {
  find_scope
  if [ "$scope" = disk ]; then
    time_left
    is_busy "$left"
    case $? in
      0) return 1 ;;
      1) return 0 ;;
      *) fail "$disk may still be in use: it cannot be opened: ${said:-no answer}. Next: dmesg" ;;
    esac
  fi
  [ "$claim" != refused ] || return 0
  find_held self
  ((${#held[@]} == 0)) || return 1
  find_views
  find_users
  ((${#pids[@]} == 0))
}

# Whether it was started by a process that has been asked to end, perhaps to save that one's work.
is_helper() {
  local parent=$1
  while find_parent "$parent"; do [ -z "${signalled[parent]}" ] || return 0; done
  return 1
}

# Sends each user the signal once: a second SIGTERM would interrupt what the first has begun.
signal_users() {
  local pid name due=()
  for pid in "${pids[@]}"; do
    [ "${signalled[pid]}" = "$signal" ] || { [ "$signal" = TERM ] && is_helper "$pid"; } || due+=("$pid")
  done
  for pid in "${due[@]}"; do
    name=''
    read -r name 2>/dev/null <"/proc/$pid/comm"
    kill -s "$signal" "$pid" 2>/dev/null || continue
    signalled[pid]=$signal first_signal=${first_signal:-$SECONDS}
    echo "sent SIG$signal to process $pid ($name)"
  done
}

# attempt WHAT PROGRAM...
attempt() {
  time_left
  if within "$left" "${@:2}"; then echo "$1"; else why=$said; fi
}

# After find_scope: signals the processes that use it, and takes the swap space and the loop devices off it.
end_uses() {
  local each
  find_devices
  find_views
  find_users
  signal_users
  for each in "${swaps[@]}"; do attempt "turned off the swap space $each" swapoff -- "$each"; done
  for each in "${loops[@]}"; do attempt "detached $each" losetup --detach "$each"; done # takes effect at its last close
}

# One attempt, after find_scope. A process that uses nothing keeps running, and only loses its copy of the mounts.
release_round() {
  local each
  end_uses
  ((${#pids[@]} > 0)) || settle_cache # they may have written more
  unmount_in self
  ((${#pids[@]} == 0)) || return 0
  for each in "${views[@]:1}"; do unmount_in "$each"; done
}

# While the node has its lease, nothing is lost. The release step does not wait long, because the lease may end meanwhile.
settle_cache() {
  time_left
  if $has_lease; then flush $((left > 0 ? left : 5)) || fail "$hangs"; else shut_down; fi
}

# Sets problem to what is left, and why.
explain() {
  describe_holders
  problem="${disk:-$directory} is still in use: $holders${why:+ (${why%.})}. Next: $next"
}

# release GRACE PATIENCE DEADLINE, in seconds: users are killed after the grace, and it gives up after the patience. A program that
# waits for the disk may go on until the deadline; 0 is none. Sets problem and fails if something is left.
release() {
  local start=$SECONDS deadline=$(($3 == 0 ? 0 : SECONDS + $3)) round=0 signal=TERM signalled=() first_signal='' force=() why=''
  local -A vacated=(["$directory"]=1)
  mkdir -p "$run_directory" || exit 1
  if [ "$claim" = refused ]; then
    is_released || { explain && return 1; }
    return 0
  fi
  local has_lease=true
  (($1 > 0)) || signal=KILL force=(-f) # aborts calls to a server that does not answer
  (($1 > 0)) || [ "${ARK_LEASE_HELD:-}" = true ] || has_lease=false
  [[ ! -e $lost_list || -n $(lost_volumes) ]] || rm -f "$lost_list"
  find_scope
  require_no_takeover
  if ! $has_lease && [ "$scope" = disk ]; then
    end_uses # after the shutdown, no swap file can be turned off, and XFS hides some of its users
    flush_briefly
  fi
  settle_cache
  unmount_in self # usually that is all
  until is_released; do
    ((round < 4 || SECONDS - start <= $2)) || { explain && return 1; }
    ((round < 2)) || sleep 0.1
    ((round == 0)) || require_no_takeover
    (($1 == 0 && round == 0)) && watch_for_takeover
    (($1 == 0 && round == 2)) && flush_early
    ((SECONDS - ${first_signal:-$SECONDS} <= $1)) || signal=KILL
    ((SECONDS - start <= $1 + 1)) || force=(-f)
    [ "$scope" = disk ] && ((round > 0 && ${#pids[@]} == 0)) && replace_directories
    release_round
    round=$((round + 1))
  done
  rm -f "$takeover_file"
  [ "$scope" = disk ] || remove_idle_copies
  [ ! -e "$lost_list" ] || lost_volumes | sed 's/^/warning: /'
  return 0
}
