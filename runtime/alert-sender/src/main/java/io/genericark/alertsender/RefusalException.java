package io.genericark.alertsender;

import java.io.IOException;

/** A receiver has refused an alert. Its own words may repeat a secret in any form, so they are no part of the message. */
final class RefusalException extends IOException {
    private static final long serialVersionUID = 1;

    private final String withAnswer;

    /** @param withAnswer the message with the words of the receiver */
    RefusalException(String message, String withAnswer) {
        super(message);
        this.withAnswer = withAnswer;
    }

    String withAnswer() {
        return withAnswer;
    }
}
