package io.genericark.shell.command.common;

import picocli.CommandLine.Option;

/** For a command that deletes something and has no question of its own: people expect one, and type {@code --yes}. */
public final class OptionalYes {
    @Option(names = "--yes", description = "do not ask")
    boolean yes;
}
