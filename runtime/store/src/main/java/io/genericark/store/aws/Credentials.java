package io.genericark.store.aws;

import java.time.Instant;
import java.util.Optional;

/**
 * The keys that sign requests to AWS.
 *
 * @param origin where they were found, such as {@code the profile prod in /root/.aws/credentials}
 */
public record Credentials(
        String accessKeyId,
        String secretAccessKey,
        Optional<String> sessionToken,
        Optional<Instant> expiration,
        String origin) {

    /** Whether key and token are printable ASCII. The HTTP client refuses other characters, with a message that quotes them. */
    boolean fitInHeaders() {
        return (accessKeyId + sessionToken.orElse("")).chars().allMatch(each -> each >= ' ' && each <= '~');
    }

    /** Names the key and its origin, but no secrets. */
    @Override
    public String toString() {
        return accessKeyId + " from " + origin;
    }
}
