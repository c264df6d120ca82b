package io.genericark.crossregion;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.DeepCheck;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Parameters;
import io.genericark.api.Preflight;
import io.genericark.api.Snapshottable;
import io.genericark.api.Traceable;
import io.genericark.aws.Ec2Kit;
import io.genericark.aws.MoveTrial;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import io.genericark.aws.calls.CallBounds;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.calls.Endpoints;
import io.genericark.aws.calls.Parallel;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.calls.RequestBudget;
import io.genericark.aws.calls.WarmUpClients;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.network.KnownRoutes;
import io.genericark.aws.vip.observe.AccessObserver;
import io.genericark.aws.vip.observe.Observation;
import io.genericark.aws.vip.observe.ObservationRequest;
import io.genericark.aws.vip.observe.Purpose;
import io.genericark.aws.vip.observe.RegionAccess;
import io.genericark.aws.vip.observe.TopologyObserver;
import io.genericark.aws.vip.plan.AppliedPlan;
import io.genericark.aws.vip.plan.PlanFinding;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.snapshot.Snapshot;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.walk.Clients;
import io.genericark.aws.vip.walk.RegionLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.pf4j.Extension;

/**
 * The kit {@code cross-region-tgw}. In service means that tables of this node's VPC route a VIP to its network interface; changes
 * still missing elsewhere are pending. {@code remove} keeps the routes: the next node replaces them.
 */
