package io.genericark.awssim;

import io.genericark.awssim.ec2.Variant;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.faults.Faults;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.SimClock;
import io.genericark.awssim.world.UnrelatedObjects;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * AWS as large, slow and inconsistent as its documents allow, by a seed and on simulated time. The README lists the behaviours.
 * Start an endpoint with {@link #world} and {@link #options}, build the network, then call {@link #begin}. For one thread.
 */
public final class HardMode {
    private static final List<String> WRITES = List.of(
            "Create*",
            "Replace*",
            "Modify*",
            "Associate*",
            "Disassociate*",
            "Assign*",
            "Attach*",
            "Detach*",
            "Stop*",
            "Start*",
            "Change*",
            "Put*");

    private final SimClock clock = new SimClock();
    private final SplittableRandom random;
    private final AwsWorld world;
    private final AwsSimOptions options;

    public HardMode(long seed) {
        random = new SplittableRandom(seed);
        world = new AwsWorld(clock, seed);
        options = AwsSimOptions.DEFAULTS
                .withSeed(random.nextLong())
                .withDnsDelay(seconds(10, 60))
                .withVariants(Stream.of(Variant.values())
                        .filter(_ -> random.nextBoolean())
                        .toArray(Variant[]::new));
    }

    /** The seeds of a test: 0, or {@code -Dark.awsSeeds} many, from {@code -Dark.awsSeed} on. */
    public static IntStream seeds() {
        int first = Integer.getInteger("ark.awsSeed", 0);
        return IntStream.range(first, first + Integer.getInteger("ark.awsSeeds", 1));
    }

    public SimClock clock() {
        return clock;
    }

    public AwsWorld world() {
        return world;
    }

    public AwsSimOptions options() {
        return options;
    }

    /** Fills the account, and makes the answers to this access key hard. Other callers still see the truth. */
    public void begin(AwsSim sim, String caller) {
        Faults faults = sim.faults();
        Fault.Scope calls = Fault.on(Fault.ANY, Fault.ANY).by(caller);
        for (String region : world.regionNames()) {
            var table = UnrelatedObjects.addTo(world.region(region), random.nextInt(101, 150));
            faults.add(calls.denied().about(table.id().value()));
        }
        UnrelatedObjects.addZones(world, 101);
        world.changeDns(dns -> dns.changesTake(Duration.ofMillis(400)));
        world.stopDelay(seconds(60, 180));
        world.volumeDelay(seconds(1, 10));
        world.transitDelay(seconds(2, 15));
        faults.add(calls.slowLists(Duration.ofMillis(random.nextInt(1, 6))));
        faults.add(calls.shortPages().withProbability(0.3));
        faults.add(calls.stale(seconds(8, 30)).withProbability(random.nextBoolean() ? 1 : 0.5));
        for (String action : WRITES) {
            Fault.Scope writes = Fault.on(Fault.ANY, action).by(caller);
            faults.add(writes.latency(Duration.ofMillis(random.nextInt(100, 1000))));
            faults.add(writes.lostReply().withProbability(0.2)); // what a caller sees of a write that exceeds its limit
        }
        for (String region : world.regionNames()) {
            world.read(region, r -> r.instances().all())
                    .forEach(instance -> sim.imds(instance.id()).throttle(random.nextInt(1, 4)));
        }
    }

    private Duration seconds(int least, int most) {
        return Duration.ofSeconds(random.nextInt(least, most + 1));
    }
}
