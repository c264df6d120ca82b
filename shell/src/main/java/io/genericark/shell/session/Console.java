package io.genericark.shell.session;

import io.genericark.messages.Language;
import io.genericark.shell.render.Page;
import io.genericark.text.Printable;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Input and output of a command. Data goes to {@code out}, everything else to {@code err}.
 *
 * @param pages the current page: a terminal may have been resized
 * @param person answers questions
 */
public record Console(
        PrintWriter out, PrintWriter err, Supplier<Page> pages, Person person, Time time, Language language) {
    /** Creates a console that speaks English. */
    public Console(PrintWriter out, PrintWriter err, Supplier<Page> pages, Person person, Time time) {
        this(out, err, pages, person, time, Language.ENGLISH);
    }

    public Console in(Language other) {
        return new Console(out, err, pages, person, time, other);
    }
    /** Answers questions, if there is a terminal. */
    public interface Person {
        /** Stands for a missing terminal: no question gets an answer. */
        Person NOBODY = question -> Optional.empty();

        /** The answer; empty without a terminal, and after Ctrl-C or Ctrl-D. */
        Optional<String> ask(String question);

        /** The same, where Tab completes these words, if the terminal can do that. */
        default Optional<String> ask(String question, List<String> choices) {
            return ask(question);
        }

        static Person answering(UnaryOperator<String> answer) {
            return question -> Optional.of(answer.apply(question));
        }
    }

    /** A console without a terminal: no colour, no questions. */
    public static Console plain(PrintWriter out, PrintWriter err, Time time) {
        return new Console(out, err, () -> Page.PLAIN, Person.NOBODY, time);
    }

    /** This console with its output redirected, for filters. */
    public Console withOut(PrintWriter other) {
        return new Console(other, err, () -> Page.PLAIN, person, time, language);
    }

    /** This console for a command that is repeated on an emptied terminal. */
    public Console live() {
        return new Console(out, err, () -> pages.get().live(), person, time, language);
    }

    public Page page() {
        return pages.get().in(language);
    }

    /** Writes text for people to {@code out}. It may begin with {@link Page#clear}. */
    public void show(String lines) {
        var page = page();
        var clear = lines.startsWith(page.clear()) ? page.clear() : "";
        out.print(clear + page.fitted(page.paint().clean(lines.substring(clear.length()))));
        out.flush();
    }

    /** Writes a line for people to {@code err}. */
    public void printErr(String line) {
        err.println(pages.get().paint().clean(line));
        err.flush();
    }

    /** Whether there is a terminal on which to ask the user. */
    public boolean canAsk() {
        return !person.equals(Person.NOBODY);
    }

    /** Asks a yes-or-no question, and returns whether the answer is yes. Fails without a terminal. */
    public boolean confirms(String question) {
        if (!canAsk()) {
            throw Exit.USAGE.failure("this needs confirmation, and there is no terminal to ask on; pass --yes");
        }
        var answer =
                person.ask(Printable.lines(language.text(question)) + " [y/N] ").orElse("");
        return answer.strip().equalsIgnoreCase("y") || answer.strip().equalsIgnoreCase("yes");
    }
}
