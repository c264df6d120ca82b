package io.genericark.shell.command.common;

import picocli.CommandLine.Option;

/** Accepts {@code --yes} for a command that deletes something without asking: people expect a question, and type the option. */
public final class OptionalYes {
    @Option(names = "--yes", description = "do not ask")
    boolean yes;
}
