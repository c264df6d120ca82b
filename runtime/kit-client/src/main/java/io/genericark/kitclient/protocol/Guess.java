package io.genericark.kitclient.protocol;

/**
 * The default of a declaration that a kit lacks, as it was read from the kit's code.
 *
 * @param file whose code has decided
 * @param line counted from 1; 0 for the whole file
 * @param text what is assumed, and why
 * @param next how to declare it
 */
public record Guess(String file, int line, String text, String next) {}
