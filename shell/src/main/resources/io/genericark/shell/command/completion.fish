# Completion of ark for fish. In ~/.config/fish/config.fish:  ark completion fish | source
function __ark_complete
    command ark __complete (commandline --current-process --cut-at-cursor | string collect) 2>/dev/null | string match '*'
    or __fish_complete_path (commandline --current-token)
end
complete --command ark --no-files --keep-order --arguments '(__ark_complete)'
