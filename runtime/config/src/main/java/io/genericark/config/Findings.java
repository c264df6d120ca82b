package io.genericark.config;

import com.typesafe.config.ConfigOrigin;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.text.ForeignQuotesException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Collects problems while a configuration is read. */
final class Findings {
    private static final Pattern LINE = Pattern.compile(": (\\d+)(-\\d+)?$");

    private final List<ConfigProblem> problems = new ArrayList<>();

    void error(String where, Message what, Message why, Message next) {
        problems.add(new ConfigProblem(where, Diagnostic.error(what, why, next)));
    }

    void error(ForeignQuotesException e) {
        error(
                where(e.origin()),
                Message.of("this line has single or typographic quotes"),
                Message.of("they do not quote in HOCON, so they would be part of the text"),
                Message.of("replace them with straight double quotes; to keep them, put those around them"));
    }

    void warning(String where, Message what, Message why, Message next) {
        problems.add(new ConfigProblem(where, Diagnostic.warning(what, why, next)));
    }

    long errors() {
        return problems.stream().filter(ConfigProblem::isError).count();
    }

    List<ConfigProblem> all() {
        return List.copyOf(problems);
    }

    void refuseErrors(Path file) throws ConfigRefusedException {
        if (errors() > 0) {
            throw new ConfigRefusedException(file.toString(), all());
        }
    }

    /** Where a setting comes from: its file and line, if it has them. */
    static String where(ConfigOrigin origin) {
        String file = origin.filename();
        if (file != null && origin.lineNumber() > 0) {
            return file + ":" + origin.lineNumber();
        }
        if (origin.resource() != null) {
            return "default of " + origin.resource() + ":" + origin.lineNumber();
        }
        return origin.lineNumber() > 0 ? LINE.matcher(origin.description()).replaceFirst(":$1") : origin.description();
    }
}
