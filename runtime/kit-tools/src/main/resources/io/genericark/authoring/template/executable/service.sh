# shellcheck shell=sh
# Prints the process ids of the service: processes with this resource's tag that this action has not started itself.
service() {
  grep -lszxF "ARK_TAG=$ARK_TAG" /proc/[0-9]*/environ | while read -r environ; do
    grep -qszxF "ARK_RUN=$ARK_RUN" "$environ" && continue
    grep -qszxF "ARK_TAG=$ARK_TAG" "$environ" || continue # it has just ended
    pid=${environ#/proc/}
    echo "${pid%/environ}"
  done
}
