package io.genericark.store.aws;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Credentials as the metadata services of instances and containers send them, and as programs print them. */
final class CredentialsJson {
    private static final JsonMapper JSON = new JsonMapper();

    private CredentialsJson() {}

    static Credentials read(String json, String origin) throws AwsAccessException {
        try {
            JsonNode root = JSON.readTree(json);
            String key = text(root, "AccessKeyId");
            String secret = text(root, "SecretAccessKey");
            if (key.isEmpty() || secret.isEmpty()) {
                throw unusable(
                        origin,
                        Message.literal(("the answer has no keys: " + text(root, "Code") + " " + text(root, "Message"))
                                .strip()));
            }
            return new Credentials(
                    key,
                    secret,
                    Optional.of(text(root, "Token")).filter(token -> !token.isEmpty()),
                    Optional.of(text(root, "Expiration"))
                            .filter(time -> !time.isEmpty())
                            .map(Instant::parse),
                    origin);
        } catch (JacksonException | DateTimeException e) {
            throw unusable(
                    origin,
                    Message.of(
                            "the answer is not what AWS documents ({})",
                            e.getClass().getSimpleName()));
        }
    }

    /**
     * Parses the output of {@code credential_process}; empty if it is not version 1 of that format. Keys without an
     * expiration never expire.
     */
    static Optional<Credentials> ofProcess(String json, String origin) {
        try {
            JsonNode root = JSON.readTree(json);
            String expiration = text(root, "Expiration");
            Credentials found = new Credentials(
                    text(root, "AccessKeyId"),
                    text(root, "SecretAccessKey"),
                    Optional.of(text(root, "SessionToken")).filter(token -> !token.isEmpty()),
                    Optional.of(expiration.isEmpty() ? Instant.MAX : Instant.parse(expiration)),
                    origin);
            boolean isUsable = text(root, "Version").equals("1")
                    && !found.accessKeyId().isEmpty()
                    && !found.secretAccessKey().isEmpty()
                    && found.fitInHeaders();
            return isUsable ? Optional.of(found) : Optional.empty();
        } catch (JacksonException | DateTimeException e) {
            return Optional.empty(); // their messages quote the output
        }
    }

    private static String text(JsonNode root, String name) {
        return root.hasNonNull(name) ? root.path(name).asString("") : "";
    }

    private static AwsAccessException unusable(String origin, Message why) {
        return new AwsAccessException(Diagnostic.error(
                Message.of("no AWS credentials from {}", origin),
                why,
                Message.of("check the role and its trust policy")));
    }
}
