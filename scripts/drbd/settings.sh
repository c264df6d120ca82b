# shellcheck shell=sh disable=SC2086,SC2154
# Finds settings of $resource that could lose acknowledged writes, and prints them as preflight does. Sourced after state.sh.
# The kernel keeps the options that it was last given, so it is asked as well as the files. Handlers are only in the files.

statements() { awk -f "$kit/statements.awk"; }

# setting PATH: the last value in $settings of a statement whose path matches this extended regular expression.
setting() {
  printf '%s\n' "$settings" | awk -v path="^$1\$" '$1 ~ path { value = substr($0, length($1) + 2) } END { print value }'
}

# The errors among findings, as reasons not to promote.
refusals() { sed -n 's/^error: //p'; }

# Sets settings to the statements of the resource, after those that it inherits: from its template-file, or else from the section common.
read_configuration() {
  dump=$(drbdadm dump "$resource" 2>/dev/null) || return # its warnings are no statements
  settings=$(printf '%s\n' "$dump" | statements)
  template=$(setting /resource/template-file)
  if [ -n "$template" ]; then
    inherited=$(statements <"$template")
  else
    inherited=$(drbdadm dump all 2>/dev/null | statements | grep ^/common/) # it prints that section only with all resources
  fi
  settings="$inherited
$settings"
}

# Single connections may differ from the resource. That is left to check_kernel.
check_configuration() {
  if ! read_configuration; then
    echo "error: drbdadm does not know $resource: $(drbdadm dump "$resource" 2>&1 | tail -n 1). Next: drbdadm dump $resource"
    return
  fi
  all='/(common|resource)'
  [ "$(setting "$all/(disk|net)/fencing")" = resource-and-stonith ] ||
    [ "$(setting '/resource/.*/(disk|net)/fencing')" = resource-and-stonith ] ||
    echo "error: $resource would write alone without telling the cluster." \
      "Next: in its section disk (DRBD 9: net), set: fencing resource-and-stonith; then: drbdadm adjust $resource"
  case $(setting "$all/handlers/fence-peer") in
    *'/handler fence-peer'*) ;;
    *) echo "error: $resource has no handler that tells the cluster of a lost peer. Next: in its section handlers, set: fence-peer \"$kit/handler fence-peer\";" ;;
  esac
  case $(setting "$all/net/allow-two-primaries") in
    '' | no) ;;
    *) echo "error: $resource allows two primaries. Next: delete allow-two-primaries from its configuration, then: drbdadm adjust $resource" ;;
  esac
  case $(setting "$all/handlers/split-brain") in
    *'/handler split-brain'*) ;;
    *) echo "warning: a split brain of $resource would look like a lost connection. Next: in its section handlers, set: split-brain \"$kit/handler split-brain\";" ;;
  esac
  case $(setting "$all/net/protocol") in
    '' | C) ;;
    A) echo "error: $resource has protocol A, which DRBD refuses together with resource-and-stonith. Next: set protocol C, then: drbdadm adjust $resource" ;;
    *) echo "warning: $resource replicates asynchronously: a failover can lose its last writes. Next: set protocol C, unless that is intended" ;;
  esac
}

# running SEVERITY SETTING VALUE CONSEQUENCE RIGHT
running() {
  echo "$1: $resource runs with $2 $3: $4. Next: make sure that its configuration has $2 $5; then: drbdadm adjust $resource"
}

# Sets settings to what the kernel has for a resource that is up. Fails if it does not tell.
read_kernel() {
  settings=
  shown=$(drbdsetup show "$resource" --show-defaults 2>/dev/null) || return
  settings=$(printf '%s\n' "$shown" | statements)
  [ -n "$(setting '([0-9]+:)?/resource/.*')" ]
}

# peer_setting NAME: of the selected peer's connection.
peer_setting() {
  if [ "$peer_id" = - ]; then setting "/resource/net/$1"; else setting "$peer_id:/resource/connection/net/$1"; fi
}

# Prints the fencing policies that are wrong. DRBD 9 has one for each peer, and 8.4 one for each disk that is attached.
wrong_policies() {
  for peer in $peers; do
    select_peer "$peer"
    if [ "$peer_id" = - ]; then
      printf '%s\n' "$settings" | sed -n 's|^/resource/_this_host/volume/disk/fencing ||p'
    else
      peer_setting fencing | sed 's/^$/dont-care/'
    fi
  done | grep -vx resource-and-stonith | sort -u
}

lacks_fencing() { read_kernel && [ -n "$(wrong_policies)" ]; }

set_fencing() {
  for peer in $peers; do
    select_peer "$peer"
    if [ "$peer_id" = - ]; then
      for minor in $minors; do drbdsetup disk-options "$minor" --fencing=resource-and-stonith; done
    else
      drbdsetup net-options "$resource" "$peer_id" --fencing=resource-and-stonith
    fi
  done
}

peer_is_asynchronous() { protocol=$(peer_setting protocol) && [ "${protocol:-C}" != C ]; }

# After read_state. Only the fencing policy keeps restore from promoting: for the others, a refused failover would not be safer.
check_kernel() {
  if ! read_kernel; then
    echo "unknown: the settings that $resource runs with: drbdsetup does not show them. Next: drbdsetup show $resource"
    return
  fi
  for policy in $(wrong_policies); do
    running error fencing "$policy" "it would write alone before the cluster knows" resource-and-stonith
  done
  ! printf '%s\n' "$settings" | grep -q '^[^ ]*/allow-two-primaries yes$' || running error allow-two-primaries yes "both nodes could write" no
  ! any_peer peer_is_asynchronous "$peers" || running warning protocol "$protocol" "a failover can lose its last writes" C
  if [ -n "$(setting /resource/_this_host/node-id)" ] && [ "$(setting /resource/options/auto-promote)" != no ]; then # only DRBD 9 has both
    running warning auto-promote yes "any program that opens its device can make it primary" no
  fi
}
