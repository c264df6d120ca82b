package io.genericark.awssim.s3;

import io.genericark.awssim.http.ApiRequest;
import io.genericark.awssim.model.AwsError;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/**
 * The body of a write. SDKs may send it in {@code aws-chunked} form: before each chunk a line with its length in hexadecimal and perhaps a
 * signature; after the last one, whose length is 0, checksums.
 */
final class AwsChunks {
    private AwsChunks() {}

    static ByteBuffer bodyOf(ApiRequest request) {
        boolean isChunked = request.header("x-amz-content-sha256")
                .filter(value -> value.startsWith("STREAMING-"))
                .isPresent();
        return isChunked ? joined(request.content().duplicate()) : request.content();
    }

    private static ByteBuffer joined(ByteBuffer chunks) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try {
            for (int length = length(chunks); length > 0; length = length(chunks)) {
                byte[] chunk = new byte[length];
                chunks.get(chunk);
                all.writeBytes(chunk);
                chunks.position(chunks.position() + 2); // the end of its line
            }
        } catch (RuntimeException e) {
            throw AwsError.badRequest("IncompleteBody", "The request body terminated unexpectedly");
        }
        return ByteBuffer.wrap(all.toByteArray());
    }

    private static int length(ByteBuffer chunks) {
        StringBuilder line = new StringBuilder();
        for (char next = (char) chunks.get(); next != '\n'; next = (char) chunks.get()) {
            line.append(next);
        }
        return Integer.parseInt(line.toString().strip().replaceFirst(";.*", ""), 16);
    }
}
