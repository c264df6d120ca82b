package io.genericark.tls;

import java.security.cert.CertificateException;
import java.util.Optional;

/** A server's certificate was refused. The message names the files with the authorities. Has no cause, so it is the root of a failure. */
public final class UntrustedServerException extends CertificateException {
    private static final long serialVersionUID = 1L;

    UntrustedServerException(String why, String files) {
        super(why + " (certificate authorities: " + files + ")");
    }

    /** The refusal that has caused a failure, if any. */
    public static Optional<UntrustedServerException> behind(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UntrustedServerException untrusted) {
                return Optional.of(untrusted);
            }
        }
        return Optional.empty();
    }
}
