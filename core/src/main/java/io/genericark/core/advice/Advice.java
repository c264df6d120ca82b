package io.genericark.core.advice;

import com.google.errorprone.annotations.CompileTimeConstant;
import io.genericark.core.Message;
import java.util.List;
import java.util.stream.Stream;

/**
 * The way out of a problem. Its sentence is put together from its remedies, so the two cannot differ.
 *
 * @param options each is enough, and has its remedies in the order in which they are done
 */
public record Advice(Message text, List<List<Remedy>> options) {
    public static final Advice NONE = new Advice(Message.of(""), List.of());

    public Advice {
        options = options.stream().map(List::copyOf).toList();
    }

    public static Advice of(Remedy only) {
        return new Advice(only.text(), List.of(List.of(only)));
    }

    /** The words of a kit or a node, in which ark knows no command. */
    public static Advice inWords(Message text) {
        return text.isEmpty() ? NONE : of(Remedies.repair(text));
    }

    /** One option: the remedies among the values, one after the other. */
    public static Advice steps(@CompileTimeConstant String template, Object... values) {
        var remedies = Stream.of(values)
                .filter(Remedy.class::isInstance)
                .map(Remedy.class::cast)
                .toList();
        return new Advice(sentence(template, values), List.of(remedies));
    }

    /** Several options: each remedy among the values, and the options of each advice. */
    public static Advice choice(@CompileTimeConstant String template, Object... values) {
        return new Advice(
                sentence(template, values),
                Stream.of(values).flatMap(Advice::options).toList());
    }

    private static Stream<List<Remedy>> options(Object value) {
        return switch (value) {
            case Remedy remedy -> Stream.of(List.of(remedy));
            case Advice advice -> advice.options.stream();
            default -> Stream.empty();
        };
    }

    private static Message sentence(@CompileTimeConstant String template, Object... values) {
        return Message.of(
                template,
                Stream.of(values)
                        .map(value -> switch (value) {
                            case Remedy remedy -> remedy.text();
                            case Advice advice -> advice.text;
                            default -> value;
                        })
                        .toArray());
    }

    /** Whether the advice only inspects, and leaves the work to the cluster. */
    public boolean isInspectionOnly() {
        return options.stream().flatMap(List::stream).allMatch(Remedy.Inspection.class::isInstance);
    }

    /** The command lines that can be typed as they are. */
    public List<String> commands() {
        return options.stream()
                .flatMap(List::stream)
                .filter(remedy -> remedy instanceof Remedy.Request || remedy instanceof Remedy.Inspection)
                .map(remedy -> remedy.text().text())
                .distinct()
                .toList();
    }
}
