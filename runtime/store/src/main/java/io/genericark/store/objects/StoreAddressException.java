package io.genericark.store.objects;

import io.genericark.core.Diagnostic;

/** The configured text names no shared object; the operator must correct it. */
public final class StoreAddressException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Diagnostic problem;

    StoreAddressException(String text, String why, String next) {
        super(why);
        this.problem = Diagnostic.error("'" + text + "' does not name a shared object", why, next);
    }

    public Diagnostic problem() {
        return problem;
    }
}
