package io.genericark.shell.command;

/** Output formats: a table for people, JSON documents, the same as YAML or CSV, or names only, one per line. */
public enum Format {
    TABLE,
    JSON,
    YAML,
    CSV,
    NAME
}
