package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.api.Preflight.Finding;
import io.genericark.aws.calls.MeasuredCall.Use;
import io.genericark.cloud.Partition;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.StandardRetryStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * Creates and caches the AWS clients of a kit: building one takes tens of milliseconds, and each new client would fetch
 * credentials again. Thread-safe; nothing here blocks on the network.
 *
 * <p>There are three clients for each service and place. A <em>reader</em> repeats a failed call up to
 * {@value #READ_ATTEMPTS} times. A <em>writer</em> sends once: a repeated write must pass the gate again, and only the
 * kit can check it. A <em>trier</em> sends dry runs only. {@link CallBounds} limits how long each call may take.
 */
public final class AwsClients implements AutoCloseable {

    private static final int READ_ATTEMPTS = 4;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Where to send calls.
     *
     * @param region such as {@code ap-northeast-1}
     * @param endpoint instead of the region's own; without it the SDK also looks at {@code AWS_ENDPOINT_URL}
     * @param role the role to assume; this process's own credentials if not given
     * @param home the node's own region, whose STS is asked for the role: a VPC endpoint of STS serves no other
     */
    public record Place(String region, Optional<URI> endpoint, Optional<Role> role, String home) {
        /** A place in the node's own region. */
        public Place(String region, Optional<URI> endpoint, Optional<Role> role) {
            this(region, endpoint, role, region);
        }

        /** A place to call with this process's own credentials. */
        public Place(String region, Optional<URI> endpoint) {
            this(region, endpoint, Optional.empty());
        }
    }

    private record RoleKey(String region, Role role) {}

    private record Key(Class<?> service, Place place, Use use) {}

    private final Map<Key, SdkAutoCloseable> clients = new ConcurrentHashMap<>();
    private final Map<RoleKey, RoleCredentials> roles = new ConcurrentHashMap<>();
    private final AwsCredentialsProvider credentials;
    private final SdkHttpClient http;
    private final ScheduledExecutorService timeouts;
    private final ClockWatch clock;
    private final Scheduler scheduler;
    private final UnaryOperator<StandardRetryStrategy.Builder> backoff;

    /** Clients with this node's credentials: environment, profile, instance profile. */
    public AwsClients() {
        this(new NodeCredentials());
    }

    /** Clients with these credentials. */
    public AwsClients(AwsCredentialsProvider credentials) {
        this(credentials, new ProxiedHttpClient(System.getenv(), CONNECT_TIMEOUT), InstantSource.system());
    }

    AwsClients(AwsCredentialsProvider credentials, SdkHttpClient http, InstantSource clock) {
        this(
                credentials,
                http,
                clock,
                Scheduler.SYSTEM,
                Executors.newScheduledThreadPool(
                        1, Thread.ofPlatform().daemon().name("aws-timeouts-", 0).factory()),
                UnaryOperator.identity());
    }

    /** Creates clients for simulated time: {@code timeouts} and {@code backoff} replace the waits inside the SDK. */
    AwsClients(
            AwsCredentialsProvider credentials,
            SdkHttpClient http,
            InstantSource clock,
            Scheduler scheduler,
            ScheduledExecutorService timeouts,
            UnaryOperator<StandardRetryStrategy.Builder> backoff) {
        this.credentials = credentials;
        this.http = http;
        this.clock = new ClockWatch(clock);
        this.scheduler = scheduler;
        this.timeouts = timeouts;
        this.backoff = backoff;
    }

    /** Runs and times the calls of these clients. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** The client for calls that change nothing. */
    public <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C extends SdkAutoCloseable> C reader(
            Class<C> service, Supplier<B> builder, Place place) {
        return client(new Key(service, place, Use.READ), service, builder, retriesOfReads());
    }

    private RetryStrategy retriesOfReads() {
        return backoff.apply(AwsRetryStrategy.standardRetryStrategy().toBuilder())
                .maxAttempts(READ_ATTEMPTS)
                .build();
    }

    /** The client for calls that change something. */
    public <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C extends SdkAutoCloseable> C writer(
            Class<C> service, Supplier<B> builder, Place place) {
        return client(new Key(service, place, Use.WRITE), service, builder, AwsRetryStrategy.doNotRetry());
    }

    /** The client for dry runs: EC2 checks each call but changes nothing. A call without a dry run is not sent. */
    public <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C extends SdkAutoCloseable> C trier(
            Class<C> service, Supplier<B> builder, Place place) {
        return client(new Key(service, place, Use.DRY_RUN), service, builder, AwsRetryStrategy.doNotRetry());
    }

    KmsApi kms(Place place, CallBounds bounds) {
        return new KmsApi(json(JsonApi.Service.KMS, place, bounds));
    }

    /** Direct Connect at a place. */
    public DirectConnectApi directConnect(Place place, CallBounds bounds) {
        return new DirectConnectApi(json(JsonApi.Service.DIRECT_CONNECT, place, bounds));
    }

    private JsonApi json(JsonApi.Service service, Place place, CallBounds bounds) {
        return new JsonApi(service, http, credentialsOf(place), place, retriesOfReads(), bounds);
    }

    /** The region in which the global services of a region's partition, such as Route 53, are called. */
    public static String globalRegion(String region) {
        return Partition.of(region).globalRegion();
    }

    /** The difference between this node's clock and those of AWS, for the endpoints that have replied. */
    public List<Finding> clockFindings() {
        return clock.findings();
    }

    /**
     * Assumes the role of a place, unless its credentials are still valid: so that a write to be sent at
     * once does not wait for it. Blocks for seconds at most.
     *
     * @param what what failed if it fails, such as {@code route 10.99.0.10/32 in rtb-1 was not replaced}
     * @throws KitException see {@link AwsErrors}; nothing has been sent to the place itself
     */
    public void awaitRole(Place place, String what) throws KitException {
        if (place.role().isPresent()) {
            AwsCall call = AwsCall.read("sts:AssumeRole", place.home(), what);
            var _ = call.run(credentialsOf(place)::resolveCredentials);
        }
    }

    /**
     * Prepares what every first call needs, whatever its service: credentials if there are any, TLS, and the code that opens a
     * socket, by a connection to this machine that is refused. Blocks for seconds at most. Failures are ignored: they show up again
     * when a real call is made.
     */
    public void warmUp() {
        WarmUp.of(credentials, http);
    }

    private <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C extends SdkAutoCloseable> C client(
            Key key, Class<C> service, Supplier<B> builder, RetryStrategy retries) {
        return service.cast(clients.computeIfAbsent(key, k -> build(builder.get(), k, retries)));
    }

    private <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C> C build(
            B builder, Key key, RetryStrategy retries) {
        Place place = key.place();
        ClientOverrideConfiguration.Builder overrides = overrides(retries);
        if (key.use() == Use.DRY_RUN) {
            overrides.addExecutionInterceptor(new DryRuns.Only());
        }
        place.endpoint().ifPresent(builder::endpointOverride);
        overrides.addExecutionInterceptor(new KeySource.Marker(credentialsOf(place)));
        return prepared(builder, place.region(), key.use(), overrides)
                .credentialsProvider(credentialsOf(place))
                .build();
    }

    private AwsCredentialsProvider credentialsOf(Place place) {
        return place.role()
                .<AwsCredentialsProvider>map(
                        role -> roles.computeIfAbsent(new RoleKey(place.home(), role), this::credentialsOf))
                .orElse(credentials);
    }

    private RoleCredentials credentialsOf(RoleKey key) {
        ClientOverrideConfiguration.Builder overrides = overrides(AwsRetryStrategy.standardRetryStrategy());
        return new RoleCredentials(
                key.role(),
                key.region(),
                prepared(StsClient.builder(), key.region(), Use.READ, overrides).credentialsProvider(credentials));
    }

    private <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C> B prepared(
            B builder, String region, Use use, ClientOverrideConfiguration.Builder overrides) {
        if (http instanceof ProxiedHttpClient) { // the calls of a warm-up go nowhere
            CallFile.ofThisProcess().ifPresent(file -> overrides.addExecutionInterceptor(new CallRecorder(file, use)));
        }
        return builder.region(Region.of(region))
                .overrideConfiguration(overrides.build())
                .httpClient(new GatedWrite.Client(http, timeouts));
    }

    private ClientOverrideConfiguration.Builder overrides(RetryStrategy retries) {
        return ClientOverrideConfiguration.builder()
                .retryStrategy(retries)
                .scheduledExecutorService(timeouts)
                .addExecutionInterceptor(clock);
    }

    /** Closes every client. Calls in progress fail. */
    @Override
    public void close() {
        clients.values().forEach(SdkAutoCloseable::close);
        clients.clear();
        roles.values().forEach(SdkAutoCloseable::close);
        roles.clear();
        http.close();
        timeouts.shutdownNow();
    }
}
