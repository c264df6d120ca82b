package io.genericark.kithost.script;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Guest code that comes with the runtime. */
final class GuestCode {

    private GuestCode() {}

    /** Reads a resource file of this package. */
    static String text(String name) {
        try (InputStream in = GuestCode.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(
                        "this build lacks the resource " + name + " of " + GuestCode.class.getName());
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
