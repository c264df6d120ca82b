# shellcheck shell=bash disable=SC2154
# PostgreSQL under Patroni, with etcd on every machine. Apart from pg_rewind, which lets a former primary return, and the mode, it has its defaults.

# Patroni documents 20 s as the lowest ttl, and demands loop_wait + 2 * retry_timeout <= ttl.
if [ "$system" = patroni-short ]; then export TIMING='ttl: 20, loop_wait: 2, retry_timeout: 9,'; fi

export SYNCHRONOUS_MODE=false STRICT_MODE=false
if [ "$REPLICATION" != asynchronous ]; then SYNCHRONOUS_MODE=true; fi
if [ "$REPLICATION" = strict ]; then STRICT_MODE=true; fi

start_machine() { boot "$1" "$HERE/patroni-node"; }
patronictl_on() { on "$1" patronictl -c "$RUN/disk.n$1/patroni.yml" "${@:2}"; }

create_cluster() {
  local n
  for n in $(machines); do start_machine "$n"; done
}

is_protected() {
  local members
  members=$(patronictl_on 1 list -f tsv 2>/dev/null) || return
  [ "$(grep -cE '(Replica|Sync Standby)\s+(running|streaming)' <<<"$members")" = 2 ] &&
    [[ $SYNCHRONOUS_MODE = false || $members = *'Sync Standby'* ]]
}

# move FROM TO
# In synchronous_mode, only the synchronous standby may take over.
move() {
  local candidate=n$2
  if [ "$SYNCHRONOUS_MODE" = true ]; then candidate=$(patronictl_on "$1" list -f tsv | awk -F'\t' '$4 == "Sync Standby" { print $2 }'); fi
  patronictl_on "$1" switchover --master "n$1" --candidate "$candidate" --force >>"$RUN/moves.log" 2>&1
}
