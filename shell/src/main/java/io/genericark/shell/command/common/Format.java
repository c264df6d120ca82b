package io.genericark.shell.command.common;

/** Output formats: a table for people, JSON documents, the same as YAML or CSV, or names only, one per line. */
public enum Format {
    TABLE,
    JSON,
    YAML,
    CSV,
    NAME
}
