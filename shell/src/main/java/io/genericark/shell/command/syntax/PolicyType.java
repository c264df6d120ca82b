package io.genericark.shell.command.syntax;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.resource.FileSelection;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Probe;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The values that a policy accepts, and how they are typed. Pure.
 *
 * @param sample as the help shows it; {@code |} separates the values that completion offers
 * @param accepted the valid values, in words
 * @param parser throws {@link IllegalArgumentException} or picocli's {@code TypeConversionException} for an invalid value
 * @param printer writes what the parser reads
 * @param problem the message for the name of a policy and an invalid value
 */
public record PolicyType<V>(
        String sample,
        String accepted,
        Function<String, V> parser,
        Function<V, String> printer,
        BiFunction<String, String, Message> problem) {
    private static final String OFF = "off";
    private static final String LONGEST = Policy.LONGEST_MILLIS / 86_400_000 + "d";

    static final PolicyType<SortedSet<Tag>> TAGS = new PolicyType<>(
            "TAG,...",
            "tags such as db,batch, or empty",
            text -> text.isEmpty()
                    ? new TreeSet<>()
                    : Arrays.stream(text.split(",", -1)).map(Tag::new).collect(Collectors.toCollection(TreeSet::new)),
            tags -> tags.stream().map(Tag::value).collect(Collectors.joining(",")),
            (name, value) -> Message.of("policy {} must be tags such as db,batch, or empty, not {}", name, value));

    static final PolicyType<List<String>> PATHS = new PolicyType<>(
            "PATH,...",
            "absolute paths without `*`, such as /etc/nginx,/etc/ssl/web.pem, or empty",
            text -> list(text, FileSelection::isPath),
            paths -> String.join(",", paths),
            (name, value) -> Message.of(
                    "policy {} must be absolute paths without *, such as /etc/nginx,/etc/ssl/web.pem, or empty, not {}",
                    name,
                    value));

    static final PolicyType<List<String>> EXCLUSIONS = new PolicyType<>(
            "PATH,...",
            "absolute paths or file names, such as `/etc/app/node.conf,*.bak`, or empty",
            text -> list(text, FileSelection::isExclusion),
            paths -> String.join(",", paths),
            (name, value) -> Message.of(
                    "policy {} must be absolute paths or file names, such as /etc/app/node.conf,*.bak, or empty, not {}",
                    name,
                    value));

    /** Its message does not repeat the value, which may have a password. */
    static final PolicyType<Probe> PROBE = new PolicyType<>(
            "URL",
            "an http or https URL without a user, `HOST:PORT`, `command:LINE`, or off",
            ProbeSyntax::parse,
            ProbeSyntax::text,
            (name, _) -> Message.of(
                    "policy {} must be an http or https URL without a user or password, HOST:PORT such as localhost:80, command:LINE, or off",
                    name));

    static final PolicyType<Boolean> BOOLEAN = new PolicyType<>(
            "true|false",
            "true or false",
            text -> switch (text) {
                case "true" -> true;
                case "false" -> false;
                default -> throw new IllegalArgumentException(text);
            },
            String::valueOf);

    static final PolicyType<Long> AMOUNT = new PolicyType<>(
            "1MB", "a whole number such as 100, or a size such as 64kB or 1MB", Amounts::parse, Amounts::text);

    private PolicyType(String sample, String accepted, Function<String, V> parser, Function<V, String> printer) {
        this(sample, accepted, parser, printer, (name, value) -> problem(name, Message.dynamic(accepted), value));
    }

    private static Message problem(String name, Message accepted, String value) {
        return Message.of("policy {} must be {}, not {}", name, accepted, value);
    }

    /** A positive duration, in milliseconds. */
    static PolicyType<Long> duration(String sample) {
        return new PolicyType<>(
                sample,
                "a duration from 1ms to " + LONGEST + ", such as 10s",
                text -> millis(text, 1, Policy.LONGEST_MILLIS),
                Durations::text);
    }

    /** A duration that may be 0. */
    static PolicyType<Long> durationUpTo(long mostMillis, String sample) {
        return new PolicyType<>(
                sample,
                "a duration of at most " + Durations.text(mostMillis) + ", such as " + sample,
                text -> millis(text, 0, mostMillis),
                Durations::text);
    }

    /** A duration, or {@code off}, which is stored as 0. */
    static PolicyType<Long> durationOrOff(long leastMillis, String sample) {
        return new PolicyType<>(
                OFF + "|" + sample,
                "off or a duration up to " + LONGEST + ", such as " + sample,
                text -> text.equals(OFF) ? 0 : millis(text, leastMillis, Policy.LONGEST_MILLIS),
                millis -> millis == 0 ? OFF : Durations.text(millis));
    }

    /** A number that is 1 or more. */
    static PolicyType<Integer> count(String sample) {
        return new PolicyType<>(
                sample, "a whole number, 1 or more", text -> number(text, 1, Integer.MAX_VALUE), String::valueOf);
    }

    static PolicyType<Integer> countUpTo(int most, String sample) {
        return new PolicyType<>(
                sample, "a whole number from 1 to " + most, text -> number(text, 1, most), String::valueOf);
    }

    /** A number, where 0 means never. */
    static PolicyType<Integer> countOrNever(String sample) {
        return new PolicyType<>(
                sample,
                "a whole number, 0 (never) or more",
                text -> number(text, 0, Integer.MAX_VALUE),
                String::valueOf);
    }

    /** A number of restarts, or {@code off}, which is stored as 0. */
    static PolicyType<Integer> restartsOrOff(int most, String sample) {
        return new PolicyType<>(
                OFF + "|" + sample,
                "off or a number of restarts from 1 to " + most,
                text -> text.equals(OFF) ? 0 : number(text, 1, most),
                count -> count == 0 ? OFF : count.toString());
    }

    /** The name of a constant, in any case. */
    static <E extends Enum<E>> PolicyType<E> oneOf(Class<E> type) {
        List<String> names = Arrays.stream(Objects.requireNonNull(type.getEnumConstants()))
                .map(PolicyType::lower)
                .toList();
        var accepted = Message.of("{} or {}", String.join(", ", names.subList(0, names.size() - 1)), names.getLast());
        return new PolicyType<>(
                String.join("|", names),
                accepted.text(),
                text -> Enum.valueOf(type, text.toUpperCase(Locale.ROOT)),
                PolicyType::lower,
                (name, value) -> problem(name, accepted, value));
    }

    /** The values that completion offers; empty if there is no choice. */
    public List<String> choices() {
        return sample.contains("|") ? List.of(sample.split("\\|", -1)) : List.of();
    }

    private static List<String> list(String text, Predicate<String> isValid) {
        var elements = text.isEmpty()
                ? List.<String>of()
                : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        if (!elements.stream().allMatch(isValid)) {
            throw new IllegalArgumentException(text);
        }
        return elements;
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static long millis(String text, long least, long most) {
        var millis = Durations.parse(text).toMillis();
        if (millis < least || millis > most) {
            throw new IllegalArgumentException(text);
        }
        return millis;
    }

    private static int number(String text, int least, int most) {
        var number = Integer.parseInt(text);
        if (number < least || number > most) {
            throw new IllegalArgumentException(text);
        }
        return number;
    }

    /** Numbers that may end in kB, MB or GB, which are powers of 1024 as in databases. KiB, MiB and GiB mean the same. Pure. */
    private static final class Amounts {
        private static final List<String> UNITS = List.of("", "kB", "MB", "GB");
        private static final Pattern AMOUNT =
                Pattern.compile("([0-9]{1,9}) ?(?:([kmg])i?b)?", Pattern.CASE_INSENSITIVE);

        private Amounts() {}

        /** @throws IllegalArgumentException when it is no such number */
        static long parse(String text) {
            var amount = AMOUNT.matcher(text);
            if (!amount.matches()) {
                throw new IllegalArgumentException(text);
            }
            var unit = amount.group(2);
            var power = unit == null ? 0 : 1 + "kmg".indexOf(unit.toLowerCase(Locale.ROOT));
            return Long.parseLong(Objects.requireNonNull(amount.group(1))) << (10 * power);
        }

        static String text(long amount) {
            var power = amount == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(amount) / 10, UNITS.size() - 1);
            return (amount >> (10 * power)) + UNITS.get(power);
        }
    }
}
