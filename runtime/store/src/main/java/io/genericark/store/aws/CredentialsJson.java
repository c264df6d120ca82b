package io.genericark.store.aws;

import io.genericark.core.Diagnostic;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Temporary credentials as the metadata services of instances and containers send them. */
final class CredentialsJson {
    private static final JsonMapper JSON = new JsonMapper();

    private CredentialsJson() {}

    static Credentials read(String json, String origin) throws AwsAccessException {
        try {
            JsonNode root = JSON.readTree(json);
            String key = text(root, "AccessKeyId");
            String secret = text(root, "SecretAccessKey");
            if (key.isEmpty() || secret.isEmpty()) {
                throw unusable(origin, "the answer has no keys: " + text(root, "Code") + " " + text(root, "Message"));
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
                    "the answer is not what AWS documents (" + e.getClass().getSimpleName() + ")");
        }
    }

    private static String text(JsonNode root, String name) {
        return root.path(name).asString("");
    }

    private static AwsAccessException unusable(String origin, String why) {
        return new AwsAccessException(Diagnostic.error(
                "no AWS credentials from " + origin, why.strip(), "check the role and its trust policy"));
    }
}
