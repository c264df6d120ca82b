package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.calls.Parallel;
import io.genericark.aws.vip.observe.PlaceReader.Contents;
import io.genericark.aws.vip.observe.PlaceReader.Failed;
import io.genericark.aws.vip.observe.PlaceReader.Result;
import io.genericark.aws.vip.topology.Attachment.Peering;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Reads all places of a request concurrently. If the regions are given, that takes one round trip, or more if something is new since
 * the last read. Otherwise the regions are discovered by following the peerings from this node's own region, with one more round
 * trip for each hop.
 *
 * <p>A place that does not respond in time is given up, does not delay the others, and is reported as
 * unread. Used once.
 */
final class TopologyDiscovery {

    private final ObservationRequest request;
    private final Function<RegionAccess, Ec2Calls> calls;
    private final Map<RegionAccess, Scope> scopes;
    private final Purpose purpose;
    private final Duration timeLeft;
    private final Duration longWait;
    private final Map<RegionAccess, Future<Result>> reads = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("place-", 0).factory());

    /** How much of one place to read. */
    sealed interface Scope {

        /** Nothing: use this earlier result. */
        record Nothing(Result before) implements Scope {}

        /** Only its routes and interfaces; the rest comes from this earlier result. */
        record Routes(Contents before) implements Scope {}

        /** Everything; objects known from an earlier read are requested immediately. */
        record Everything(Optional<Contents> before) implements Scope {}
    }

    /** Reads everything in places without a scope. */
    TopologyDiscovery(
            ObservationRequest request,
            Function<RegionAccess, Ec2Calls> calls,
            Map<RegionAccess, Scope> scopes,
            Purpose purpose,
            Duration timeLeft) {
        this.purpose = purpose;
        this.timeLeft = timeLeft;
        this.request = request;
        this.calls = calls;
        this.scopes = scopes;
        longWait = calls.apply(request.start()).bounds().attempt().dividedBy(2);
    }

    /**
     * Reads; blocks until all places have responded or were given up, or until the time is up.
     *
     * @throws KitException TRANSIENT when the action was cancelled
     */
    Map<RegionAccess, Result> read() throws KitException {
        try (threads) {
            try {
                request.regions().forEach(this::start);
                start(request.home()); // the nearest: its answers are the first in any case
                return results(System.nanoTime() + timeLeft.toNanos());
            } finally {
                threads.shutdownNow();
            }
        }
    }

    /** Starts reading each place of a region once, even if several others refer to it. */
    private void start(String region) {
        request.in(region).forEach(where -> reads.computeIfAbsent(where, it -> threads.submit(() -> read(it))));
    }

    private void follow(String region) {
        if (request.isFollowing()) {
            start(region);
        }
    }

    private Result read(RegionAccess where) {
        long begun = System.nanoTime();
        try {
            return switch (scopes.getOrDefault(where, new Scope.Everything(Optional.empty()))) {
                case Scope.Nothing(var before) -> {
                    followPeerings(before);
                    yield before;
                }
                case Scope.Routes(var before) -> {
                    followPeerings(before);
                    yield new PlaceReader(request, where, calls.apply(where), purpose, timeLeft).routes(before);
                }
                case Scope.Everything(var before) ->
                    new PlaceReader(request, where, calls.apply(where), purpose, timeLeft)
                            .everything(before, this::follow);
            };
        } catch (KitException e) {
            return new Failed(e, e.kind() == Kind.TRANSIENT && System.nanoTime() - begun > longWait.toNanos());
        }
    }

    private void followPeerings(Result result) {
        if (result instanceof Contents contents) {
            contents.attachments().forEach(attachment -> {
                if (attachment instanceof Peering peering) {
                    follow(peering.requester().place().region());
                    follow(peering.accepter().place().region());
                }
            });
        }
    }

    /** Reading one place may start others, so their number is final only when all have finished. */
    private Map<RegionAccess, Result> results(long deadline) throws KitException {
        Map<RegionAccess, Result> results = new HashMap<>();
        while (!results.keySet().containsAll(reads.keySet())) {
            for (Map.Entry<RegionAccess, Future<Result>> read :
                    Map.copyOf(reads).entrySet()) {
                if (!results.containsKey(read.getKey())) {
                    // only the own place is worth the last of the time
                    long reserve = read.getKey().equals(request.start()) ? 0 : timeLeft.toNanos() / 4;
                    results.put(read.getKey(), result(read.getKey(), read.getValue(), deadline - reserve));
                }
            }
        }
        return results;
    }

    private static Result result(RegionAccess where, Future<Result> read, long deadline) throws KitException {
        try {
            return read.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return new Failed(
                    new KitException(Kind.TRANSIENT, where + " was not read", "the action ran out of time", "", e),
                    true);
        } catch (InterruptedException e) {
            throw Parallel.cancelled("reading from AWS did not finish", e);
        } catch (ExecutionException e) {
            return new Failed(
                    new KitException(
                            Kind.BROKEN,
                            where + " was not read",
                            String.valueOf(e.getCause()),
                            "report this as a bug in the kit",
                            e),
                    false);
        }
    }
}
