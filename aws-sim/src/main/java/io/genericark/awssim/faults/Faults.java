package io.genericark.awssim.faults;

import io.genericark.awssim.faults.Fault.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;

/**
 * The active faults, in the order in which they were added. Thread-safe. Every matching fault applies to a call:
 * latencies add up, and the first other effect decides; then the {@link RequestQuota}. Probabilities use a seed.
 */
public final class Faults {
    private final Map<FaultId, Fault> active = new LinkedHashMap<>();
    private final SplittableRandom random;
    private final RequestQuota quota;
    private CountDownLatch cleared = new CountDownLatch(1);
    private int lastId;

    public Faults(long seed, RequestQuota quota) {
        this.quota = quota;
        this.random = new SplittableRandom(seed);
    }

    public record FaultId(int value) {}

    /** The effect of the faults on one call: a delay, then perhaps an effect. {@code cleared} opens when the faults are cleared. */
    public record Verdict(
            Duration delay, List<FaultEffect.OnRead> onRead, Optional<FaultEffect> effect, CountDownLatch cleared) {}

    public synchronized FaultId add(Fault fault) {
        FaultId id = new FaultId(++lastId);
        active.put(id, fault);
        return id;
    }

    /** Every API call of the region is refused until cleared. */
    public FaultId regionDown(String region) {
        return add(Fault.on(region, Fault.ANY).refused());
    }

    /** Every API call of the region hangs until cleared. */
    public FaultId regionHangs(String region) {
        return add(Fault.on(region, Fault.ANY).hang());
    }

    /** No packet crosses the region's borders until cleared. */
    public FaultId isolate(String region) {
        return add(Fault.on(region, Fault.ANY).isolated());
    }

    /** The peering attachment passes no packets until cleared. */
    public FaultId cut(String attachment) {
        return add(Fault.on(Fault.ANY, Fault.ANY).cut(attachment));
    }

    /** Changes of the region's route tables affect packets only after this delay, until cleared. */
    public FaultId slowRoutes(String region, Duration delay) {
        return add(Fault.on(region, Fault.ANY).slowRoutes(delay));
    }

    /** The faults that affect the packets of a region. */
    public synchronized List<FaultEffect.OnTraffic> onTraffic(String region) {
        return active.values().stream()
                .filter(fault -> fault.scope().isOn(region))
                .map(Fault::effect)
                .filter(FaultEffect.OnTraffic.class::isInstance)
                .map(FaultEffect.OnTraffic.class::cast)
                .toList();
    }

    /** How old the oldest answer of a region may be. */
    public synchronized Duration longestLag(String region) {
        return active.values().stream()
                .filter(fault -> fault.scope().isOn(region))
                .map(fault -> fault.effect() instanceof FaultEffect.Stale(var lag) ? lag : Duration.ZERO)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    public synchronized Map<FaultId, Fault> active() {
        return new LinkedHashMap<>(active);
    }

    /** Whether the next call of this action by this caller would be denied somewhere. */
    public synchronized boolean isDenied(String action, String caller) {
        FaultEffect denied = Fault.on(Fault.ANY, action).denied().effect();
        return active.values().stream()
                .filter(fault -> fault.effect().equals(denied))
                .anyMatch(fault -> fault.scope().covers(new Scope(fault.scope().region(), action, caller)));
    }

    /** Removes one fault; calls that hang or wait are all released. */
    public synchronized void remove(FaultId id) {
        active.remove(id);
        release();
    }

    /** Removes all faults and releases the calls that hang or wait. */
    public synchronized void clear() {
        active.clear();
        release();
    }

    /** Decides for one call of EC2 and uses up limited faults. */
    public Verdict take(Scope call) {
        return take("ec2", call, List.of());
    }

    /**
     * Decides which faults apply to a call of the given service, which has its own quota; {@code named} are the values of
     * the call's parameters.
     */
    public synchronized Verdict take(String service, Scope call, Collection<String> named) {
        Duration delay = Duration.ZERO;
        List<FaultEffect.OnRead> onRead = new ArrayList<>();
        for (Map.Entry<FaultId, Fault> entry : active().entrySet()) {
            Fault fault = entry.getValue();
            boolean isNamed = fault.resource().equals(Fault.ANY) || named.contains(fault.resource());
            if (!isNamed || !strikes(entry.getKey(), fault, call)) {
                continue;
            }
            if (fault.effect() instanceof FaultEffect.Latency latency) {
                delay = delay.plus(latency.delay());
            } else if (fault.effect() instanceof FaultEffect.OnRead effect) {
                onRead.add(effect);
            } else {
                return new Verdict(delay, onRead, Optional.of(fault.effect()), cleared);
            }
        }
        Optional<FaultEffect> overdrawn = quota.take(service, call)
                ? Optional.empty()
                : Optional.of(Fault.on(call.region(), call.action()).throttle().effect());
        return new Verdict(delay, onRead, overdrawn, cleared);
    }

    private boolean strikes(FaultId id, Fault fault, Scope call) {
        if (fault.effect() instanceof FaultEffect.OnTraffic
                || !fault.scope().covers(call)
                || random.nextDouble() >= fault.probability()) {
            return false;
        }
        if (fault.times() == 1) {
            active.remove(id);
        } else if (!fault.isUnlimited()) {
            active.put(id, fault.times(fault.times() - 1));
        }
        return true;
    }

    private void release() {
        cleared.countDown();
        cleared = new CountDownLatch(1);
    }
}
