package io.genericark.ipaddress;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.LetGoStep;
import io.genericark.ipaddress.Commands.Call;
import io.genericark.ipaddress.Commands.Ended;
import io.genericark.ipaddress.ObservedLinks.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/**
 * Accesses the network through the programs {@code ip} of iproute2, {@code arping} of iputils and {@code sysctl},
 * and through {@link NeighbourDiscovery}, for one action.
 * Methods block, limited by its time. A write is made at most once, and fails INDETERMINATE if its outcome is unknown. Thread-safe.
 *
 * @param timeLeft the time left for the action
 * @param longestWrite the timeout of one write
 */
record IpRoute2(Commands commands, Announcers announcers, Supplier<Duration> timeLeft, Duration longestWrite)
        implements IpStack {

    private static final Pattern REPLY = Pattern.compile("reply from \\S+ \\[([0-9A-Fa-f:]+)]");

    static IpRoute2 of(KitContext ctx, Commands commands, Announcers announcers) {
        return new IpRoute2(commands, announcers, ctx::timeLeft, ctx.longestCall());
    }

    @Override
    public ObservedLinks observe() throws KitException {
        String what = "the interfaces of this node were not read";
        Ended ended = commands.run(observe(what), "ip", "-j", "addr", "show");
        if (ended.exit() != 0) {
            throw new KitException(
                    Kind.BROKEN,
                    what,
                    ended.outputLine(),
                    "check that `ip -j addr` works here (iproute2 4.16 or newer)");
        }
        try {
            return LinksJson.read(ended.out());
        } catch (JacksonException | IllegalArgumentException e) {
            throw new KitException(
                    Kind.BROKEN,
                    what,
                    "unexpected output of `ip -j addr`: " + e.getMessage(),
                    "install iproute2 4.16 or newer",
                    e);
        }
    }

    /** Fails TRANSIENT if the address exists already. */
    @Override
    public void add(IpChange.Add change) throws KitException {
        String place = change.ip() + "/" + change.prefix();
        String what = place + " was not added to " + change.link();
        List<String> argv = new ArrayList<>(List.of("addr", "add", place, "dev", change.link()));
        if (!change.ip().isIpv6()) {
            argv.addAll(List.of("broadcast", "+"));
            change.label().ifPresent(label -> argv.addAll(List.of("label", label)));
        } else if (change.detection() == IpChange.Detection.NONE) {
            argv.add("nodad");
        }
        Ended ended = commands.run(write(what), "ip", argv.toArray(String[]::new));
        if (ended.exit() != 0) {
            throw ended.outputLine().matches(".*(File exists|already assigned).*")
                    ? new KitException(Kind.TRANSIENT, what, "it was added in the meantime", "")
                    : refused(what, change.link(), ended);
        }
    }

    @Override
    public void takeOff(IpChange.TakeOff change) throws KitException {
        String place = change.ip() + "/" + change.prefix();
        String what = place + " was not removed from " + change.link();
        Ended ended = commands.run(write(what), "ip", "addr", "del", place, "dev", change.link());
        boolean gone =
                ended.outputLine().matches(".*(Cannot assign requested address|ddress not found|Cannot find device).*");
        if (ended.exit() != 0 && !gone) {
            throw refused(what, change.link(), ended);
        }
    }

    /** The hardware address of another host with this address. Sends one probe on the interface's network and waits up to a second. */
    Optional<String> holder(Link link, Ip ip) throws KitException {
        String what = "cannot check on the network of " + link.name() + " whether another host has " + ip;
        try {
            return ip.isIpv6() ? NeighbourDiscovery.holder(link, ip) : holderByArp(what, link.name(), ip);
        } catch (IOException e) {
            throw socketFailed(what, e);
        }
    }

    private Optional<String> holderByArp(String what, String link, Ip ip) throws KitException {
        Ended ended = commands.run(observe(what), "arping", "-D", "-c", "1", "-w", "1", "-I", link, ip.toString());
        if (ended.exit() == 0) {
            return Optional.empty();
        }
        Matcher reply = REPLY.matcher(ended.out());
        if (!reply.find()) {
            throw refused(what, link, ended);
        }
        return Optional.of(String.valueOf(reply.group(1)));
    }

    /** Makes the kernel notify neighbours of each IPv6 address that is added to this interface from now on. */
    void announceNewAddresses(String link) throws KitException {
        set("neighbours are not notified of new IPv6 addresses on " + link, link, "ipv6", "ndisc_notify");
    }

    /** Makes the kernel keep the other IPv4 addresses of a subnet on this interface when the first one is removed. */
    void keepOthersOfSubnet(String link) throws KitException {
        set(
                "when this address is removed, the kernel may also remove others of its subnet from " + link,
                link,
                "ipv4",
                "promote_secondaries");
    }

    private void set(String what, String link, String family, String parameter) throws KitException {
        Ended ended =
                commands.run(write(what), "sysctl", "-qw", "net/" + family + "/conf/" + link + "/" + parameter + "=1");
        if (ended.exit() != 0) {
            throw refused(what, link, ended);
        }
    }

    /** Announces an IPv4 address to neighbours: immediately, and then once a second in the background. */
    void announce(String link, Ip ip, int times) throws KitException {
        announcers.keep(
                ip,
                commands.startAlone(
                        "neighbours were not notified of " + ip,
                        "arping",
                        "-q",
                        "-A",
                        "-c",
                        Integer.toString(times),
                        "-I",
                        link,
                        ip.toString()));
    }

    /** Announces an address to neighbours once, and returns when that is done. */
    void announceOnce(Link link, Ip ip) throws KitException {
        String what = "neighbours were not notified of " + ip;
        if (ip.isIpv6()) {
            try {
                NeighbourDiscovery.announce(link, ip);
            } catch (IOException e) {
                throw socketFailed(what, e);
            }
            return;
        }
        Ended ended = commands.run(write(what), "arping", "-q", "-A", "-c", "1", "-I", link.name(), ip.toString());
        if (ended.exit() != 0) {
            throw refused(what, link.name(), ended);
        }
    }

    private static KitException socketFailed(String what, IOException e) {
        return new KitException(
                Kind.BROKEN,
                what,
                String.valueOf(e.getMessage()),
                "check that ark runs as root, or with the capability CAP_NET_RAW",
                e);
    }

    /** Uses flush, which succeeds if the address does not exist; del does not. */
    @Override
    public LetGoStep releaseStep(Ip ip) throws KitException {
        return new LetGoStep(commands.argv(
                "address " + ip + " is not added",
                "ip",
                List.of(ip.isIpv6() ? "-6" : "-4", "addr", "flush", "to", ip + "/" + ip.hostPrefix())));
    }

    private Call observe(String what) {
        return new Call(what, timeLeft.get(), Kind.TRANSIENT);
    }

    private Call write(String what) {
        Duration left = timeLeft.get();
        return new Call(what, left.compareTo(longestWrite) < 0 ? left : longestWrite, Kind.INDETERMINATE);
    }

    private static KitException refused(String what, String link, Ended ended) {
        String said = ended.outputLine();
        if (said.matches(".*([Nn]ot permitted|[Pp]ermission denied).*")) {
            return new KitException(
                    Kind.DENIED,
                    what,
                    "the kernel refused it: " + said,
                    "run ark as root, or with the capabilities CAP_NET_ADMIN and CAP_NET_RAW");
        }
        if (said.contains("IPv6 is disabled")) {
            return new KitException(
                    Kind.DENIED,
                    what,
                    "IPv6 is switched off on " + link,
                    "switch it on with `sysctl -w net/ipv6/conf/" + link + "/disable_ipv6=0`");
        }
        return new KitException(Kind.BROKEN, what, said, "");
    }
}
