# Completion of ark for bash. In ~/.bashrc:  source <(ark completion bash)
# shellcheck shell=bash
_ark() {
  local line=${COMP_LINE:0:COMP_POINT} candidate
  local word=${line##*[[:space:]]}
  # bash replaces only $2, which is what follows the last = or : of the word
  local kept=${word%"$2"}
  COMPREPLY=()
  while IFS=$'\t' read -r candidate _; do
    COMPREPLY+=("${candidate#"$kept"}")
    [[ $candidate == *[=:] ]] && compopt -o nospace
  done < <(command ark __complete "$line" 2>/dev/null)
  return 0
}
complete -o default -F _ark ark
