package io.genericark.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads text in UTF-8, with or without a byte order mark, and in UTF-16 with one. Everything else is refused. Blocks on the file system.
 */
public final class TextFile {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private TextFile() {}

    /** Reads a file; its lines end with a line feed, whatever system it was saved on. */
    public static String read(Path file) throws IOException {
        return decode(file, Files.readAllBytes(file)).replaceAll("\r\n?", "\n");
    }

    /**
     * Decodes the content of a file, without changing its line ends.
     *
     * @param file named in the exception
     */
    public static String decode(Path file, byte[] content) throws UnknownEncodingException {
        return decode(file, content, charset(content));
    }

    /** Checks text that another program reads, which may not know UTF-16. */
    public static void requireUtf8(Path file, byte[] content) throws UnknownEncodingException {
        var _ = decode(file, content, StandardCharsets.UTF_8);
    }

    private static String decode(Path file, byte[] content, Charset charset) throws UnknownEncodingException {
        CharBuffer decoded = CharBuffer.allocate(content.length);
        CoderResult result = charset.newDecoder().decode(ByteBuffer.wrap(content), decoded, true);
        String text = decoded.flip().toString();
        int nul = text.indexOf('\0'); // as in UTF-16 without a byte order mark
        if (result.isError() || nul >= 0) {
            long line = line(nul < 0 ? text : text.substring(0, nul));
            throw result.isError() || Encoding.of(content).isPresent()
                    ? new UnknownEncodingException(file, line, content)
                    : UnknownEncodingException.nul(file, line);
        }
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    private static Charset charset(byte[] content) {
        boolean marked = content.length >= 2
                && ((content[0] == (byte) 0xFE && content[1] == (byte) 0xFF)
                        || (content[0] == (byte) 0xFF && content[1] == (byte) 0xFE));
        return marked ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    /** The line on which a text ends. */
    private static long line(String text) {
        return text.chars().filter(character -> character == '\n').count() + 1;
    }
}
