package io.genericark.testing;

import java.util.regex.Pattern;

/** Finds English sentences in Japanese text. Names, settings and commands are none. */
public final class EnglishProse {
    private static final Pattern COMMAND = Pattern.compile(
            "(?<!start |stop |restart |upgrade |of )\\b(ark (?!(on|there|here|is|was|runs|reads)\\b)|systemctl |modprobe |findmnt |mkdir |fuser "
                    + "|firewall-cmd |aws |chronyc |timedatectl |ausearch |restorecon |semanage |cibadmin |cibsecret |lkcli |cluster set )"
                    + "(?:(?![;,.:] | or | on )[ -~])*");
    private static final Pattern TWO_WORDS =
            Pattern.compile("(?<![-\\w./=])[A-Za-z][a-z]+,? [a-z]{2,}(?![-\\w=/]|\\.\\w)");
    private static final Pattern FUNCTION_WORD = Pattern.compile(
            "(?<![-\\w./=])(and|are|at|by|for|from|has|in|is|it|no|not|of|on|or|the|to|was|with|Next|then)(?= \\w|: )");

    private EnglishProse() {}

    public static boolean isIn(String text) {
        var rest = COMMAND.matcher(text.replaceAll("(?<=[0-9]) ms\\b", "")).replaceAll("…");
        return TWO_WORDS.matcher(rest).find() || FUNCTION_WORD.matcher(rest).find();
    }
}
