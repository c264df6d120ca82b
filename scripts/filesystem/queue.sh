# shellcheck shell=bash disable=SC2034,SC2154
# The disks below a file system, and their queues. Sourced after holders.sh.
#
# Nothing recalls a write that the kernel has queued, so a forced stop lasts until the queue is empty. By default, that may hold 256
# requests of 1280 KiB. The kit keeps their number, on which random access depends, and makes them smaller.

readonly QUEUE_KIB=32768 SMALLEST_REQUEST_KIB=128

is_multipath() { grep -qs ^mpath- "/sys/class/block/${1##*/}/dm/uuid"; }

# Prints the whole disks below a block device, which is given by its name in the kernel. A multipath device counts as one disk.
disks_below() {
  local entry=/sys/class/block/$1 part
  if [ -e "$entry/partition" ]; then
    part=$(realpath "$entry/..") && disks_below "${part##*/}"
  elif is_multipath "$1" || ! compgen -G "$entry/slaves/*" >/dev/null; then
    echo "/dev/$1"
  else
    for part in "$entry"/slaves/*; do disks_below "${part##*/}"; done
  fi
}

# After take_mount. The paths of a multipath device stay as they are: they would refuse a request that is larger than their own limit.
shorten_queues() {
  local name below queue requests size limit
  find_scope
  for name in $kernel_name "${members[@]##*/}"; do
    for below in $(disks_below "$name"); do
      queue=/sys/class/block/${below##*/}/queue
      { read -r requests <"$queue/nr_requests" && read -r size <"$queue/max_sectors_kb"; } 2>/dev/null || continue
      [[ $requests -gt 0 && -w $queue/max_sectors_kb ]] || continue # a container may not write it
      limit=$((QUEUE_KIB / requests / SMALLEST_REQUEST_KIB * SMALLEST_REQUEST_KIB))
      ((limit > 0)) || limit=$SMALLEST_REQUEST_KIB
      ((size <= limit)) || echo $limit >"$queue/max_sectors_kb"
    done
  done
  return 0
}
