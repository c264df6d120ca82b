#compdef ark
# Completion of ark for zsh. In ~/.zshrc, after compinit:  source <(ark completion zsh)
_ark() {
  local candidate description
  local -a whole open
  command ark __complete "${words[1,CURRENT-1]} $PREFIX" 2>/dev/null | while IFS=$'\t' read -r candidate description; do
    if [[ $candidate == *[=:] ]]; then
      open+=("${candidate//:/\\:}${description:+:$description}")
    else
      whole+=("${candidate//:/\\:}${description:+:$description}")
    fi
  done
  if (( $#whole + $#open )); then
    _describe -V ark whole -- open -S ''
  else
    _files
  fi
}
if [[ $funcstack[1] == _ark ]]; then _ark; else compdef _ark ark; fi
