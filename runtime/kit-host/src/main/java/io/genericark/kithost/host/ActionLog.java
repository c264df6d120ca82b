package io.genericark.kithost.host;

import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.secrets.Masking;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/**
 * The log of one action, which is sent to the node. After {@value #MAX_LINES} lines further ones are dropped, so that a kit
 * that floods its log causes no delay. Only a traced action has the levels TRACE and DEBUG, each with a limit of its own. Secrets are masked. Thread-safe.
 */
final class ActionLog extends LegacyAbstractLogger {

    private static final long serialVersionUID = 1L;
    private static final int MAX_LINES = 500;

    private final transient ActionRequest request;
    private final transient Masking masking;
    private final transient Consumer<FromHost> out;
    private final transient Map<Level, AtomicInteger> lines = new ConcurrentHashMap<>();

    ActionLog(ActionRequest request, Masking masking, Consumer<FromHost> out) {
        this.name = request.tag();
        this.request = request;
        this.masking = masking;
        this.out = out;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            @Nullable String message,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        Level counted = level == Level.TRACE || level == Level.DEBUG ? level : Level.INFO;
        int line = lines.computeIfAbsent(counted, _ -> new AtomicInteger()).incrementAndGet();
        if (line < MAX_LINES) {
            String text = MessageFormatter.basicArrayFormat(String.valueOf(message), arguments);
            send(level, thrown == null ? text : text + ": " + Reasons.of(thrown));
        } else if (line == MAX_LINES) {
            send(Level.WARN, "this action has logged " + MAX_LINES + " lines; dropping the rest");
        }
    }

    private void send(Level level, String text) {
        out.accept(new FromHost.LogLine(request.actionId(), request.tag(), level, Reasons.line(masking.apply(text))));
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    public boolean isTraceEnabled() {
        return request.traced();
    }

    @Override
    public boolean isDebugEnabled() {
        return request.traced();
    }

    @Override
    public boolean isInfoEnabled() {
        return true;
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
