package io.genericark.shell.migration;

/** A text is not the configuration that it was taken for. The message says why, without the name of the file. */
public final class UnreadableConfigurationException extends Exception {
    private static final long serialVersionUID = 1;

    public UnreadableConfigurationException(String message) {
        super(message);
    }
}
