package io.genericark.nlbhealth;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.ReplicaWatcher;
import io.genericark.api.Warmable;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.Parallel;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.calls.WarmUpClients;
import io.genericark.aws.network.IpAddress;
import io.genericark.nlbhealth.NlbHealthSettings.Group;
import io.genericark.nlbhealth.NlbHealthSettings.Protocol;
import io.genericark.nlbhealth.NlbHealthSettings.Reply;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pf4j.Extension;

/**
 * The kit {@code nlb-health}. In service means that this node answers the load balancer's probes. The port is open in this
 * process only: {@code remove} closes it, and so does the operating system when the process ends, at the latest with the lease. A
 * new process does not have the port open; its first check returns FAILED, and {@code recover} opens the port. With {@code roles}, the
 * standbys of a replicated database answer too ({@link StandbyPorts}).
 */
@Extension
public final class NlbHealthKit implements RecoveryKit, Preflight, ReplicaWatcher, Warmable {

    private static final ActionTimeouts TIMEOUTS = new ActionTimeouts(
            Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofSeconds(10), Duration.ofSeconds(20));
    private static final KitDescriptor DESCRIPTOR = new KitDescriptor(
            "nlb-health",
            "0.7.0",
            "Answers a load balancer's probes on the active node.",
            NlbHealthSettings.SPECS,
            TIMEOUTS);
    private static final Duration PROBE_AT_MOST = Duration.ofSeconds(5);
    private static final Duration RESERVE = Duration.ofSeconds(1);

    private record Open(Reply reply, Optional<Tls> tls, ProbeListener listener) {}

    private final Map<String, Open> ports = new ConcurrentHashMap<>();
    private final StandbyPorts standbys;
    private final TargetWatch watch;
    private final Pause pause;

    /** The constructor that the runtime calls. */
    public NlbHealthKit() {
        this(new AwsClients(), System.getenv(), InstantSource.system(), Thread::sleep);
    }

    NlbHealthKit(AwsClients clients, Map<String, String> environment, InstantSource clock, Pause pause) {
        this.watch = new TargetWatch(clients, environment, clock);
        this.standbys = new StandbyPorts(StandbyPorts.VALIDITY, pause);
        this.pause = pause;
    }

    @Override
    public KitDescriptor descriptor() {
        return DESCRIPTOR;
    }

    /** Declares that the resource needs ark, because its port closes with the kit-host. */
    @Override
    public Set<Ability> abilities() {
        return Ability.of(this, Ability.EXTERNAL, Ability.NEEDS_ARK, Ability.ADDRESS, Ability.CONCURRENT_INSPECTIONS);
    }

    @Override
    public void warmUp() throws KitException {
        try (WarmUpClients aws = new WarmUpClients()) {
            NlbHealthWarmUp.run(aws);
        }
    }

    @Override
    public void restore(KitContext ctx) throws KitException {
        NlbHealthSettings settings = NlbHealthSettings.of(ctx.parameters());
        ProbeListener listener = answering(ctx, settings.reply());
        if (settings.waitForProbe().isPositive()) {
            awaitProbe(ctx, settings, listener);
        }
    }

    @Override
    public void recover(KitContext ctx) throws KitException {
        var _ = answering(ctx, NlbHealthSettings.of(ctx.parameters()).reply());
    }

    @Override
    public void remove(KitContext ctx) {
        close(ctx.tag());
    }

    /**
     * Answers probes as a standby, unless the resource is in service here: a call that was ordered before a restore may
     * arrive after it.
     */
    @Override
    public void watchReplica(KitContext ctx, Replica replica) throws KitException {
        Reply reply = NlbHealthSettings.of(ctx.parameters()).reply();
        if (reply.roles() && !ports.containsKey(ctx.tag())) {
            standbys.renew(ctx, reply, replica);
        } else {
            standbys.close(ctx.tag());
        }
    }

    @Override
    public Health quickCheck(KitContext ctx) throws KitException {
        NlbHealthSettings settings = NlbHealthSettings.of(ctx.parameters());
        Health health = own(ctx, settings.reply());
        if (!(health instanceof Health.Healthy)) {
            return health;
        }
        String warnings = Stream.concat(
                        unusableFiles(settings.reply()).stream(),
                        settings.group().flatMap(group -> watch.warning(ctx, group)).stream())
                .collect(Collectors.joining("; "));
        return warnings.isEmpty() ? health : Health.healthy(warnings);
    }

    /**
     * A warning if the certificate cannot be read now. Probes are still answered with the one read last, but the next
     * restore reads it again.
     */
    private static Optional<String> unusableFiles(Reply reply) {
        try {
            var _ = Tls.of(reply);
            return Optional.empty();
        } catch (KitException e) {
            return Optional.of("the next restore will fail: " + e.getMessage());
        }
    }

