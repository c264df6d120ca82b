# shellcheck shell=sh disable=SC2154 # OcfRelease sets the variables of the agent
# Kills all users of the file system at once. The agent's own stop would first send SIGTERM for seconds, which shells ignore.
directory=$(readlink -f -- "$OCF_RESKEY_directory")
pattern=$(printf '%s' "$directory" | sed 's/[][*?\\]/?/g')

# Processes that use a file, directory or program below it, in this mount namespace only.
users() {
  {
    find /proc/[0-9]*/cwd /proc/[0-9]*/root /proc/[0-9]*/fd -maxdepth 1 -type l \
      \( -lname "$pattern" -o -lname "$pattern/*" \) 2>/dev/null
    grep -lsF " $directory/" /proc/[0-9]*/maps
  } | cut -d/ -f3 | sort -nu | while read -r pid; do
    # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
    [ "/proc/$pid/ns/mnt" -ef /proc/self/ns/mnt ] && echo "$pid"
  done
}

tries=20
while [ $tries -gt 0 ] && mountpoint -q -- "$directory"; do
  pids=$(users)
  [ -n "$pids" ] || break
  # shellcheck disable=SC2086 # a list of numbers
  kill -KILL $pids 2>/dev/null
  tries=$((tries - 1))
  sleep 0.05
done
