package io.genericark.core;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A problem with its reason and the way out.
 *
 * <p>Diagnostics are equal if their English texts are, because a log below format level 8 has nothing else.
 *
 * @param severity ERROR: something has failed or would fail; WARNING: an operator should check it; INFO: a note
 * @param title what is wrong, or what was checked, such as {@code ec2:ReplaceRoute}
 * @param reason empty when {@code title} includes it
 * @param advice what an operator should do; empty when that is not known
 */
public record Diagnostic(Severity severity, Message title, Message reason, Message advice) {
    public static Diagnostic error(Message title, Message reason, Message advice) {
        return new Diagnostic(Severity.ERROR, title, reason, advice);
    }

    public static Diagnostic warning(Message title, Message reason, Message advice) {
        return new Diagnostic(Severity.WARNING, title, reason, advice);
    }

    /** Creates a note: something that is worth knowing, but needs no action. */
    public static Diagnostic note(Message title, Message reason, Message advice) {
        return new Diagnostic(Severity.INFO, title, reason, advice);
    }

    /** A problem that has arrived without templates: from the kit-host. */
    public static Diagnostic unstructured(Severity severity, String what, String why, String next) {
        return new Diagnostic(severity, Message.dynamic(what), Message.unstructured(why), Message.unstructured(next));
    }

    /** Whether a kit's text says what to do next, so that no general advice should follow it. */
    public static boolean hasAdvice(String text) {
        return text.contains("Next: ") || text.contains("Next, ");
    }

    /** A text, followed by what to do next. A kit's reason may have advice of its own, which comes first. */
    public static Message advised(Message text, Message next) {
        return next.isEmpty() ? text : Message.of(hasAdvice(text.text()) ? "{}. Then: {}" : "{}. Next: {}", text, next);
    }

    /** The title in English. */
    public String what() {
        return title.text();
    }

    /** The reason in English. */
    public String why() {
        return reason.text();
    }

    /** The advice in English. */
    public String next() {
        return advice.text();
    }

    /** What is wrong, and why. */
    public Message statement() {
        return reason.isEmpty() ? Message.of("{}", title) : Message.of("{}: {}", title, reason);
    }

    /** The statement in English. */
    public String text() {
        return statement().text();
    }

    /** What is wrong, why, and what to do next. */
    public Message message() {
        return advised(statement(), advice);
    }

    /** The message in English. */
    public String sentence() {
        return message().text();
    }

    /** The same problem, introduced as one of this machine. */
    public Diagnostic on(NodeId node) {
        return new Diagnostic(severity, Message.of(MessageId.NODE_PROBLEM, node, title), reason, advice);
    }

    /** True for the same problem, even with another reason or advice. */
    public boolean isAbout(Diagnostic other) {
        return severity == other.severity && hasTitle(other.title);
    }

    /** Whether this is its title, also at a format level that stores only the text. */
    public boolean hasTitle(Message other) {
        return what().equals(other.text());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Diagnostic that
                && isAbout(that)
                && why().equals(that.why())
                && next().equals(that.next());
    }

    @Override
    public int hashCode() {
        return Objects.hash(what(), why(), next());
    }
}
