package io.genericark.shell.command.syntax;

/** A switch on the command line. */
public enum OnOff {
    ON,
    OFF
}
