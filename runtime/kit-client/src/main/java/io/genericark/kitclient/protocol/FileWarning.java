package io.genericark.kitclient.protocol;

/**
 * An entry of the scripts directory that is no kit, or a kit that may not do what its author meant.
 *
 * @param file its path
 * @param text continues a sentence that begins with the path
 */
public record FileWarning(String file, String text) {}
