package io.genericark.ipaddress;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.ipaddress.Decision.Presence;
import io.genericark.ipaddress.IpChange.Add;
import io.genericark.ipaddress.IpChange.TakeOff;
import io.genericark.ipaddress.IpSettings.Check;
import io.genericark.ipaddress.LostNodes.LostNode;
import io.genericark.ipaddress.LostNodes.OtherHost;
import io.genericark.ipaddress.ObservedLinks.Ability;
import io.genericark.ipaddress.ObservedLinks.Link;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One restore or recover of a virtual address: reads the state, writes what differs and reads again until the address is in use, then
 * notifies the neighbours. Used once, by one thread.
 *
 * <p>Before it adds an IPv4 address, it checks on the network whether another host has it. For IPv6, and on Windows, the kernel does this itself, and
 * the restore waits for the result. An address that another host has is removed again. On Linux it is added all the same if that host is
 * {@linkplain LostNodes a lost node}; Windows does not use an address that another host defends.
 */
final class RestoreRun {

    private static final int ATTEMPTS = 3;
    private static final Duration REST = Duration.ofMillis(50);

    private final KitContext ctx;

    private final Ip ip;
    private final IpStack api;
    private ObservedLinks observed = new ObservedLinks(List.of());
    private IpSettings wanted;
    private boolean added;
    private Optional<LostNode> takenFrom = Optional.empty();

    RestoreRun(KitContext ctx, IpSettings wanted, IpStack api) {
        this.ctx = ctx;
        this.wanted = wanted;
        this.ip = wanted.virtualIp();
        this.api = api;
    }

    /** Returns the lost node that also has the address. */
    Optional<LostNode> run() throws KitException {
        Decision now = observeAndPlan();
        ctx.letGo(api.releaseStep(ip));
        for (int attempt = 1;
                now.presence() != Presence.IN_SERVICE || !now.changes().isEmpty();
                now = observeAndPlan()) {
            if (now.presence() == Presence.SETTLING) {
                rest(now.reason());
            } else if (now.presence() == Presence.DUPLICATE && added) {
                withdraw(now);
            } else {
                write(now, attempt++);
            }
        }
        if (api instanceof IpRoute2 linux) {
            announce(linux);
        }
        return takenFrom;
    }

    private Decision observeAndPlan() throws KitException {
        try {
            observed = api.observe();
        } catch (KitException e) {
            throw added ? unseen(e) : e;
        }
        Decision decision = IpPlan.of(wanted, observed);
        if (decision.obstacle().isPresent()) {
            throw decision.obstacle().get();
        }
        return decision;
    }

    private static KitException unseen(KitException check) {
        return new KitException(
                Kind.INDETERMINATE,
                "the address was added, but this could not be verified",
                check.what() + ": " + check.why(),
                check.next(),
                check);
    }

