# shellcheck shell=sh
# mark DIRECTORY [MARK [sync]]: prints the mount point of the directory, whether it is writable, and the mark in it.
# Then it writes the given one.
# The mark that it has printed is on the disk by then, and with sync the new one, too.
set -eu
directory=$1 place=$1 file=$1/ark-mark
until [ -e "$place" ]; do place=$(dirname -- "$place"); done
df --output=target -- "$place" | tail -n 1
[ -d "$directory" ] || [ $# -gt 1 ] || exit 0

# As the directory's owner: an NFS server may refuse root, and root must not follow a link that this user has made.
owner=$(stat --dereference --format '%u %g' -- "$directory")
if cd -- "$directory" 2>/dev/null; then file=ark-mark; fi
become=''
[ "$(id -u)" != 0 ] || become="setpriv --reuid ${owner% *} --regid ${owner#* } --clear-groups"

# The text fills its place in one sector, so a crash leaves the old or the new one, and a full disk has room for it.
# shellcheck disable=SC2016 # the inner shell expands these
exec $become sh -ec '
  if [ -w "$(dirname -- "$1")" ]; then echo writable; else echo read-only; fi
  [ ! -f "$1" ] || head -c 100 -- "$1"
  [ -n "$2" ] || exit 0
  [ ! -e "$1" ] || [ -w "$1" ] || rm -f -- "$1"
  if [ -s "$1" ]; then sync -- "$1"; else set -- "$1" "$2" sync; fi
  printf "%-99s\n" "$2" | dd of="$1" bs=100 iflag=fullblock oflag=nofollow conv=notrunc status=none
  [ -z "$3" ] || sync -- "$1" "$(dirname -- "$1")"
' mark "$file" "${2:-}" "${3:-}"
