package io.genericark.store.aws;

import io.genericark.core.Diagnostic;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The credentials in use. They are renewed in the background after half of their life, so only the first call waits for a metadata service
 * or a program. Keys from a file are read again every minute.
 * While that service is away, the old ones are still given out: AWS may accept them longer than they say. Thread-safe.
 */
public final class CurrentCredentials {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentCredentials.class);

    /** The shortest time between two renewals. AWS has new credentials at least five minutes before the old ones expire. */
    private static final Duration BETWEEN_RENEWALS = Duration.ofMinutes(1);

    /** How long a request that has no usable keys waits for a program. The program goes on, for a later request. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final CredentialSearch search;
    private final InstantSource clock;
    private final Executor background;
    private final AtomicBoolean renewing = new AtomicBoolean();
    private volatile @Nullable Found found;

    private record Found(Credentials credentials, Instant renewal) {}

    /** @param profile the profile whose credentials are used; if empty, the first credentials that the AWS SDKs would find */
    public CurrentCredentials(AwsEnvironment environment, Optional<String> profile) {
        this(environment, profile, Thread::startVirtualThread);
    }

    CurrentCredentials(AwsEnvironment environment, Optional<String> profile, Executor background) {
        this.search = new CredentialSearch(environment, profile);
        this.clock = environment.clock();
        this.background = background;
    }

    public Credentials get() throws AwsAccessException, InterruptedException {
        Found now = found;
        if (now == null) {
            return insteadOf(Optional.empty());
        }
        if (!clock.instant().isBefore(now.renewal()) && renewing.compareAndSet(false, true)) {
            background.execute(() -> renew(now));
        }
        return now.credentials();
    }

    /** Reads the credentials again, because AWS has refused these. Returns the same ones if there are no others. */
    public Credentials insteadOf(Credentials refused) throws AwsAccessException, InterruptedException {
        return insteadOf(Optional.of(refused));
    }

    private synchronized Credentials insteadOf(Optional<Credentials> unusable)
            throws AwsAccessException, InterruptedException {
        Found now = found;
        if (now != null && !Optional.of(now.credentials()).equals(unusable)) {
            return now.credentials(); // another thread has found them
        }
        Credentials credentials = search.find(PATIENCE);
        found = new Found(credentials, renewalOf(credentials));
        return credentials;
    }

    /** Replaces the cached credentials, unless a request has found newer ones meanwhile. */
    private synchronized void replace(Found old, Found next) {
        if (old.equals(found)) {
            found = next;
        }
    }

    private Instant renewalOf(Credentials credentials) {
        Instant now = clock.instant();
        return credentials
                .expiration()
                .map(end -> now.plus(Duration.between(now, end).dividedBy(2)))
                .map(half -> half.isBefore(now.plus(BETWEEN_RENEWALS)) ? now.plus(BETWEEN_RENEWALS) : half)
                .orElse(now.plus(BETWEEN_RENEWALS));
    }

    private void renew(Found old) {
        try {
            Credentials credentials = search.find(CredentialProcess.LIMIT.multipliedBy(2));
            replace(old, new Found(credentials, renewalOf(credentials)));
        } catch (AwsAccessException e) {
            replace(old, new Found(old.credentials(), clock.instant().plus(BETWEEN_RENEWALS)));
            Diagnostic problem = e.problem();
            LOG.warn("The AWS credentials {} were not renewed: {}", old.credentials(), problem.sentence());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            renewing.set(false);
        }
    }
}
