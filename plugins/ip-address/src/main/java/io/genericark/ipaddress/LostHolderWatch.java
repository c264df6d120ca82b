package io.genericark.ipaddress;

import io.genericark.api.KitException;
import io.genericark.ipaddress.LostNodes.LostNode;
import io.genericark.ipaddress.ObservedLinks.Ability;
import io.genericark.ipaddress.ObservedLinks.Link;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes in the background whether a lost node answers for an address that is in service here, so that checks need not wait for the network. It
 * ends when none does, or when the address has left this node. As a thread it also ends with the kit-host, which the guard kills when the
 * lease ends. Thread-safe.
 *
 * <p>A check starts it only to observe. A restore or recover may write, and makes it announce the address after each probe: a client that
 * asks gets two answers, and may keep the wrong one. The last announcements follow the lost node's last answer.
 */
final class LostHolderWatch {

    private static final Logger LOG = LoggerFactory.getLogger(LostHolderWatch.class);

    /** The pause between two announcements; Linux ignores faster ones. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final int SILENT_PROBES = 3;

    private final IpRoute2 linux;
    private final Ip ip;
    private final LostNodes lost;
    private final Thread thread;
    private final CountDownLatch firstProbe = new CountDownLatch(1);
    private volatile Optional<LostNode> holder;
    private volatile boolean isAnnouncing;
    private int silentProbes;

    LostHolderWatch(IpRoute2 linux, Ip ip, LostNodes lost, Optional<LostNode> known) {
        this.linux = linux;
        this.ip = ip;
        this.lost = lost;
        this.holder = known;
        this.thread = Thread.ofPlatform().name("ip-watch-" + ip).daemon().unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    boolean isRunning() {
        return thread.isAlive();
    }

    /** Returns whether the first probe has ended within this time. */
    boolean awaitFirstProbe(Duration longest) throws InterruptedException {
        return firstProbe.await(longest.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** The lost node that still answers. */
    Optional<LostNode> holder() {
        return holder.filter(_ -> isRunning());
    }

    /** Lets the watch announce the address. The caller must have passed the gate. */
    void keepAnnouncing() {
        isAnnouncing = true;
    }

    boolean isAnnouncing() {
        return isAnnouncing;
    }

    /** Stops the watch and waits for its thread, so that nothing is announced after this has returned. */
    void end() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }

    private void run() {
        boolean hasWarned = false;
        try {
            while (true) {
                try {
                    if (!probeAndAnnounce()) {
                        return;
                    }
                } catch (KitException e) { // no sign that the lost node has gone
                    if (!hasWarned && !thread.isInterrupted()) {
                        LOG.warn("{}", e.getMessage());
                    }
                    hasWarned = true;
                    if (holder.isEmpty()) {
                        return;
                    }
                } finally {
                    firstProbe.countDown();
                }
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            thread.interrupt();
        }
    }

    /** Returns whether to go on. */
    private boolean probeAndAnnounce() throws KitException {
        ObservedLinks observed = linux.observe();
        Optional<Link> link = observed.holding(ip).stream()
                .filter(it -> it.can(Ability.NEIGHBOURS))
                .findFirst();
        if (link.isEmpty()) {
            return false;
        }
        Optional<LostNode> found = probe(observed, link.get());
        silentProbes = found.isPresent() ? 0 : silentProbes + 1;
        holder = found.or(() -> holder);
        if (isAnnouncing && !thread.isInterrupted()) {
            linux.announceOnce(link.get(), ip);
        }
        return holder.isPresent() && silentProbes < SILENT_PROBES;
    }

    private Optional<LostNode> probe(ObservedLinks observed, Link link) throws KitException {
        Optional<String> hardware = linux.holder(link, ip);
        if (hardware.isEmpty()) {
            return Optional.empty();
        }
        if (holder.filter(it -> it.hardware().equalsIgnoreCase(hardware.get())).isPresent()) {
            return holder;
        }
        return lost.identify(linux, observed, link, ip, hardware.get()) instanceof LostNode node
                ? Optional.of(node)
                : Optional.empty();
    }
}
