# shellcheck shell=bash
# Generic ARK for trials: three nodes, or two and a store.

if [ "$NODES" = 2 ]; then export ARK_PROFILE=${ARK_PROFILE:-store}; fi

ark_on() { on "$1" "$ARK_ROOT/ark" --socket /run/ark/admin.sock "${@:2}"; }

start_nodes() {
  local n
  (umask 077 && head -c 32 /dev/urandom | base64 >"$RUN/cluster.key")
  mkdir "$RUN/store"
  for n in $(machines); do start_machine "$n"; done
  await 300 is_ready 1
}

create_cluster() {
  start_nodes
  await 120 ark_on 1 kit show echo >/dev/null 2>&1
  ark_on 1 resource create vip --kit vip --id "$VIP" --param address="$VIP/24" --policy check-interval="${CHECK_S}s"
  # Pacemaker acts on the first check that times out.
  ark_on 1 resource create echo --kit echo --param vip="$VIP" --param port="$PORT" --param program="$HERE/echo.pl" \
    check-interval="${CHECK_S}s" check-timeout="${CHECK_TIMEOUT_S}s" remove-timeout="${STOP_TIMEOUT_S}s" unanswered=1
  ark_on 1 resource depend echo vip
  ark_on 1 resource start echo
}

# is_ready N: whether machine N sees all nodes online, and the store.
is_ready() {
  [ "$(ark_on "$1" node list -o json 2>/dev/null | grep -o '"state": *"online"' | wc -l)" = "$NODES" ] || return 1
  [ "$NODES" != 2 ] || [ "$(ark_on "$1" status | grep -Ec '^store .*: (idle|answers slowly)')" = 1 ]
}

# move FROM TO
move() { ark_on "$1" switchover echo --to "n$2" --yes >>"$RUN/moves.log" 2>&1; }

# ask N WHAT
ask() {
  case $2 in
    status) ark_on "$1" status ;;
    json) ark_on "$1" status -o json ;;
    list) ark_on "$1" resource list ;;
    why) ark_on "$1" why echo ;;
  esac || [ $? = 3 ]
}

# become_idle SECONDS: the JIT compiler needs minutes.
become_idle() { sleep "$1"; }
