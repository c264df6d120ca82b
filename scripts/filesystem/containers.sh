# shellcheck shell=bash disable=SC2034,SC2154
# Remembers the mount namespaces from which a release has taken a mount. No restore brings it back, so their processes go on writing to
# the directory below it. Each line of the list has a process, its namespace and the mount point. Sourced by holders.sh.
lost_list=$run_directory/.${tag//\//%}.lost

# After find_views: the process that stands for a view. The lowest id is usually the first of its container.
first_resident() { tr ' ' '\n' <<<"${residents[$1]# }" | sort -n | head -n 1; }

# is_volume VIEW ID, after find_held: whether the next restore would not bring this mount back. It does reach the copies that follow the
# machine's own mounts, as in a unit with PrivateTmp.
is_volume() {
  [[ " ${held[*]} " != *" ${parents[$2]} "* ]] && { [ "${propagation[$2]}" = - ] || [ ! "/proc/$1/root" -ef / ]; }
}

# note_lost_volume PID PATH
note_lost_volume() {
  local space
  space=$(readlink "/proc/$1/ns/mnt") && printf '%s %s %s\n' "$1" "$space" "${2//$'\n'/ }" >>"$lost_list"
}

# Prints WHAT: WHY. Next: ADVICE for each that still runs without its mount.
lost_volumes() {
  local pid space path point
  [ -e "$lost_list" ] || return 0
  while read -r pid space path; do
    [ "$(readlink "/proc/$pid/ns/mnt")" = "$space" ] || continue
    read_table "$pid"
    for point in "${points[@]}"; do [ "$point" = "$path" ] && continue 2; done
    printf '%s has lost its mount of %s on %s: what it writes there stays on this node. Next: %s\n' "$(process_name "$pid")" "$tag" "$path" \
      "stop its container, and make that a resource that depends on $tag"
  done < <(sort -u "$lost_list")
}
