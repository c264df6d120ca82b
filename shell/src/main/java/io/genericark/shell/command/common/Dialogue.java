package io.genericark.shell.command.common;

import io.genericark.core.Message;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Questions at the console. A wrong answer is explained, and asked for again; Ctrl-C and Ctrl-D end the command. */
public record Dialogue(Ark ark) {
    /** A paragraph, after an empty line. */
    public void explain(Message text) {
        ark.printErr(
                "\n" + ark.page().painted(Tone.PLAIN, ark.translate(text), 0).stripTrailing());
    }

    /**
     * Asks until the reader accepts the answer.
     *
     * @param byDefault what Enter alone means; not shown if empty
     * @param reader throws a {@link CommandFailure} or an {@link IllegalArgumentException} that says what is wrong
     */
    public <T> T ask(Message question, String byDefault, Function<String, T> reader) {
        return ask(question, byDefault, List.of(), reader);
    }

    /** The same, where Tab completes the choices. */
    public <T> T ask(Message question, String byDefault, Collection<?> choices, Function<String, T> reader) {
        var words = choices.stream().map(String::valueOf).toList();
        while (true) {
            var answer = line(ark.translate(question) + (byDefault.isEmpty() ? ": " : " [" + byDefault + "]: "), words);
            try {
                return reader.apply(answer.isEmpty() ? byDefault : answer);
            } catch (CommandFailure e) {
                if (e.exit() == Exit.INTERRUPTED) {
                    throw e;
                }
                object(e.message());
            } catch (IllegalArgumentException e) {
                object(Message.dynamic(String.valueOf(e.getMessage())));
            }
        }
    }

    /** Asks a yes-or-no question whose default is yes. */
    public boolean agrees(Message question) {
        return choice(ark.translate(question) + " [Y/n] ").orElse(true);
    }

    /** Asks a yes-or-no question whose default is no. */
    public boolean wants(Message question) {
        return choice(ark.translate(question) + " [y/N] ").orElse(false);
    }

    private Optional<Boolean> choice(String prompt) {
        while (true) {
            switch (line(prompt, List.of()).toLowerCase(Locale.ROOT)) {
                case "" -> {
                    return Optional.empty();
                }
                case "y", "yes" -> {
                    return Optional.of(true);
                }
                case "n", "no" -> {
                    return Optional.of(false);
                }
                default -> object(Message.of("answer y or n"));
            }
        }
    }

    private String line(String prompt, List<String> choices) {
        return ark.console()
                .person()
                .ask(prompt, choices)
                .orElseThrow(() -> Exit.INTERRUPTED.failure("nothing was done"))
                .strip();
    }

    private void object(Message why) {
        ark.printErr(
                "  " + ark.page().painted(Tone.PLAIN, ark.translate(why), 2).stripTrailing());
    }
}