    @Override
    public List<Finding> preflight(KitContext ctx) throws KitException {
        NlbHealthSettings settings = NlbHealthSettings.of(ctx.parameters());
        List<Finding> findings = new ArrayList<>();
        findings.add(port(ctx.tag(), settings.reply()));
        if (settings.reply().protocol() == Protocol.HTTPS) {
            findings.add(NlbHealthPreflight.certificate(settings.reply()));
        }
        if (settings.group().isPresent()) {
            Group group = settings.group().get();
            findings.addAll(Parallel.call(
                    ctx.timeLeft(),
                    "reading target group " + group,
                    () -> NlbHealthPreflight.group(ctx, watch, group, settings.reply())));
        }
        return findings;
    }

    /** The upkeep of a replica may open the port while it is being tried, which is no obstacle. */
    private Finding port(String tag, Reply wanted) {
        Finding open = new Finding(Severity.OK, wanted.toString(), "it is open", "");
        if (isOpen(tag, wanted)) {
            return open;
        }
        Finding tried = NlbHealthPreflight.port(wanted);
        return isOpen(tag, wanted) ? open : tried;
    }

    /** Whether the port is open here, and with the current parameters: if not, recover opens it with these. */
    private boolean isOpen(String tag, Reply wanted) {
        Optional<Reply> open =
                Optional.ofNullable(ports.get(tag)).map(Open::reply).or(() -> standbys.reply(tag));
        return open.isPresent()
                && open.get().port() == wanted.port()
                && wanted.address().map(IpAddress::mayBeHere).orElse(true);
    }

    private Health own(KitContext ctx, Reply wanted) {
        Open open = ports.get(ctx.tag());
        if (open == null) {
            return Health.failed(wanted + " is not open; the kit-host was restarted, or never opened it");
        }
        Health health = SelfProbe.of(open.reply(), open.tls(), shorter(PROBE_AT_MOST, ctx.timeLeft()));
        return health instanceof Health.Healthy && !open.reply().equals(wanted)
                ? Health.drifted("probes are still answered with the old parameters; recover applies the new ones")
                : health;
    }

    /** Opens the port, or reopens it if it does not answer correctly. */
    private ProbeListener answering(KitContext ctx, Reply wanted) throws KitException {
        Open open = ports.get(ctx.tag());
        if (open == null) {
            return opened(ctx, wanted, Tls.of(wanted)).listener();
        }
        Health health = own(ctx, wanted);
        return health instanceof Health.Healthy || health instanceof Health.Unknown
                ? open.listener()
                : replaced(ctx, open, wanted).listener();
    }

    /** Reopens the port with new parameters. If that fails, probes are answered as before. */
    private Open replaced(KitContext ctx, Open before, Reply wanted) throws KitException {
        Optional<Tls> tls = Tls.of(wanted);
        ctx.gate().check();
        if (before.reply().port() != wanted.port()) {
            Open open = opened(ctx, wanted, tls);
            before.listener().close();
            return open;
        }
        close(ctx.tag());
        try {
            return opened(ctx, wanted, tls);
        } catch (KitException e) {
            reopen(ctx, before, e);
            throw e;
        }
    }

    private void reopen(KitContext ctx, Open before, KitException reason) {
        try {
            var _ = opened(ctx, before.reply(), before.tls());
        } catch (KitException e) {
            reason.addSuppressed(e);
        }
    }

    private Open opened(KitContext ctx, Reply reply, Optional<Tls> tls) throws KitException {
        standbys.close(ctx.tag());
        Open open = new Open(reply, tls, PortBinding.open(ctx, reply, tls, () -> Role.PRIMARY, pause));
        watch.forget(ctx.tag());
        ports.put(ctx.tag(), open);
        ctx.log().info("{} answers probes", reply);
        return open;
    }

    private void close(String tag) {
        standbys.close(tag);
        watch.forget(tag);
        Open open = ports.remove(tag);
        if (open != null) {
            open.listener().close();
        }
    }

    private static void awaitProbe(KitContext ctx, NlbHealthSettings settings, ProbeListener listener)
            throws KitException {
        Duration atMost = shorter(settings.waitForProbe(), ctx.timeLeft().minus(RESERVE));
        try {
            if (!listener.awaitProbe(atMost)) {
                ctx.warn("no probe reached " + settings.reply() + " within " + atMost.toSeconds()
                        + " s; check that this node is a target of the load balancer, and that security groups allow"
                        + " its probes");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KitException(
                    Kind.TRANSIENT, "waiting for the first probe was interrupted", "the action was cancelled", "", e);
        }
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
