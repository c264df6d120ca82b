package io.genericark.text;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigOriginFactory;
import java.nio.file.Path;

/** A key or value of a HOCON file begins with a single or typographic quote. The message omits the text, which may be a secret. */
public final class ForeignQuotesException extends ConfigException {
    private static final long serialVersionUID = 1;

    ForeignQuotesException(Path file, int line) {
        super(
                ConfigOriginFactory.newSimple(file.toString()).withLineNumber(line),
                "single and typographic quotes do not quote in HOCON, so they would be part of the text."
                        + " Next: replace them with straight double quotes; to keep them, put those around them",
                null); // the constructor without a cause drops the origin
    }
}
