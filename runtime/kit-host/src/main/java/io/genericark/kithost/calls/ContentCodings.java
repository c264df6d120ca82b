package io.genericark.kithost.calls;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Undoes the {@code Content-Encoding} of a response, as far as the JDK can. Blocks on the stream. */
final class ContentCodings {
    /** The low bits of the first byte in zlib's format (RFC 1950). */
    private static final int ZLIB_METHOD = 8;

    private ContentCodings() {}

    /**
     * Returns the body as the server meant it.
     *
     * @param headers the values of {@code Content-Encoding}, which list the codings in the order in which they were applied
     * @throws CallError for a coding that the JDK lacks
     */
    static InputStream decoded(InputStream sent, List<String> headers, HttpErrors errors) throws IOException {
        InputStream body = sent;
        for (String coding : List.of(String.join(",", headers).split(",", -1)).reversed()) {
            body = decoded(body, coding.strip().toLowerCase(Locale.ROOT), errors);
        }
        return body;
    }

    private static InputStream decoded(InputStream sent, String coding, HttpErrors errors) throws IOException {
        if (List.of("", "identity", "none", "utf-8").contains(coding)) { // servers send the last two by mistake
            return sent;
        }
        PushbackInputStream body = new PushbackInputStream(sent);
        int first = body.read();
        if (first < 0) { // as after HEAD, or with the status 304
            return body;
        }
        body.unread(first);
        return switch (coding) {
            case "gzip", "x-gzip" -> new GZIPInputStream(body);
            // Some servers leave out zlib's header.
            case "deflate" -> new InflaterInputStream(body, new Inflater((first & 0x0f) != ZLIB_METHOD));
            default ->
                throw errors.unusable("the body is encoded as " + coding
                        + ", and fetch decodes only gzip and deflate. Next: send the header Accept-Encoding: gzip");
        };
    }
}
