# shellcheck shell=bash disable=SC2034,SC2154
# Decides for a resource that does not set the parameter reservation. Sourced after reservation.sh.
#
# The disk itself records the decision. The first start of a resource reserves a disk that allows it, and each later owner takes that
# reservation over. So a resource that has run without one stays as it is.

readonly LEEWAY_SECTORS=16384 # for the partition table and its alignment

# Sets disks. Whether the file system has one disk to itself: a reservation would lock out whatever else is on it, or may run on another
# node. That rules out logical volumes, the subvolumes of btrfs, and file systems for clusters. The disk below DRBD is not shared.
has_disk_to_itself() {
  is_on_disk && [ -z "$volume" ] && ! has_option ro && find_disks && ((${#disks[@]} == 1)) || return 1
  [[ $(realpath -- "$block") != /dev/drbd* ]] || return 1
  within 5 lsblk --noheadings --raw --output TYPE "${disks[0]}" && [[ ${said//$'\n'/ } =~ ^(disk|loop|mpath)(\ part)?$ ]] &&
    within 5 blkid --probe --match-tag TYPE --output value "$block" && [[ $said =~ ^(ext[234]|xfs)$ ]]
}

leaves_no_room() { (($(blockdev --getsz "${disks[0]}") - $(blockdev --getsz "$block") <= LEEWAY_SECTORS)); }

# Sets disks. Whether a restore would reserve the disk.
is_reserved_by_default() {
  local patience=5
  [ -z "${ARK_PARAM_RESERVATION:-}" ] && can_persist && has_disk_to_itself && read_keys "${disks[0]}" || return 1
  is_ark_key "$holder" && return
  [ -z "${ARK_LAST_OWNER:-}" ] && ! foreign_key >/dev/null && leaves_no_room && can_register_paths "${disks[0]}"
}

# A disk may list its keys and yet refuse a new one. The resource then runs without a reservation. `ark kit test` has no owner, and must
# not leave one behind.
reserve_by_default() {
  is_reserved_by_default && { is_ark_key "$holder" || [ "${ARK_OWNER:-}" = "${ARK_NODE:-none}" ]; } || return 0
  (reserve) || { must_read_keys "${disks[0]}" && [ -z "$holder" ] && return; } || exit 1
  must_read_keys "${disks[0]}"
  [ -z "$holder" ] || note_reservation # what was mounted by hand is not reserved
}
