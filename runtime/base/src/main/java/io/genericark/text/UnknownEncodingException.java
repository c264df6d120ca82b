package io.genericark.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** A file is not UTF-8, or no text. The message names file, line, the probable encoding, and the command that converts the file. */
public final class UnknownEncodingException extends IOException {
    private static final long serialVersionUID = 1;
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private final String place;
    private final String what;
    private final String next;

    UnknownEncodingException(Path file, long line, byte[] content) {
        this(file + ":" + line, Encoding.of(content), quoted(file.toString()));
    }

    private UnknownEncodingException(String place, Optional<Encoding> probable, String file) {
        this(
                place,
                probable.map(it -> "this is not UTF-8, but probably " + it.title())
                        .orElse("this is not UTF-8"),
                probable.map(it -> convert(file, it))
                        .orElse("save it as UTF-8; `file " + file + "` may tell what it is now"));
    }

    private UnknownEncodingException(String place, String what, String next) {
        super(place + ": " + what + ". Next: " + next);
        this.place = place;
        this.what = what;
        this.next = next;
    }

    /** The exception for UTF-8 text that contains a NUL character. */
    static UnknownEncodingException nul(Path file, long line) {
        return new UnknownEncodingException(
                file + ":" + line,
                "this line has a NUL character (0x00)",
                "delete it with sed -i 's/\\x00//g' " + quoted(file.toString()));
    }

    /** The file and the line of the problem. */
    public String place() {
        return place;
    }

    /** What is wrong, as a sentence without its full stop. */
    public String what() {
        return what;
    }

    /** The command that converts the file and keeps the old one. */
    public String next() {
        return next;
    }

    /** Writes into the existing file, which keeps its owner and permissions. */
    private static String convert(String file, Encoding from) {
        return "cp -p " + file + " " + file + ".old && iconv -f " + from.iconv() + " -t UTF-8 " + file + ".old > "
                + file;
    }

    private static String quoted(String file) {
        return PLAIN.matcher(file).matches() ? file : "'" + file.replace("'", "'\\''") + "'";
    }
}
