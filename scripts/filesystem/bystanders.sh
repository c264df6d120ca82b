# shellcheck shell=bash disable=SC2034,SC2154
# Lists what a stop would end or unmount although it is no resource. The plan of a move shows these findings. Sourced by preflight.

# Whether ark has started the process. It keeps its control group, or else the variable.
is_of_a_resource() { grep -qs '/ARK_TAG=' "/proc/$1/cgroup" || grep -qsz '^ARK_TAG=' "/proc/$1/environ"; }

# bystander PID WHAT-HAPPENS: the subject is its systemd service, if it has one, because only the cluster knows whether that is a resource.
bystander() {
  local unit
  is_of_a_resource "$1" && return
  unit=$(sed -nE 's|^[^/]*/system\.slice/([^/]+\.slice/)*([^/]+\.service)(/.*)?$|\2|p' "/proc/$1/cgroup" 2>/dev/null | head -n 1)
  echo "ok: ${unit:-$directory}: a stop $2"
}

# After recall.
list_bystanders() {
  local each id pid
  find_scope
  find_neighbours
  find_devices
  find_views
  find_users
  for pid in "${pids[@]}"; do bystander "$pid" "ends $(process_name "$pid")"; done
  for each in "${swaps[@]}"; do echo "ok: $directory: a stop turns off the swap space $each"; done
  for each in "${loops[@]}"; do echo "ok: $directory: a stop detaches $each"; done
  for each in "${views[@]}"; do
    find_held "$each"
    for id in "${held[@]}"; do
      if [ "$each" = self ]; then
        printf '%s\n' "$directory" "${neighbours[@]}" | grep -qxF -- "${points[id]}" || echo "ok: $directory: a stop unmounts ${points[id]}"
      elif is_volume "$each" "$id"; then
        pid=$(first_resident "$each")
        bystander "$pid" "takes ${points[id]} away from the container of $(process_name "$pid")"
      fi
    done
  done
}
