package io.genericark.aws.identity;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the instance metadata service, version 2 only: first a session token, then values with that token.
 * Thread-safe. The identity takes a few local requests once and is cached afterwards, since
 * nothing in an {@link InstanceIdentity} can change while the instance runs.
 *
 * <p>See AWS, "Use the Instance Metadata Service to access instance metadata".
 */
public final class InstanceMetadata {

    /** The default address of the service. */
    public static final URI DEFAULT_ENDPOINT = URI.create("http://169.254.169.254");

    private static final URI IPV6_ENDPOINT = URI.create("http://[fd00:ec2::254]");
    private static final String ENDPOINT_VARIABLE = "AWS_EC2_METADATA_SERVICE_ENDPOINT";
    private static final String MODE_VARIABLE = "AWS_EC2_METADATA_SERVICE_ENDPOINT_MODE";
    private static final Duration LONGEST_REQUEST = Duration.ofSeconds(2);
    private static final String TOKEN_SECONDS = "60";

    private final Map<URI, InstanceIdentity> known = new ConcurrentHashMap<>();

    /**
     * The endpoint to use: the parameter, else what the SDK's environment variables say (an address, or the mode {@code IPv6}), else
     * the link-local IPv4 address.
     */
    public static URI endpoint(Optional<String> parameter, Map<String, String> environment) {
        return parameter
                .or(() -> Optional.ofNullable(environment.get(ENDPOINT_VARIABLE)))
                .map(text -> URI.create(text.endsWith("/") ? text.substring(0, text.length() - 1) : text))
                .orElse("IPv6".equalsIgnoreCase(environment.get(MODE_VARIABLE)) ? IPV6_ENDPOINT : DEFAULT_ENDPOINT);
    }

    /** Whether the environment forbids asking the service unprompted, as a warm-up does. */
    public static boolean isDisabled(Map<String, String> environment) {
        return Boolean.parseBoolean(environment.get("AWS_EC2_METADATA_DISABLED"));
    }

    /** Whether a failure of this class is an answer that asks for another try, as throttling does. */
    public static boolean isBusy(KitException failure) {
        return failure.kind() == Kind.TRANSIENT && failure.getCause() == null;
    }

    /**
     * Returns the identity of this instance.
     *
     * @param endpoint the service's address, without path
     * @throws KitException TRANSIENT if the service does not reply, DENIED if it refuses
     */
    public InstanceIdentity identity(URI endpoint) throws KitException {
        InstanceIdentity before = known.get(endpoint);
        if (before != null) {
            return before;
        }
        InstanceIdentity asked = ask(endpoint);
        known.put(endpoint, asked);
        return asked;
    }

    /**
     * Returns the current value of an attribute of this instance; never cached.
     *
     * @param endpoint the service's address, without path
     * @param attribute its path below {@code meta-data}, such as {@code local-ipv4}
     * @throws KitException TRANSIENT if the service does not reply, DENIED if it refuses or has no such attribute
     */
    public String attribute(URI endpoint, String attribute) throws KitException {
        try (HttpClient http = client()) {
            return Session.open(http, endpoint).value(attribute);
        }
    }

    /**
     * Returns the network interface of this instance that has a MAC address; never cached.
     *
     * @param endpoint the service's address, without path
     * @param mac such as {@code 0e:49:61:0f:c3:11}
     * @return empty if this instance has none
     * @throws KitException TRANSIENT if the service does not reply, DENIED if it refuses
     */
    public Optional<EniId> interfaceOf(URI endpoint, String mac) throws KitException {
        try (HttpClient http = client()) {
            return Session.open(http, endpoint)
                    .find("network/interfaces/macs/" + mac + "/interface-id")
                    .map(EniId::new);
        }
    }

    /**
     * Returns the private IPv4 addresses of the network interface of this instance that has a MAC address; never cached.
     *
     * @return none if this instance has no such interface
     * @throws KitException TRANSIENT if the service does not reply, DENIED if it refuses
     */
    List<IpAddress> addressesOf(URI endpoint, String mac) throws KitException {
        try (HttpClient http = client()) {
            return Session.open(http, endpoint).find("network/interfaces/macs/" + mac + "/local-ipv4s").stream()
                    .flatMap(String::lines)
                    .map(IpAddress::parse)
                    .toList();
        }
    }

    /** An HTTP client without a proxy, because no proxy can reach the metadata service of this machine. */
    private static HttpClient client() {
        return HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(LONGEST_REQUEST)
                .build();
    }

    private static InstanceIdentity ask(URI endpoint) throws KitException {
        try (HttpClient http = client()) {
            Session session = Session.open(http, endpoint);
            String mac = session.value("mac");
            String primary = "network/interfaces/macs/" + mac + "/";
            return new InstanceIdentity(
                    session.value("instance-id"),
                    session.value("placement/region"),
                    session.value("placement/availability-zone"),
                    mac,
                    session.value(primary + "interface-id"),
                    session.value(primary + "vpc-id"));
        }
    }

    private record Session(HttpClient http, URI endpoint, String token) {

        static Session open(HttpClient http, URI endpoint) throws KitException {
            HttpRequest request = request(endpoint, "/latest/api/token")
                    .header("X-aws-ec2-metadata-token-ttl-seconds", TOKEN_SECONDS)
                    .PUT(HttpRequest.BodyPublishers.noBody())
                    .build();
            return new Session(http, endpoint, send(http, request).orElseThrow(() -> refused(request, 404)));
        }

        String value(String path) throws KitException {
            HttpRequest request = get(path);
            return send(http, request).orElseThrow(() -> refused(request, 404));
        }

        /** Reads the metadata at this path; empty if the instance has no such value. */
        Optional<String> find(String path) throws KitException {
            return send(http, get(path));
        }

        private HttpRequest get(String path) {
            return request(endpoint, "/latest/meta-data/" + path)
                    .header("X-aws-ec2-metadata-token", token)
                    .GET()
                    .build();
        }

        private static HttpRequest.Builder request(URI endpoint, String path) {
            return HttpRequest.newBuilder(URI.create(endpoint + path)).timeout(LONGEST_REQUEST);
        }

        private static Optional<String> send(HttpClient http, HttpRequest request) throws KitException {
            try {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                return switch (response.statusCode()) {
                    case 200 -> Optional.of(response.body().strip());
                    case 404 -> Optional.empty();
                    default -> throw refused(request, response.statusCode());
                };
            } catch (IOException e) {
                throw new KitException(
                        Kind.TRANSIENT,
                        "cannot read this instance's metadata",
                        "no answer from the instance metadata service at " + request.uri() + " (" + e + ")",
                        "enable the metadata service (in a container also set HttpPutResponseHopLimit to 2), or set"
                                + " its values as parameters (eni and region, or address)",
                        e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new KitException(
                        Kind.TRANSIENT, "cannot read this instance's metadata", "the action was cancelled", "", e);
            }
        }

        private static KitException refused(HttpRequest request, int status) {
            // 429 is throttling, and 401 an expired token
            boolean passes = status >= 500 || status == 429 || status == 401;
            return new KitException(
                    passes ? Kind.TRANSIENT : Kind.DENIED,
                    "cannot read this instance's metadata",
                    "the instance metadata service answered " + status + " to " + request.method() + " "
                            + request.uri(),
                    passes ? "nothing; it is asked again" : "allow IMDSv2 on this instance (HttpEndpoint enabled)");
        }
    }
}
