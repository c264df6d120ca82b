package io.genericark.store.s3;

import io.genericark.store.aws.Credentials;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** AWS Signature Version 4 in the form of S3: the path is encoded once, and the hash of the body is a header. */
final class SigV4 {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private SigV4() {}

    /**
     * The given headers and those that sign the request.
     *
     * @param url without a query, encoded as it is sent
     * @param headers by their names in lower case, without {@code host}
     */
    static Map<String, String> sign(
            String method,
            URI url,
            Map<String, String> headers,
            ByteBuffer body,
            Credentials credentials,
            String region,
            Instant now) {
        String time = TIME.format(now);
        SortedMap<String, String> sent = new TreeMap<>(headers);
        sent.put("x-amz-content-sha256", hash(body));
        sent.put("x-amz-date", time);
        credentials.sessionToken().ifPresent(token -> sent.put("x-amz-security-token", token));

        SortedMap<String, String> signed = new TreeMap<>(sent);
        signed.put("host", host(url));
        String names = String.join(";", signed.keySet());
        StringBuilder lines = new StringBuilder();
        signed.forEach((name, value) ->
                lines.append(name).append(':').append(value.strip()).append('\n'));
        String request = String.join("\n", method, url.getRawPath(), "", lines, names, hash(body));

        String date = time.substring(0, 8);
        String scope = date + "/" + region + "/s3/aws4_request";
        String toSign = String.join("\n", ALGORITHM, time, scope, hash(bytes(request)));
        byte[] key = ("AWS4" + credentials.secretAccessKey()).getBytes(StandardCharsets.UTF_8);
        for (String part : scope.split("/", -1)) {
            key = hmac(key, part);
        }
        sent.put(
                "authorization",
                ALGORITHM + " Credential=" + credentials.accessKeyId() + "/" + scope + ", SignedHeaders=" + names
                        + ", Signature=" + HexFormat.of().formatHex(hmac(key, toSign)));
        return sent;
    }

    /** The Host header as the JDK's client sends it: without the port that the scheme implies. */
    private static String host(URI url) {
        int implied = "https".equals(url.getScheme()) ? 443 : 80;
        return url.getHost() + (url.getPort() < 0 || url.getPort() == implied ? "" : ":" + url.getPort());
    }

    private static ByteBuffer bytes(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }

    private static String hash(ByteBuffer bytes) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(bytes.duplicate());
            return HexFormat.of().formatHex(digest.digest());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
