package io.genericark.awssim;

import com.sun.net.httpserver.HttpServer;
import io.genericark.awssim.directconnect.DirectConnectService;
import io.genericark.awssim.ec2.Ec2Service;
import io.genericark.awssim.elbv2.Elbv2Service;
import io.genericark.awssim.faults.CallLog;
import io.genericark.awssim.faults.FaultEffect;
import io.genericark.awssim.faults.Faults;
import io.genericark.awssim.faults.RequestQuota;
import io.genericark.awssim.http.AwsService;
import io.genericark.awssim.http.ControlApi;
import io.genericark.awssim.http.FrontDoor;
import io.genericark.awssim.iam.IamService;
import io.genericark.awssim.imds.Imds;
import io.genericark.awssim.kms.KmsService;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.route53.ResolverService;
import io.genericark.awssim.route53.Route53Service;
import io.genericark.awssim.s3.S3Service;
import io.genericark.awssim.sts.StsService;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.Outages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A running AWS endpoint over an {@link AwsWorld}: point an SDK or the {@code aws} CLI at {@link #endpoint}. Any non-empty
 * credentials are accepted; region and caller are read from the request's signature. Thread-safe.
 *
 * <p>Each call has its own virtual thread. {@link #close} stops the endpoint, its probes of targets and every IMDS, and releases calls
 * that a fault has blocked.
 */
public final class AwsSim implements AutoCloseable {
    private final AwsWorld world;
    private final InetAddress address;
    private final Faults faults;
    private final CallLog log = new CallLog();
    private final Map<InstanceId, Imds> imds = new LinkedHashMap<>();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;
    private final Elbv2Service balancing;

    private AwsSim(AwsWorld world, AwsSimOptions options) throws IOException {
        this.world = world;
        this.address = options.address();
        this.faults =
                new Faults(options.seed(), new RequestQuota(options.quota(), world.clock(), world.accounts()::of));
        world.outages(new FaultyPaths(faults));
        world.transitDelay(options.transitDelay());
        this.server = HttpServer.create(new InetSocketAddress(address, options.port()), 0);
        Ec2Service ec2 = new Ec2Service(world, options.variants());
        this.balancing = switch (options.probes()) {
            case TO_OWN_ADDRESS -> Elbv2Service.probing(world, Optional.of(address));
            case TO_TARGETS -> Elbv2Service.probing(world, Optional.empty());
            case NONE -> new Elbv2Service(world);
        };
        Map<String, AwsService> services = Map.of(
                "s3",
                new S3Service(world),
                "ec2",
                ec2,
                "sts",
                new StsService(world),
                "iam",
                new IamService(world, faults),
                "kms",
                new KmsService(world),
                "route53",
                new Route53Service(world, options.dnsDelay()),
                "route53resolver",
                new ResolverService(world),
                "directconnect",
                new DirectConnectService(world),
                "elasticloadbalancing",
                balancing);
        server.createContext("/", new FrontDoor(services, ec2, faults, log, world.clock()));
        server.createContext("/_sim/", new ControlApi(world, faults, log, id -> imds(id).endpoint()));
        server.setExecutor(executor);
        server.start();
    }

    /** Starts on an ephemeral port of the loopback address. */
    public static AwsSim start(AwsWorld world) {
        return start(world, AwsSimOptions.DEFAULTS);
    }

    public static AwsSim start(AwsWorld world, AwsSimOptions options) {
        // Without it, Nagle's algorithm and delayed acknowledgements add 40 ms to calls on a kept connection.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        try {
            return new AwsSim(world, options);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "aws-sim cannot listen on " + options.address() + ":" + options.port()
                            + "; choose a free port, or 0 for any",
                    e);
        }
    }

    public URI endpoint() {
        return URI.create("http://" + server.getAddress().getHostString() + ":"
                + server.getAddress().getPort());
    }

    public AwsWorld world() {
        return world;
    }

    public Faults faults() {
        return faults;
    }

    public CallLog log() {
        return log;
    }

    /** The metadata service of this instance, started on first use. */
    public synchronized Imds imds(InstanceId instance) {
        String region = world.regionOf(instance)
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidInstanceID.NotFound", "The instance ID '" + instance + "' does not exist"));
        return imds.computeIfAbsent(
                instance, id -> Imds.start(world.region(region).instance(id), address, executor));
    }

    /** Starts to probe the targets of load balancers. Otherwise the first call that registers a target does so. Idempotent. */
    public void probeTargets() {
        balancing.probe();
    }

    @Override
    public synchronized void close() {
        imds.values().forEach(Imds::close);
        balancing.close();
        server.stop(0);
        faults.clear();
        executor.shutdownNow();
    }

    /** Looks up the active packet faults for the world. Thread-safe. */
    record FaultyPaths(Faults faults) implements Outages {
        @Override
        public boolean isIsolated(String region) {
            return faults.onTraffic(region).contains(new FaultEffect.Isolated());
        }

        @Override
        public boolean isCut(String region, TransitAttachmentId peering) {
            return faults.onTraffic(region).contains(new FaultEffect.Cut(peering.value()));
        }

        @Override
        public Duration readLag(String region) {
            return faults.longestLag(region);
        }

        /** The longest of several. */
        @Override
        public Duration convergence(String region) {
            return faults.onTraffic(region).stream()
                    .filter(FaultEffect.SlowRoutes.class::isInstance)
                    .map(effect -> ((FaultEffect.SlowRoutes) effect).delay())
                    .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) < 0 ? other : one);
        }
    }
}
