package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.vip.observe.PlaceReader.Contents;
import io.genericark.aws.vip.observe.PlaceReader.Failed;
import io.genericark.aws.vip.observe.PlaceReader.Result;
import io.genericark.aws.vip.observe.TopologyDiscovery.Scope;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Reads all regions and accounts that packets to the VIPs pass, or some of them in turn. Thread-safe. Remembers the last results for
 * each resource: they complete a partial read, and allow a full read to take fewer round trips.
 *
 * <p>A place that does not respond is skipped and reported as unread. Only the region of this node must be readable, because
 * the path to the VIP ends there; a role that fails there affects only the tables of its account. A slow place is
 * waited for once: the same action does not wait for it again, and neither do checks. It is read in the background instead.
 */
public final class TopologyObserver {

    private static final Scope EVERYTHING = new Scope.Everything(Duration.ZERO);
    private static final Scope BACKGROUND = new Scope.Background();

    private final Map<String, Memory> memories = new ConcurrentHashMap<>();
    private final LastAttachments attachments = new LastAttachments();

    /** What is known from earlier reads. */
    private static final class Memory {
        private final ObservationRequest request;
        private final Map<RegionAccess, PlaceMemory> places = new ConcurrentHashMap<>();
        /** The takeover or repair that has read last, unless a check has followed. */
        private final AtomicReference<Optional<Action>> action = new AtomicReference<>(Optional.empty());
        /** The places of the last observation. */
        private volatile Set<RegionAccess> reached = Set.of();

        Memory(ObservationRequest request) {
            this.request = request;
        }

        PlaceMemory of(RegionAccess where) {
            return places.computeIfAbsent(where, _ -> new PlaceMemory());
        }
    }

    private record Action(Object identity, Purpose purpose) {}

    /**
     * Reads everything. Blocks, but never longer than the time left.
     *
     * @param resource the resource for which to read
     * @param action equal for all reads of one action
     * @throws KitException why this node's own region could not be read; TRANSIENT when the action was cancelled
     */
    public Observation everything(
            String resource,
            Object action,
            Purpose purpose,
            ObservationRequest request,
            Function<RegionAccess, Ec2Calls> calls,
            Duration timeLeft)
            throws KitException {
        Memory memory = memory(resource, request);
        if (purpose.isSurvey()) {
            return observe(memory, purpose, calls, timeLeft, (_, _) -> EVERYTHING);
        }
        Optional<Action> now = Optional.of(new Action(action, purpose));
        if (memory.action.getAndSet(now).equals(now)) {
            return observe(memory, purpose, calls, timeLeft, (_, place) -> place.isSlow() ? BACKGROUND : EVERYTHING);
        }
        return observe(
                memory,
                purpose,
                calls,
                timeLeft,
                (_, place) ->
                        purpose == Purpose.TAKEOVER ? new Scope.Everything(place.forgetBackground()) : EVERYTHING);
    }

    /**
     * Reads what writes may have changed since the last read, in all places that could be read then. The first time that is
     * everything.
     *
     * @param resource the resource for which to read
     * @throws KitException see {@link #everything}
     */
    public Observation routes(
            String resource, ObservationRequest request, Function<RegionAccess, Ec2Calls> calls, Duration timeLeft)
            throws KitException {
        Memory memory = memory(resource, request);
        Purpose purpose = memory.action.get().map(Action::purpose).orElse(Purpose.TAKEOVER);
        return observe(
                memory,
                purpose,
                calls,
                timeLeft,
                (_, place) -> place.isSlow()
                        ? BACKGROUND
                        : place.latest()
                                .<Scope>map(before -> before instanceof Contents contents
                                        ? new Scope.Routes(contents)
                                        : new Scope.Nothing(before))
                                .orElse(EVERYTHING));
    }

    /**
     * Reads this node's own region, what could not be read the last time, and the place that was read longest ago. The rest comes
     * from earlier reads. The first time it reads everything. After a takeover it reads only the own region, because the service waits for
     * that check.
     *
     * @param resource the resource for which to read
     * @throws KitException see {@link #everything}
     */
    public Observation sample(
            String resource, ObservationRequest request, Function<RegionAccess, Ec2Calls> calls, Duration timeLeft)
            throws KitException {
        Memory memory = memory(resource, request);
        boolean confirms = memory.action
                .getAndSet(Optional.empty())
                .filter(action -> action.purpose() == Purpose.TAKEOVER)
                .isPresent();
        Optional<RegionAccess> oldest = memory.reached.stream()
                .filter(where -> !where.region().equals(request.home()) && isSettled(memory.of(where)))
                .min(Comparator.<RegionAccess>comparingInt(
                                where -> -memory.of(where).skipped())
                        .thenComparing(RegionAccess::toString));
        return observe(memory, Purpose.CHECK, calls, timeLeft, (where, place) -> {
            if (place.isSlow()) {
                return BACKGROUND;
            }
            boolean waitsItsTurn = confirms || (isSettled(place) && !oldest.equals(Optional.of(where)));
            return place.latest()
                    .filter(_ ->
                            waitsItsTurn && !where.region().equals(request.home()) && memory.reached.contains(where))
                    .<Scope>map(Scope.Nothing::new)
                    .orElse(EVERYTHING);
        });
    }

    private static boolean isSettled(PlaceMemory place) {
        return !place.isSlow() && place.latest().filter(PlaceMemory::isComplete).isPresent();
    }

    private Memory memory(String resource, ObservationRequest request) {
        return Objects.requireNonNull(memories.compute(
                resource, (_, known) -> known != null && known.request.equals(request) ? known : new Memory(request)));
    }

    private Observation observe(
            Memory memory,
            Purpose purpose,
            Function<RegionAccess, Ec2Calls> calls,
            Duration timeLeft,
            BiFunction<RegionAccess, PlaceMemory, Scope> scopes)
            throws KitException {
        ObservationRequest request = memory.request;
        Map<RegionAccess, Result> results = new TopologyDiscovery(
                        new PlaceRead.Order(request, purpose), calls, memory::of, scopes, timeLeft)
                .read();
        if (!purpose.isSurvey()) {
            memory.reached = Set.copyOf(results.keySet());
        }
        if (results.get(request.start()) instanceof Failed failed) {
            throw failed.why();
        }
        Observation seen = new TopologyAssembler(request, results).observation();
        Optional<KitException> ofOwnVpc = failureOfOwnVpc(seen);
        if (ofOwnVpc.isPresent()) {
            throw ofOwnVpc.get();
        }
        return seen.with(attachments.named(seen.topology(), request.vips()));
    }

    /**
     * The failure to read this node's own VPC, if it may pass. It is waited for, because a node in a shared subnet can
     * write nothing without the role of the VPC's owner.
     */
    private static Optional<KitException> failureOfOwnVpc(Observation seen) {
        TopologyIndex index = new TopologyIndex(seen.topology());
        return seen.own()
                .flatMap(own -> index.vpc(own.vpc()))
                .filter(vpc -> !seen.rights().containsKey(vpc.place()))
                .flatMap(vpc -> index.unread(vpc.place()))
                .map(seen.failures()::get)
                .filter(why -> why.kind() != Kind.DENIED);
    }
}
