package io.genericark.demo.cluster;

/** The exit code of a command of {@code ark}, and all that it has printed. */
public record CommandOutput(int code, String text) {}
