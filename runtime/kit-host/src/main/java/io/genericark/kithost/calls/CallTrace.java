package io.genericark.kithost.calls;

import io.genericark.api.KitContext;
import java.time.Duration;

/** Writes a script's calls to the log of its action, where {@code ark kit run} shows them. Thread-safe. */
record CallTrace(KitContext ctx) {
    private static final int LONGEST = 600;

    boolean isOn() {
        return ctx.log().isTraceEnabled();
    }

    /** @param began the value of {@link System#nanoTime} at the start of the call */
    void write(String function, String arguments, String result, long began) {
        if (isOn()) {
            long millis = Duration.ofNanos(System.nanoTime() - began).toMillis();
            ctx.log().trace("{}({}) {}  [{} ms]", function, shown(arguments), shown(result), millis);
        }
    }

    /** Masks first, because a part of a secret would not be recognised. */
    private String shown(String text) {
        String masked = ctx instanceof HostContext host ? host.masking().apply(text) : text;
        return masked.length() <= LONGEST ? masked : masked.substring(0, LONGEST) + "...";
    }
}
