package io.genericark.benchmark;

import io.genericark.awssim.AwsSim;
import io.genericark.awssim.AwsSimOptions;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.faults.RequestQuota;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.core.NodeId;
import io.genericark.demo.cluster.AwsPlace;
import io.genericark.demo.cluster.PeeredRegions;
import io.genericark.demo.cluster.PeeredRegions.Tables;
import io.genericark.kitclient.TrialHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Python;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * How long the kit {@code cross-region-tgw} needs to lead a VIP to another region, on aws-sim: in round trips where the other regions
 * are far away, and beside the time that EC2's quotas cost at least where there are many route tables; and in an account with
 * many unrelated ones. Prints Markdown, the machine's
 * load with it; the exit code is 1 where it takes longer than wanted. Run by {@code testbed/benchmarks/cross-region}.
 *
 * <p>One kit-host acts again and again. Its first takeovers, while the JVM has not met that code often, are told by the slowest of them
 * and not counted.
 */
public final class CrossRegionTakeovers {
    private static final String KIT = "cross-region-tgw";

    /** The name that a kit-host on trial goes by. */
    private static final NodeId HERE = new NodeId("trial");

    private static final NodeId ELSEWHERE = new NodeId("node-a");
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);
    private static final double WANTED_ROUND_TRIPS = 5;
    private static final double WANTED_RATIO = 1.3;
    private static final double WANTED_IN_LARGE_ACCOUNT = 1.5;
    private static final int BUCKET = 50;
    private static final double REFILLED_PER_SECOND = 5;
    private static final long UNTIL_FULL_MILLIS = 11_000;
    private static final int WARMING_FAR = 25;
    private static final int WARMING_MANY = 1;

    /** The table counts in each of five regions, which give 400 and 1,000 route tables in all. */
    private static final List<Tables> SIZES = List.of(new Tables(76, 4), new Tables(196, 4));

    private final Path directory;
    private final Path kits;
    private final int trials;

    private CrossRegionTakeovers(Path directory, Path kits, int trials) {
        this.directory = directory;
        this.kits = kits;
        this.trials = trials;
    }

    /**
     * Measures and prints.
     *
     * @param args the directory to work in, made when missing; the home of the kits, with {@code plugins} in it; the number of trials
     */
    public static void main(String[] args) throws IOException, TrialHost.Lost, InterruptedException {
        CrossRegionTakeovers takeovers = new CrossRegionTakeovers(
                Files.createDirectories(Path.of(args[0])), Path.of(args[1]), Integer.parseInt(args[2]));
        System.out.printf(
                "%d cores, %d trials each, median / p95%n%n",
                Runtime.getRuntime().availableProcessors(), takeovers.trials);
        System.out.println(
                "| takeover | route tables | writes | s | relative to the minimum | limit | first restore, s | load |");
        System.out.println("|---|---|---|---|---|---|---|---|");
        boolean large = takeovers.largeAccount();
        boolean far = takeovers.farAway();
        boolean many = true;
        for (Tables tables : SIZES) {
            many &= takeovers.manyTables(tables);
        }
        System.out.printf("%n%s%n", large && far && many ? "ok: not longer than wanted" : "TOO SLOW");
        System.exit(large && far && many ? 0 : 1);
    }

    private boolean largeAccount() throws IOException, TrialHost.Lost, InterruptedException {
        AwsWorld world = new AwsWorld();
        PeeredRegions regions = new PeeredRegions(world, names(3), List.of(ELSEWHERE, HERE), Tables.FEWEST);
        try (AwsSim sim = AwsSim.start(world)) {
            sim.faults().add(Fault.on(Fault.ANY, Fault.ANY).slowLists(Duration.ofMillis(3)));
            var _ = measure(sim, regions, "cold", 2 * WARMING_FAR, 0); // warms up aws-sim
            Taken empty = measure(sim, regions, "empty", WARMING_FAR, 0);
            for (int i = 0; i < 10; i++) {
                var unrelated = world.region(regions.regionOf(HERE)).vpc("172.16.0.0/16");
                IntStream.range(1, 100).forEach(_ -> unrelated.routeTable());
            }
            Taken taken = measure(sim, regions, "large", WARMING_FAR, 0);
            double ratio = taken.warm().millis(0.5) / empty.warm().millis(0.5);
            row(
                    "1,000 unrelated tables, 3 ms for each listed object",
                    regions,
                    taken,
                    String.format(Locale.ROOT, "%.2f of an empty account", ratio),
                    String.format(Locale.ROOT, "%.1f", WANTED_IN_LARGE_ACCOUNT));
            return ratio <= WANTED_IN_LARGE_ACCOUNT;
        }
    }

    private boolean farAway() throws IOException, TrialHost.Lost, InterruptedException {
        AwsWorld world = new AwsWorld();
        PeeredRegions regions = new PeeredRegions(world, names(3), List.of(ELSEWHERE, HERE), Tables.FEWEST);
        try (AwsSim sim = AwsSim.start(world)) {
            for (String region : regions.names()) {
                if (!region.equals(regions.regionOf(HERE))) {
                    sim.faults().add(Fault.on(region, Fault.ANY).latency(ROUND_TRIP));
                }
            }
            Taken taken = measure(sim, regions, "far", WARMING_FAR, 0);
            double roundTrips = taken.warm().millis(0.5) / ROUND_TRIP.toMillis();
            row(
                    "3 regions, 80 ms to the others",
                    regions,
                    taken,
                    String.format(Locale.ROOT, "%.1f round trips", roundTrips),
                    String.format(Locale.ROOT, "%.0f", WANTED_ROUND_TRIPS));
            return roundTrips <= WANTED_ROUND_TRIPS;
        }
    }

    private boolean manyTables(Tables tables) throws IOException, TrialHost.Lost, InterruptedException {
        AwsWorld world = new AwsWorld();
        PeeredRegions regions = new PeeredRegions(world, names(5), List.of(ELSEWHERE, HERE), tables);
        try (AwsSim sim = AwsSim.start(world, AwsSimOptions.DEFAULTS.withQuota(RequestQuota.Kind.AWS))) {
            Taken taken = measure(sim, regions, "many-" + regions.tables(), WARMING_MANY, UNTIL_FULL_MILLIS);
            double least = leastMillis(regions);
            double ratio = taken.warm().millis(0.5) / least;
            row(
                    "5 regions, EC2's quotas",
                    regions,
                    taken,
                    String.format(Locale.ROOT, "%.2f of the %.1f s that quotas cost", ratio, least / 1000),
                    String.format(Locale.ROOT, "%.1f", WANTED_RATIO));
            return ratio <= WANTED_RATIO;
        }
    }

    private static List<String> names(int count) {
        return List.of("ap-northeast-1", "us-west-2", "eu-central-1", "us-east-1", "ap-southeast-2")
                .subList(0, count);
    }

    private record Taken(Samples first, Samples warm) {}

    private Taken measure(AwsSim sim, PeeredRegions regions, String name, int warming, long pauseMillis)
            throws IOException, TrialHost.Lost, InterruptedException {
        Map<String, String> settings = Map.of(
                "vip",
                AwsPlace.VIP,
                "regions",
                String.join(",", regions.names()),
                "endpoint",
                sim.endpoint().toString(),
                "imds",
                sim.imds(regions.instance(HERE).id()).endpoint().toString());
        long[] first = new long[warming];
        long[] warm = new long[trials];
        try (MeasuredHost host = new MeasuredHost(kits, directory.resolve(name), Python.AUTO)) {
            host.awaitIdle(KIT);
            for (int trial = -warming; trial < trials; trial++) {
                regions.leadTo(ELSEWHERE);
                Thread.sleep(pauseMillis);
                long taken = host.run(KIT, KitAction.RESTORE, "measured", settings);
                if (!regions.astray(HERE).isEmpty()) { // as a node does after the check that confirms a restore
                    taken += host.run(KIT, KitAction.RECOVER, "measured", settings);
                }
                if (!regions.astray(HERE).isEmpty()) {
                    throw new IOException("the kit says that it has taken over, but " + regions.astray(HERE)
                            + " do not lead to its node; nothing was measured");
                }
                if (trial < 0) {
                    first[trial + warming] = taken;
                } else {
                    warm[trial] = taken;
                }
            }
        }
        return new Taken(Samples.of(first), Samples.of(warm));
    }

    /** What the fullest bucket of writes costs: one for each region and action. */
    private static double leastMillis(PeeredRegions regions) {
        regions.leadTo(ELSEWHERE);
        double least = 0;
        for (String region : regions.names()) {
            List<String> tables = regions.astray(region, HERE);
            long ofVpc =
                    tables.stream().filter(table -> table.startsWith("rtb-")).count();
            long writes = Math.max(ofVpc, tables.size() - ofVpc);
            least = Math.max(least, (writes - BUCKET) / REFILLED_PER_SECOND * 1000);
        }
        return least;
    }

    private static void row(String title, PeeredRegions regions, Taken taken, String beside, String wanted) {
        regions.leadTo(ELSEWHERE);
        System.out.printf(
                Locale.ROOT,
                "| %s | %d | %d | %.2f / %.2f | %s | %s | %.2f | %.1f |%n",
                title,
                regions.tables(),
                regions.astray(HERE).size(),
                taken.warm().millis(0.5) / 1000,
                taken.warm().millis(0.95) / 1000,
                beside,
                wanted,
                taken.first().millis(1) / 1000,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
}
