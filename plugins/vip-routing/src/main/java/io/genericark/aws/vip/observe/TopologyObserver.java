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
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Reads all regions and accounts that packets to the VIPs pass, or some of them in turn. Thread-safe. Remembers the last results for
 * each resource: they complete a partial read, and allow a full read to take fewer round trips.
 *
 * <p>A place that does not respond is skipped and reported as unread. Only the region of this node must be readable, because
 * the path to the VIP ends there; a role that fails there affects only the tables of its account. A silent place is
 * waited for once: the same action does not ask it again, and neither does the check that confirms a restore.
 */
public final class TopologyObserver {

    private final Map<String, Memory> memories = new ConcurrentHashMap<>();
    private final LastAttachments attachments = new LastAttachments();

    /**
     * What is known from earlier reads.
     *
     * @param ages how many reads ago each place was read
     * @param action the action that last read everything; empty once a sample was read
     */
    private record Memory(
            ObservationRequest request,
            Map<RegionAccess, Result> results,
            Map<RegionAccess, Integer> ages,
            Optional<Object> action) {

        /** Scopes that skip the silent places. This node's own region is always needed. */
        Map<RegionAccess, Scope> withoutSilent() {
            Map<RegionAccess, Scope> scopes = new HashMap<>();
            results.forEach((where, result) -> {
                if (result instanceof Failed failed
                        && failed.silent()
                        && !where.region().equals(request.home())) {
                    scopes.put(where, new Scope.Nothing(result));
                }
            });
            return scopes;
        }
    }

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
        Map<RegionAccess, Scope> scopes = everything(memory);
        if (memory.action().equals(Optional.of(action))) {
            scopes.putAll(memory.withoutSilent());
        }
        return observe(resource, Optional.of(action), purpose, request, calls, timeLeft, scopes);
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
        Map<RegionAccess, Scope> scopes = new HashMap<>();
        memory(resource, request)
                .results()
                .forEach((where, result) -> scopes.put(
                        where,
                        switch (result) {
                            case Contents before -> new Scope.Routes(before);
                            case Failed _ -> new Scope.Nothing(result);
                        }));
        return observe(
                resource, memory(resource, request).action(), Purpose.TAKEOVER, request, calls, timeLeft, scopes);
    }

    /**
     * Reads this node's own region, what could not be read the last time, and the place that was read longest ago. The rest comes
     * from earlier reads. The first time it reads everything.
     *
     * @param resource the resource for which to read
     * @throws KitException see {@link #everything}
     */
    public Observation sample(
            String resource, ObservationRequest request, Function<RegionAccess, Ec2Calls> calls, Duration timeLeft)
            throws KitException {
        Memory memory = memory(resource, request);
        Map<RegionAccess, Scope> scopes = everything(memory);
        Map<RegionAccess, Scope> others = new HashMap<>();
        memory.results().forEach((where, result) -> {
            if (result instanceof Contents && !where.region().equals(request.home())) {
                others.put(where, new Scope.Nothing(result));
            }
        });
        Optional<RegionAccess> oldest = others.keySet().stream()
                .min(Comparator.<RegionAccess>comparingInt(
                                where -> -memory.ages().getOrDefault(where, 0))
                        .thenComparing(RegionAccess::toString));
        oldest.ifPresent(others::remove);
        scopes.putAll(others);
        if (memory.action().isPresent()) {
            scopes.putAll(memory.withoutSilent());
        }
        return observe(resource, Optional.empty(), Purpose.CHECK, request, calls, timeLeft, scopes);
    }

    private Memory memory(String resource, ObservationRequest request) {
        Memory memory = memories.get(resource);
        return memory != null && memory.request().equals(request)
                ? memory
                : new Memory(request, Map.of(), Map.of(), Optional.empty());
    }

    private static Map<RegionAccess, Scope> everything(Memory memory) {
        Map<RegionAccess, Scope> scopes = new HashMap<>();
        memory.results().forEach((where, result) -> {
            if (result instanceof Contents before) {
                scopes.put(where, new Scope.Everything(Optional.of(before)));
            }
        });
        return scopes;
    }

    private Observation observe(
            String resource,
            Optional<Object> action,
            Purpose purpose,
            ObservationRequest request,
            Function<RegionAccess, Ec2Calls> calls,
            Duration timeLeft,
            Map<RegionAccess, Scope> scopes)
            throws KitException {
        Map<RegionAccess, Result> results = new TopologyDiscovery(request, calls, scopes, purpose, timeLeft).read();
        memories.compute(resource, (_, before) -> {
            Map<RegionAccess, Integer> ages = new HashMap<>();
            results.keySet()
                    .forEach(where -> ages.put(
                            where,
                            before != null && scopes.get(where) instanceof Scope.Nothing
                                    ? before.ages().getOrDefault(where, 0) + 1
                                    : 0));
            return new Memory(request, results, ages, action);
        });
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

    /** A node in a shared subnet can write nothing without the role of the VPC's owner, so a failure of that role that may pass is waited for. */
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
