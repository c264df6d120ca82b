package io.genericark.shell.migration;

/** Something that was not translated, or not exactly, with its line in the other cluster's configuration. */
public record Remark(int line, String text) {}