@Extension
public final class CrossRegionKit extends Ec2Kit<Observation, VipChange>
        implements Traceable, Preflight, DeepCheck, Snapshottable {

    private static final ActionTimeouts TIMEOUTS = new ActionTimeouts(
            Duration.ofMinutes(2), Duration.ofSeconds(10), Duration.ofSeconds(10), Duration.ofMinutes(2));
    private static final KitDescriptor DESCRIPTOR = new KitDescriptor(
            "cross-region-tgw",
            "0.7.0",
            "Routes VIPs to this node from several regions, using the route tables of VPCs and transit gateways.",
            CrossRegionSettings.SPECS,
            TIMEOUTS);

    /**
     * EC2's quota for each writing operation in each place: burst and rate. One below EC2's burst of 50: requests do not all take
     * equally long, and EC2 would refuse one that arrives too soon after the previous one.
     */
    static final int WRITES_AT_ONCE = 49;

    static final int WRITES_PER_SECOND = 5;

    /**
     * The most concurrent calls: more than EC2 allows one place at once, and few enough for a small machine to finish
     * within a second.
     */
    private static final int WIDTH = 96;

    private final TopologyObserver observer = new TopologyObserver();
    private final KnownRoutes known = new KnownRoutes();
    private final Supplier<RequestBudget> fullBudget;
    private final Map<Quota, RequestBudget> budgets = new ConcurrentHashMap<>();

    private record Quota(RegionAccess where, String operation) {}

    /** The constructor that the runtime calls. */
    public CrossRegionKit() {
        this(new AwsNode(), Thread::sleep, () -> new RequestBudget(WRITES_AT_ONCE, WRITES_PER_SECOND));
    }

    CrossRegionKit(AwsNode node, Pause pause, Supplier<RequestBudget> fullBudget) {
        super(DESCRIPTOR, node, pause);
        this.fullBudget = fullBudget;
    }

    @Override
    public Set<Ability> abilities() {
        return Ability.of(this, Ability.EXTERNAL, Ability.ADDRESS, Ability.CONCURRENT_INSPECTIONS);
    }

    @Override
    public void remove(KitContext ctx) {
        ctx.log()
                .info(
                        "keeping the routes of {}; the next node replaces them",
                        ctx.parameters().text("vip"));
    }

    @Override
    public List<Trace> trace(KitContext ctx) throws KitException {
        Observation seen = Parallel.call(ctx.timeLeft(), "the trace", () -> read(ctx, Purpose.SNAPSHOT));
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        return walks(ctx, settings, seen, seen.topology()).traces();
    }

    @Override
    public String snapshot(KitContext ctx) throws KitException {
        Observation seen = Parallel.call(ctx.timeLeft(), "reading from AWS", () -> read(ctx, Purpose.SNAPSHOT));
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        AccessRules access = access(ctx, settings, seen, EnumSet.allOf(AccessRules.Kind.class));
        Scope scope = settings.scope().without(seen.unwritable());
        return new Snapshot(settings.vips(), scope, settings.clients(), seen.topology(), access).write();
    }

    /** Reads everything that a restore would read, and checks the paths of packets through it. */
    @Override
    public Health deepCheck(KitContext ctx) throws KitException {
        Observation seen;
        try {
            seen = Parallel.call(ctx.timeLeft(), "reading from AWS", () -> survey(ctx));
        } catch (KitException e) {
            return Health.unknown(String.valueOf(e.getMessage()));
        }
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        Reconciliation<VipChange> plan = Decision.reconcile(settings, seen);
        if (plan.service() != ServiceState.IN_SERVICE && !plan.obstacles().isEmpty()) {
            return health(ctx, plan);
        }
        return health(
                ctx,
                plan.with(faults(ctx, settings, seen, plan).stream()
                        .map(fault -> fault.what() + ": " + fault.why() + ". Next: " + fault.next())
                        .toList()));
    }

    /** What would keep clients from this node after all changes that the kit can make. */
    private List<Finding> faults(
            KitContext ctx, CrossRegionSettings settings, Observation seen, Reconciliation<VipChange> plan)
            throws KitException {
        AccessRules access = accessOfClients(ctx, settings, seen);
        return new WalkReport(
                        settings,
                        AppliedPlan.of(seen.topology(), plan.changes()),
                        access,
                        own(seen).id())
                .faults(plan.service(), ctx.tag(), List.of());
    }

    private WalkReport walks(KitContext ctx, CrossRegionSettings settings, Observation seen, Topology topology)
            throws KitException {
        AccessRules access = access(ctx, settings, seen, settings.accessRules());
        return new WalkReport(settings, topology, access, own(seen).id());
    }

    /** Reads the access rules of these kinds, and leaves half of the action's time for what follows. */
    private AccessRules access(
            KitContext ctx, CrossRegionSettings settings, Observation seen, Set<AccessRules.Kind> kinds)
            throws KitException {
        Endpoints endpoints = settings.directConnect();
        return new AccessObserver(
                        seen,
                        calls(ctx),
                        where -> node.directConnect(
                                settings.node(), endpoints, where.region(), where.role(), CallBounds.of(ctx)))
                .read(kinds, ctx.timeLeft().dividedBy(2));
    }

    @Override
    public List<Finding> preflight(KitContext ctx) throws KitException {
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        return examine(ctx, seen -> {
            Examination examination = new Examination(settings, seen);
            List<PlanFinding> missing = examination.missingRoutes();
            List<Finding> all =
                    new ArrayList<>(missing.stream().map(PlanFinding::finding).toList());
            all.addAll(examination.findings(
                    ctx.timeLeft(), trier(settings, CallBounds.of(ctx)), ctx.isPreflightRequested()));
            all.addAll(ofPaths(ctx, settings, seen, missing));
            return all;
        });
    }

    /** The faults of the paths of named clients, and the clients that would not reach this node without another node's region. */
    private List<Finding> ofPaths(
            KitContext ctx, CrossRegionSettings settings, Observation seen, List<PlanFinding> reported)
            throws KitException {
        boolean areNamed = !settings.clients().equals(Clients.UNSPECIFIED);
        if (!areNamed && !RegionLoss.isPossibleIn(seen.topology())) {
            return List.of();
        }
        Reconciliation<VipChange> plan = Decision.reconcile(settings, seen);
        if (!plan.obstacles().isEmpty() || seen.own().isEmpty()) {
            return List.of();
        }
        WalkReport walks = walks(ctx, settings, seen, AppliedPlan.of(seen.topology(), plan.changes()));
        List<Finding> all = new ArrayList<>(areNamed ? walks.faults(plan.service(), ctx.tag(), reported) : List.of());
        all.addAll(walks.regionLosses(own(seen)));
        return all;
    }

    /** Walks from every network, whether or not it is named as one of clients: as packets go now if the VIPs are here, else as after a move here. */
    @Override
    public List<Finding> deepPreflight(KitContext ctx) throws KitException {
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        return examineWithoutRemarks(ctx, seen -> {
            List<Finding> all = new ArrayList<>(new Examination(settings, seen)
                    .findings(ctx.timeLeft(), trier(settings, CallBounds.of(ctx)), false));
            Reconciliation<VipChange> plan = Decision.reconcile(settings, seen);
            if (seen.own().isPresent()) {
                Topology walked = plan.service() == ServiceState.IN_SERVICE
                        ? seen.topology()
                        : AppliedPlan.of(seen.topology(), plan.changes());
                all.addAll(walks(ctx, settings, seen, walked).allFaults(plan.service(), ctx.tag()));
            }
            return all;
        });
    }

    @Override
    protected MoveTrial moveTrial(KitContext ctx, Observation seen) throws KitException {
        var _ = neededChanges(ctx, seen);
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        Examination.Trier trier = trier(settings, CallBounds.of(ctx));
        var clients = new RegionClients(
                settings,
                seen,
                own(seen),
                ctx.isMoveUrgent() || ctx.isMoveForced() ? AccessRules.NONE : accessOfClients(ctx, settings, seen),
                Decision.reconcile(settings, seen),
                ctx.move().map(Move::peer),
                "ark vip plan " + ctx.tag() + " --to " + ctx.node());
        return new Examination(settings, seen).ofMove(clients, trier);
    }

    /** The access rules, which matter only if the parameters name clients or ports. */
    private AccessRules accessOfClients(KitContext ctx, CrossRegionSettings settings, Observation seen)
            throws KitException {
        return settings.clients().equals(Clients.UNSPECIFIED)
                ? AccessRules.NONE
                : access(ctx, settings, seen, settings.accessRules());
    }

    private Examination.Trier trier(CrossRegionSettings settings, CallBounds bounds) {
        return place -> {
            RegionAccess where = settings.rights(place);
            return new Ec2Writes(node.ec2Trial(settings.node(), where.region(), where.role(), bounds));
        };
    }

    @Override
    protected void warmUp(WarmUpClients aws) throws KitException {
        CrossRegionWarmUp.run(aws);
        node.warmUp();
    }

    @Override
    protected Observation observe(KitContext ctx) throws KitException {
        return read(ctx, Purpose.TAKEOVER);
    }

    /** A restore would succeed without the gateways of its own region, but would cut off the clients behind them. */
    @Override
    protected Observation observeForMove(KitContext ctx) throws KitException {
        Observation seen = observe(ctx);
        for (var unread : seen.failures().entrySet()) {
            if (unread.getValue().kind() == Kind.TRANSIENT
                    && seen.own().map(Eni::place).filter(unread.getKey()::is).isPresent()) {
                throw unread.getValue();
            }
        }
        return seen;
    }

    @Override
    protected Observation survey(KitContext ctx) throws KitException {
        return read(ctx, Purpose.SURVEY);
    }

    @Override
    protected Observation observeForRepair(KitContext ctx) throws KitException {
        return read(ctx, Purpose.REPAIR);
    }

    private Observation read(KitContext ctx, Purpose purpose) throws KitException {
        return checked(ctx, observer.everything(ctx.tag(), ctx, purpose, request(ctx), calls(ctx), ctx.timeLeft()));
    }

    @Override
    protected Observation observeWritten(KitContext ctx) throws KitException {
        return checked(ctx, observer.routes(ctx.tag(), request(ctx), calls(ctx), ctx.timeLeft()));
    }

    @Override
    protected Observation glance(KitContext ctx) throws KitException {
        return checked(ctx, observer.sample(ctx.tag(), request(ctx), calls(ctx), ctx.timeLeft()));
    }

    @Override
    protected Reconciliation<VipChange> plan(Parameters wanted, Observation seen) throws KitException {
        return Decision.reconcile(CrossRegionSettings.of(wanted), seen);
    }

    @Override
    protected String effectOfPending(Observation seen, List<VipChange> pending) {
        return AffectedClients.ofPending(pending, seen.topology());
    }

    @Override
    protected int width() {
        return WIDTH;
    }

    @Override
    protected void awaitTurn(KitContext ctx, VipChange change) throws KitException {
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        RegionAccess where = settings.rights(change.place());
        String unwritten = change.step().target() + " was not written";
        budgets.computeIfAbsent(new Quota(where, change.operation()), quota -> fullBudget.get())
                .take(ctx.timeLeft(), unwritten);
        node.awaitRole(settings.node(), where.region(), where.role(), unwritten);
    }

    @Override
    protected void apply(KitContext ctx, VipChange change) throws KitException {
        RegionAccess where = CrossRegionSettings.of(ctx.parameters()).rights(change.place());
        new Ec2Writes(calls(ctx).apply(where)).make(change);
    }

    private ObservationRequest request(KitContext ctx) throws KitException {
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        return settings.request(node.eni(settings.node()), ctx.node(), node.region(settings.node()));
    }

    private Function<RegionAccess, Ec2Calls> calls(KitContext ctx) throws KitException {
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        CallBounds bounds = CallBounds.of(ctx);
        return where -> node.ec2(settings.node(), where.region(), where.role(), bounds);
    }

    /**
     * Adds the lost routes to an observation. Fails if it lacks this instance's own interface: that always exists, so the
     * region or the endpoint must be wrong.
     */
    private Observation checked(KitContext ctx, Observation seen) throws KitException {
        CrossRegionSettings settings = CrossRegionSettings.of(ctx.parameters());
        if (seen.own().isEmpty() && settings.node().eni().isEmpty()) {
            throw Ec2Calls.lookedInTheWrongPlace(node.eni(settings.node()), node.region(settings.node()));
        }
        return seen.without(known.lost(ctx.tag(), settings, seen.routes(settings.vips())));
    }

    private static Eni own(Observation seen) throws KitException {
        Optional<Eni> own = seen.own();
        return own.orElseThrow(() -> new KitException(
                Kind.BROKEN,
                "cannot trace packets",
                "this node's interface does not exist in its region",
                "correct the parameters eni and region"));
    }
}
