# shellcheck shell=bash disable=SC2034,SC2154
# The note of a resource says what this node has to release. It exists from the restore until the release, and stands in for the
# parameters, which letgo does not get. Sourced after mounts.sh. Its lines:
#
#   directory
#   mapping    the device mapper's name of the logical volume, if any
#   claim      taken: the directory and the disk are the resource's. refused: they are not, so nothing may be unmounted or ended.
#              detached: a lazy unmount has hidden its users. Versions up to 1.2 wrote only the first two lines.
#   disk       the block device, if any
#   identity   the device number and root of the mount, by which its copies in other namespaces are known
#   epoch      that of the restore which found nothing outdated here. Versions up to 1.3 wrote neither this line nor the next.
#   rival      with the claim refused, the node that may have written since the disk was mounted here
note=$run_directory/$tag
directory='' mapping='' claim='' disk='' identity='' epoch='' rival=''

read_note() {
  {
    IFS= read -r directory && { read -r mapping; read -r claim; IFS= read -r disk; read -r identity; read -r epoch; read -r rival; }
  } 2>/dev/null <"$note"
  [ -n "$directory" ]
}

write_note() {
  local draft=$run_directory/.$$.note
  [ "$claim" = refused ] || rival=''
  mkdir -p "${note%/*}" && printf '%s\n' "$directory" "$mapping" "$claim" "$disk" "$identity" "$epoch" "$rival" >"$draft" &&
    mv "$draft" "$note" || exit 1
}

# After read_note. An action that only inspects has the epoch 0.
is_of_this_epoch() { [[ -n $epoch && ${ARK_OWNER:-} = "${ARK_NODE:-}" && (${ARK_EPOCH:-0} = "$epoch" || ${ARK_EPOCH:-0} = 0) ]]; }

# After read_note: whether another node has the resource, or had it last. Sets rival to its name.
# The cluster names the former owner until this node has reported its restore.
find_rival() {
  rival=${ARK_OWNER:-}
  [[ -n $rival && $rival != "${ARK_NODE:-}" ]] && return
  rival=${ARK_LAST_OWNER:-}
  [[ -n $rival && $rival != "${ARK_NODE:-}" ]] && ! is_of_this_epoch && return
  rival=''
  return 1
}

# Sets neighbours to the directories that the other resources of this node have taken, by tag, and neighbour_disks to those with a disk.
find_neighbours() {
  local file path state own
  declare -gA neighbours=()
  neighbour_disks=()
  while IFS= read -r file; do
    path='' state='' own=''
    { IFS= read -r path && read -r _ && read -r state && read -r own; } 2>/dev/null <"$run_directory/$file"
    [[ $file != "$tag" && -n $path && $state != refused ]] || continue
    neighbours[$file]=$path
    [[ -n $state && -z $own ]] || neighbour_disks+=("$path") # an earlier version's note does not say
  done < <(find "$run_directory" -type f ! -name '.*' -printf '%P\n' 2>/dev/null)
}