    /** Makes all changes. If one may have had no effect, the state is read again and the change retried. */
    private void write(Decision now, int attempt) throws KitException {
        if (attempt > ATTEMPTS) {
            throw new KitException(
                    Kind.BROKEN,
                    Placement.what(wanted),
                    "after " + ATTEMPTS + " attempts, " + now.reason(),
                    "find out what else changes the addresses of this node");
        }
        try {
            for (IpChange change : now.changes()) {
                write(change);
            }
        } catch (KitException e) {
            boolean mayPass = e.kind() == Kind.TRANSIENT || e.kind() == Kind.INDETERMINATE;
            if (!mayPass || attempt == ATTEMPTS || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            ctx.log().info("reading again: {}", e.getMessage());
            rest(now.reason());
        }
    }

    private void write(IpChange change) throws KitException {
        switch (change) {
            case Add it -> add(it);
            case TakeOff it -> takeOff(it);
        }
        ctx.log()
                .info(
                        "{}: {} ({})",
                        change.step().target(),
                        change.step().change(),
                        change.step().why());
    }

    private void add(Add change) throws KitException {
        if (api instanceof IpRoute2 linux) {
            prepare(linux, change);
        }
        ctx.gate().check();
        added = true;
        api.add(change);
    }

    private void prepare(IpRoute2 linux, Add change) throws KitException {
        if (ip.isIpv6()) {
            enableAnnouncements(linux, change.link());
        } else if (wanted.duplicateCheck() == Check.ON
                && observed.holding(ip).isEmpty()
                && hasNeighbours(change.link())) {
            takenFrom = lostHolder(linux, change.link());
        }
        if (isFirstOfSubnet(change)) {
            ctx.gate().check();
            warnOf(() -> linux.keepOthersOfSubnet(change.link()));
        }
    }

    /** The lost node that answers for the address; empty if no host does. Fails for any other host. */
    private Optional<LostNode> lostHolder(IpRoute2 linux, String name) throws KitException {
        Link link = observed.link(name).orElseThrow();
        Optional<String> hardware = linux.holder(link, ip);
        if (hardware.isEmpty()) {
            return Optional.empty();
        }
        return switch (LostNodes.of(ctx).identify(linux, observed, link, ip, hardware.get())) {
            case LostNode node -> Optional.of(node);
            case OtherHost host -> throw held(name, "the host with the hardware address " + hardware.get(), host);
        };
    }

    /**
     * Whether the address is the first of its subnet. The kernel removes those that are added later together with it,
     * unless told otherwise.
     */
    private boolean isFirstOfSubnet(Add change) {
        return !ip.isIpv6()
                && change.prefix() < ip.hostPrefix()
                && observed.link(change.link()).stream()
                        .flatMap(link -> link.assignments().stream())
                        .noneMatch(it -> it.prefix() == change.prefix() && ip.isIn(it.ip(), it.prefix()));
    }

    private boolean hasNeighbours(String link) {
        return observed.link(link).filter(it -> it.can(Ability.NEIGHBOURS)).isPresent();
    }

    private void takeOff(TakeOff change) throws KitException {
        ctx.gate().check();
        api.takeOff(change);
    }

    /**
     * Removes a duplicate address, which the kernel does not use, so that it is not used by mistake later. Returns only if
     * it is to be taken from a lost node.
     */
    private void withdraw(Decision now) throws KitException {
        for (IpChange change : now.changes()) {
            if (change instanceof TakeOff it) {
                takeOff(it);
            }
        }
        String link = now.changes().getFirst().link();
        LostNodes lost = LostNodes.of(ctx);
        if (api instanceof IpRoute2 linux && !lost.isEmpty() && takenFrom.isEmpty()) {
            takenFrom = lostHolder(linux, link);
            if (takenFrom.isPresent()) {
                wanted = wanted.withoutDuplicateCheck();
                return;
            }
        }
        throw held(link, "another host", lost.unidentified());
    }

    private KitException held(String link, String holder, OtherHost host) {
        String ifLost = host.suspects().isEmpty()
                ? ""
                : "if that is the lost node " + String.join(" or ", host.suspects()) + ", power it off; otherwise ";
        return new KitException(
                Kind.DENIED,
                Placement.what(wanted),
                holder + " on the network of " + link + " has it already",
                ifLost + "remove it there, or choose another address");
    }

    /** For IPv6, tells the kernel in advance to notify the neighbours as soon as it uses the address. */
    private void enableAnnouncements(IpRoute2 linux, String link) throws KitException {
        if (wanted.announcements() > 0 && wanted.duplicateCheck() == Check.ON) {
            ctx.gate().check();
            warnOf(() -> linux.announceNewAddresses(link));
        }
    }

    /**
     * IPv4, also for an address that existed already: the process that added it may have died before the announcement. IPv6 only if it
     * was taken from a lost node, because the kernel announces none that it has not checked.
     */
    private void announce(IpRoute2 linux) throws KitException {
        Link link = observed.holding(ip).getFirst();
        if (wanted.announcements() == 0 || !link.can(Ability.NEIGHBOURS)) {
            return;
        }
        if (!ip.isIpv6()) {
            ctx.gate().check();
            warnOf(() -> linux.announce(link.name(), ip, wanted.announcements()));
        } else if (takenFrom.isPresent()) {
            ctx.gate().check();
            warnOf(() -> linux.announceOnce(link, ip));
        }
    }

    /** A call whose failure does not keep the address out of service. */
    private interface Call {
        void make() throws KitException;
    }

    private void warnOf(Call call) {
        try {
            call.make();
        } catch (KitException e) {
            ctx.warn(String.valueOf(e.getMessage()));
        }
    }

    private void rest(String why) throws KitException {
        rest(ctx, wanted, why);
    }

    static boolean mayRest(KitContext ctx) {
        return ctx.timeLeft().compareTo(REST) > 0;
    }

    /** Waits a little before the state is read again. */
    static void rest(KitContext ctx, IpSettings wanted, String why) throws KitException {
        if (!mayRest(ctx)) {
            throw new KitException(
                    Kind.INDETERMINATE, Placement.what(wanted), "the action ran out of time: " + why, "");
        }
        try {
            Thread.sleep(REST);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KitException(Kind.INDETERMINATE, Placement.what(wanted), "it was cancelled", "", e);
        }
    }
}
