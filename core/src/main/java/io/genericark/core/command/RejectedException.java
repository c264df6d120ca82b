package io.genericark.core.command;

import com.google.errorprone.annotations.CompileTimeConstant;
import io.genericark.core.Message;
import org.jspecify.annotations.Nullable;

/**
 * Ends the application of a command whose preconditions do not hold. {@code ClusterMachine} catches it, leaves the state as it was, and
 * returns the {@link Rejection}.
 */
public final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    @SuppressWarnings("serial") // this exception is never serialised
    public final Rejection refusal;

    private RejectedException(Rejection.Kind kind, Message message) {
        super(null, null, false, false);
        refusal = new Rejection(kind, message);
    }

    @Override
    public String getMessage() {
        return refusal.text();
    }

    public static RejectedException notFound(@CompileTimeConstant String template, @Nullable Object... values) {
        return new RejectedException(Rejection.Kind.NOT_FOUND, Message.of(template, values));
    }

    public static RejectedException because(@CompileTimeConstant String template, @Nullable Object... values) {
        return because(Message.of(template, values));
    }

    public static RejectedException because(Message message) {
        return new RejectedException(Rejection.Kind.REFUSED, message);
    }

    public static RejectedException stale(@CompileTimeConstant String template, @Nullable Object... values) {
        return new RejectedException(Rejection.Kind.STALE, Message.of(template, values));
    }
}
