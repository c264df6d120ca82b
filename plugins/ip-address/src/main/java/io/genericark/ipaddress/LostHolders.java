package io.genericark.ipaddress;

import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.ipaddress.LostNodes.LostNode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the kit's actions do about a lost node that still has one of the addresses of this node: one {@link LostHolderWatch} for each
 * address. Thread-safe for different addresses; the actions of one resource run one after another.
 */
final class LostHolders {

    private final IpRoute2 linux;
    private final Map<Ip, LostHolderWatch> watches = new ConcurrentHashMap<>();

    /** The addresses that this kit-host has restored or checked. */
    private final Set<Ip> known = ConcurrentHashMap.newKeySet();

    /** @param linux with timeouts that do not depend on an action */
    LostHolders(IpRoute2 linux) {
        this.linux = linux;
    }

    /** Warns, and keeps announcing, if this restore or an earlier check has found a lost node with the address. */
    void afterRestore(KitContext ctx, IpSettings wanted, Optional<LostNode> found) throws KitException {
        Ip ip = wanted.virtualIp();
        known.add(ip);
        Optional<LostNode> holder = found.or(() -> running(ip).flatMap(LostHolderWatch::holder));
        if (holder.isEmpty()) {
            return;
        }
        ctx.warn(holder.get().stillAnswers(ip));
        end(ip);
        LostHolderWatch watch = start(ctx, ip, holder);
        if (wanted.announcements() > 0) {
            ctx.gate().check();
            watch.keepAnnouncing();
        }
    }

    /**
     * What the probes have found so far; starts another while a node is lost. A holder that no restore of this kit-host has met is a drift,
     * so that a recover begins the announcements. Only the first check of a new kit-host waits for its probe, because it knows nothing else.
     */
    Optional<Health> check(KitContext ctx, IpSettings wanted) {
        Ip ip = wanted.virtualIp();
        boolean isFirst = known.add(ip);
        if (running(ip).isEmpty() && !ctx.lostNodes().isEmpty()) {
            LostHolderWatch started = start(ctx, ip, Optional.empty());
            if (isFirst && !hasProbed(ctx, started)) {
                return Optional.of(Health.unknown("the probe for a lost node with " + ip + " has not ended yet"));
            }
        }
        Optional<LostHolderWatch> watch = running(ip);
        if (watch.isEmpty()) {
            return Optional.empty();
        }
        boolean needsRecover = wanted.announcements() > 0 && !watch.get().isAnnouncing();
        return watch.get()
                .holder()
                .map(holder -> holder.stillAnswers(ip))
                .map(text -> needsRecover ? Health.drifted(text) : Health.healthy(text));
    }

    private static boolean hasProbed(KitContext ctx, LostHolderWatch watch) {
        try {
            return watch.awaitFirstProbe(ctx.timeLeft().dividedBy(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The address is not announced after this has returned. */
    void end(Ip ip) throws KitException {
        LostHolderWatch watch = watches.remove(ip);
        try {
            if (watch != null) {
                watch.end();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KitException(
                    Kind.INDETERMINATE,
                    "the announcements of " + ip + " may not have ended",
                    "it was cancelled",
                    "",
                    e);
        }
    }

    private Optional<LostHolderWatch> running(Ip ip) {
        return Optional.ofNullable(watches.get(ip)).filter(LostHolderWatch::isRunning);
    }

    private LostHolderWatch start(KitContext ctx, Ip ip, Optional<LostNode> holder) {
        var watch = new LostHolderWatch(linux, ip, LostNodes.of(ctx), holder);
        watches.put(ip, watch);
        watch.start();
        return watch;
    }
}
