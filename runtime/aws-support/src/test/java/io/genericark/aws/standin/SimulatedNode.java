package io.genericark.aws.standin;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.MovePreparation;
import io.genericark.api.Ownership;
import io.genericark.api.Plannable;
import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.calls.SimulatedCalls;
import io.genericark.aws.calls.SimulatedTime;
import io.genericark.awssim.AwsSim;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.faults.IllRegion;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** A node that runs the actions of any AWS kit in simulated time. Even seeds have the default timing, and odd ones the timing {@code wan}. */
final class SimulatedNode implements AutoCloseable {

    /** How an action ended. */
    record Ending(Duration took, boolean gaveWay, Optional<KitException> failure, List<String> warnings) {}

    interface Scenario {
        void run(SimulatedNode node) throws Exception;
    }

    private interface Action {
        void run(KitContext ctx) throws KitException;
    }

    final SimulatedCalls calls;

    private final SimulatedTime time;
    private final long seed;
    private final AwsClients clients;
    private final RecoveryKit kit;
    private final Map<String, String> parameters;

    SimulatedNode(
            AwsSim sim, long seed, BiFunction<AwsClients, Pause, RecoveryKit> newKit, Map<String, String> parameters) {
        this.seed = seed;
        this.parameters = parameters;
        time = new SimulatedTime(seed);
        calls = new SimulatedCalls(time, sim, seed);
        clients = calls.clients();
        kit = newKit.apply(clients, time);
    }

    void run(Scenario scenario) throws ExecutionException, InterruptedException {
        time.run(() -> {
            scenario.run(this);
            return true;
        });
    }

    /** Makes calls with other clients than the kit's, while the clock stands still. */
    <R> R outside(Callable<R> calls) throws Exception {
        return time.outside(calls);
    }

    Duration now() {
        return time.since(0);
    }

    IllRegion fallIll(String region) {
        IllRegion ill = IllRegion.of(region, seed);
        calls.add(Fault.on(Fault.ANY, Fault.ANY).latency(Duration.ofMillis(50)));
        ill.faults().forEach(calls::add);
        return ill;
    }

    /** Reads as a preflight does, which every standby has run before a failover. */
    Ending survey() throws KitException {
        return perform(context(), ((Plannable) kit)::plan);
    }

    Ending prepareMove() throws KitException {
        return perform(context(), ((MovePreparation) kit)::prepareMove);
    }

    Ending restore(Ownership.Cause cause, UnaryOperator<ContractContext> facts) throws KitException {
        return perform(facts.apply(owner(cause)), kit::restore);
    }

    /** A regular check of the owner, and the repair of what it finds. */
    Health checkAndRepair() throws KitException {
        var health = new AtomicReference<Health>();
        Duration timeout = kit.descriptor().timeouts().quickCheck();
        succeed(perform(afterFailover(), timeout, ctx -> health.set(kit.quickCheck(ctx))));
        if (health.get() instanceof Health.Drifted) {
            succeed(perform(afterFailover(), kit::recover));
        }
        return Objects.requireNonNull(health.get());
    }

    void sleep(Duration duration) throws InterruptedException {
        time.sleep(duration);
    }

    /** Makes calls with other clients than the kit's after this time, whatever the kit is doing then. */
    Future<?> later(Duration delay, Runnable calls) {
        var task = new FutureTask<>(() -> {
            time.sleep(delay);
            return time.outside(Executors.callable(calls, true));
        });
        time.newThread(task).start();
        return task;
    }

    void remove() throws KitException {
        succeed(perform(context(), kit::remove));
    }

    private static void succeed(Ending ending) throws KitException {
        Optional<KitException> failure = ending.failure();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private ContractContext afterFailover() throws KitException {
        return owner(Ownership.Cause.FAILOVER);
    }

    private ContractContext owner(Ownership.Cause cause) throws KitException {
        return context()
                .on("node-a")
                .owned(new Ownership(Optional.of("node-a"), Optional.of("node-b"), Optional.empty(), cause));
    }

    private ContractContext context() throws KitException {
        return ContractContext.open(kit, "it", parameters).callsAtMost(Duration.ofSeconds(seed % 2 == 0 ? 1 : 4));
    }

    private Ending perform(ContractContext fixed, Action action) {
        return perform(fixed, kit.descriptor().timeouts().restore(), action);
    }

    private Ending perform(ContractContext fixed, Duration timeout, Action action) {
        long begun = time.nanos();
        KitContext ctx = (KitContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {KitContext.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "timeLeft" ->
                        Duration.ofNanos(
                                Math.max(0, timeout.minus(time.since(begun)).toNanos()));
                    case "equals" ->
                        System.identityHashCode(self) == System.identityHashCode(Objects.requireNonNull(arguments)[0]);
                    default -> method.invoke(fixed, arguments);
                });
        Optional<KitException> failure = Optional.empty();
        try {
            action.run(ctx);
        } catch (KitException e) {
            failure = Optional.of(e);
        }
        return new Ending(time.since(begun), fixed.hasGivenWay(), failure, fixed.warnings());
    }

    @Override
    public void close() {
        clients.close();
    }
}
