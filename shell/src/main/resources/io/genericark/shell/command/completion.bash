# Completion of ark for bash. The packages install it; otherwise, in ~/.bashrc:  source <(ark completion bash)
# shellcheck shell=bash
_ark() {
  local line=${COMP_LINE:0:COMP_POINT} candidate description longest=0 i
  local word=${line##*[[:space:]]}
  # bash replaces only $2, which is what follows the last = or : of the word
  local kept=${word%"$2"}
  local -a descriptions=()
  COMPREPLY=()
  while IFS=$'\t' read -r candidate description; do
    COMPREPLY+=("${candidate#"$kept"}")
    descriptions+=("$description")
    ((${#candidate} > longest)) && longest=${#candidate}
    [[ $candidate == *[=:] ]] && compopt -o nospace
  done < <(command ark __complete "$line" 2>/dev/null)
  # At a second Tab (type '?') bash only lists the candidates, so their descriptions cannot get into the line.
  if [[ ${COMP_TYPE:-} == 63 && ${#COMPREPLY[@]} -gt 1 ]]; then
    for i in "${!COMPREPLY[@]}"; do
      [[ -z ${descriptions[i]} ]] || COMPREPLY[i]=$(printf '%-*s  (%s)' "$longest" "${COMPREPLY[i]}" "${descriptions[i]}")
    done
  fi
  return 0
}
complete -o default -F _ark ark
