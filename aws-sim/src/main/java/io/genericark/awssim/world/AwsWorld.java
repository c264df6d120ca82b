package io.genericark.awssim.world;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.IdSource;
import io.genericark.awssim.model.KmsKey;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.route53.Dns;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * The simulated AWS: one account, roles of others, several regions and their connections. Thread-safe: one lock makes every operation
 * atomic. Build topologies with {@link #region}; the same seed gives the same ids.
 */
public final class AwsWorld {
    public static final String ACCOUNT = "123456789012";

    /** The owner of AWS-managed prefix lists, which every account sees. */
    public static final String AWS = "AWS";

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Region> regions = new TreeMap<>();
    private final InstantSource clock;
    private final IdSource ids;
    private final Accounts accounts = new Accounts();
    private final Buckets buckets;
    private final Map<String, RegionHistory> past = new HashMap<>();
    private Dns dns;
    private Backbone backbone = new Backbone(Duration.ZERO);
    private Outages outages = Outages.NONE;
    private volatile Duration stopDelay = Duration.ZERO;
    private volatile Duration volumeDelay = Duration.ZERO;

    /** An empty world on the real clock. */
    public AwsWorld() {
        this(Clock.systemUTC(), 1);
    }

    public AwsWorld(InstantSource clock, long seed) {
        this.clock = clock;
        this.ids = new IdSource(seed);
        this.dns = new Dns(ids, clock);
        this.buckets = new Buckets(clock);
    }

    public InstantSource clock() {
        return clock;
    }

    /** Sets how long transit gateway states such as {@code pending} last: zero by default; an endpoint sets it from its options. */
    public void transitDelay(Duration delay) {
        lock.lock();
        try {
            backbone = backbone.withSettling(delay);
        } finally {
            lock.unlock();
        }
    }

    /** Sets how long instances stay {@code stopping} or {@code shutting-down}: zero by default. */
    public void stopDelay(Duration delay) {
        stopDelay = delay;
    }

    public Duration stopDelay() {
        return stopDelay;
    }

    /** Sets how long volumes stay {@code attaching} and {@code detaching}: zero by default. */
    public void volumeDelay(Duration delay) {
        volumeDelay = delay;
    }

    public Duration volumeDelay() {
        return volumeDelay;
    }

    /** Applies these faults to the paths of packets. */
    public void outages(Outages changed) {
        lock.lock();
        try {
            outages = changed;
        } finally {
            lock.unlock();
        }
    }

    /** The KMS key with this ARN, if it encrypts a volume. */
    public Optional<KmsKey> kmsKey(String arn) {
        return regionNames().stream()
                .flatMap(name -> read(name, region -> region.volumes().all()).stream())
                .flatMap(volume -> volume.key().stream())
                .filter(key -> key.arn().equals(arn))
                .findFirst();
    }

    /** The roles that can be assumed, and the accounts of keys. */
    public Accounts accounts() {
        return accounts;
    }

    /** The buckets of S3. */
    public Buckets buckets() {
        return buckets;
    }

    /** The region of that name, created when new. */
    public SimRegion region(String name) {
        lock.lock();
        try {
            regions.computeIfAbsent(name, n -> new Region(n, ids, clock));
            return new SimRegion(this, name);
        } finally {
            lock.unlock();
        }
    }

    public List<String> regionNames() {
        lock.lock();
        try {
            return List.copyOf(regions.keySet());
        } finally {
            lock.unlock();
        }
    }

    /** Runs {@code operation} alone on a copy of the region and keeps the copy, unless the operation throws. */
    public <T> T change(String region, Function<Region, T> operation) {
        lock.lock();
        try {
            Backbone joining = backbone.copy();
            Region draft = existing(region).copy(joining, this::lookUp);
            T result = operation.apply(draft);
            remember(region);
            regions.put(region, draft);
            backbone = joining;
            return result;
        } finally {
            lock.unlock();
        }
    }

    /** Runs {@code query} on a consistent state of the region. What it changes is thrown away. */
    public <T> T read(String region, Function<Region, T> query) {
        lock.lock();
        try {
            existing(region);
            return query.apply(lookUp(region).orElseThrow());
        } finally {
            lock.unlock();
        }
    }

    /** Runs a query on a region's state of this long ago, as far as {@link Outages#readLag} has kept it. */
    public <T> T readPast(String region, Duration ago, Function<Region, T> query) {
        return read(
                region,
                now -> query.apply(past.getOrDefault(region, new RegionHistory())
                        .at(clock.instant().minus(ago), now)));
    }

    /** Runs {@code operation} alone on a copy of the hosted zones and keeps the copy, unless the operation throws. */
    public <T> T changeDns(Function<Dns, T> operation) {
        lock.lock();
        try {
            Dns draft = dns.copy();
            T result = operation.apply(draft);
            dns = draft;
            return result;
        } finally {
            lock.unlock();
        }
    }

    /** Runs {@code query} on a consistent state of the hosted zones. What it changes is thrown away. */
    public <T> T readDns(Function<Dns, T> query) {
        lock.lock();
        try {
            return query.apply(dns.copy());
        } finally {
            lock.unlock();
        }
    }

    /** Which instance gets a packet sent from {@code from} to the address {@code to} now, and why. */
    public PacketResult packet(SubnetId from, String to) {
        String region = regionWhere(r -> r.subnets().find(from).isPresent())
                .orElseThrow(() ->
                        AwsError.badRequest("InvalidSubnetID.NotFound", "The subnet ID '" + from + "' does not exist"));
        lock.lock();
        try {
            return new PacketWalk(new Paths(), Cidr.address(to)).from(region, from);
        } finally {
            lock.unlock();
        }
    }

    /** Who takes a new connection now. Unlike a {@link #packet}, it must pass security groups and network ACLs, and the reply must return. */
    public PacketResult connect(Client from, String to, Traffic traffic) {
        lock.lock();
        try {
            return new ConnectionWalk(new Paths(), from, Cidr.address(to), traffic).open();
        } finally {
            lock.unlock();
        }
    }

    private final class Paths implements DataPlane {
        private final Map<String, Region> looked = new HashMap<>();

        @Override
        public Region now(String region) {
            return looked.computeIfAbsent(region, name -> lookUp(name).orElseThrow());
        }

        @Override
        public Region routed(String region) {
            Region current = now(region);
            Duration lag = outages.convergence(region);
            return lag.isZero() || !past.containsKey(region)
                    ? current
                    : past.get(region).at(clock.instant().minus(lag), current);
        }

        @Override
        public Outages outages() {
            return outages;
        }
    }

    /** A copy of the region as it is. */
    private Optional<Region> lookUp(String region) {
        return Optional.ofNullable(regions.get(region)).map(it -> it.copy(backbone.copy(), this::lookUp));
    }

    /** Keeps the previous state that the region's routers and readers may still use for a while. */
    private void remember(String region) {
        Duration lag = Collections.max(List.of(outages.convergence(region), outages.readLag(region)));
        if (lag.isZero()) {
            past.remove(region);
            return;
        }
        Instant now = clock.instant();
        Region before = lookUp(region).orElseThrow();
        past.computeIfAbsent(region, name -> new RegionHistory()).remember(before, now, now.minus(lag));
    }

    public Optional<String> regionOf(InstanceId instance) {
        return regionWhere(r -> r.instances().find(instance).isPresent());
    }

    private Optional<String> regionWhere(Function<Region, Boolean> condition) {
        lock.lock();
        try {
            return regions.values().stream()
                    .filter(condition::apply)
                    .map(Region::name)
                    .findFirst();
        } finally {
            lock.unlock();
        }
    }

    private Region existing(String name) {
        Region region = regions.get(name);
        if (region == null) {
            throw new AwsError(
                    "AuthFailure", 401, "The region '" + name + "' is not enabled; this world has " + regions.keySet());
        }
        return region;
    }
}
