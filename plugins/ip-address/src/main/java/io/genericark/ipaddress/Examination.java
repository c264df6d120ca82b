package io.genericark.ipaddress;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.ipaddress.Commands.Call;
import io.genericark.ipaddress.Commands.Ended;
import io.genericark.ipaddress.IpSettings.Check;
import io.genericark.ipaddress.IpSettings.Mode;
import io.genericark.ipaddress.ObservedLinks.Ability;
import io.genericark.ipaddress.ObservedLinks.Assignment;
import io.genericark.ipaddress.ObservedLinks.Link;
import io.genericark.ipaddress.ObservedLinks.State;
import io.genericark.ipaddress.Placement.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks what a restore needs: programs, permissions, the interface, and a free address. For one thread. */
final class Examination {

    /** An address that no interface ever has, so that removing it only tests the permission. */
    private static final String NOBODYS = "0.0.0.0/32";

    private final Commands commands;
    private final IpStack api;
    private final IpSettings wanted;
    private final Duration timeLeft;
    private final List<Finding> findings = new ArrayList<>();

    Examination(Commands commands, IpStack api, IpSettings wanted, Duration timeLeft) {
        this.commands = commands;
        this.api = api;
        this.wanted = wanted;
        this.timeLeft = timeLeft;
    }

    List<Finding> findings() {
        if (api instanceof IpRoute2) {
            programsAndRights();
        }
        place();
        return List.copyOf(findings);
    }

    private void programsAndRights() {
        program("ip");
        if (wanted.mode() == Mode.REAL) {
            return;
        }
        boolean isIpv6 = wanted.virtualIp().isIpv6();
        if (isIpv6 ? wanted.announcements() > 0 && wanted.duplicateCheck() == Check.ON : usesArping()) {
            program(isIpv6 ? "sysctl" : "arping");
        }
        rights();
    }

    private boolean usesArping() {
        return wanted.announcements() > 0 || wanted.duplicateCheck() == Check.ON;
    }

    /** Checks that a program can be run. For arping it must be the one from iputils: another of that name has different options. */
    private void program(String name) {
        try {
            Ended version = commands.run(call("the program " + name), name, name.equals("sysctl") ? "--version" : "-V");
            boolean right = version.outputLine().contains(name.equals("arping") ? "iputils" : "");
            findings.add(
                    right
                            ? new Finding(Severity.OK, "the program " + name, version.outputLine(), "")
                            : new Finding(
                                    Severity.ERROR,
                                    "the program " + name,
                                    "it is not the one from iputils: " + version.outputLine(),
                                    "install the package " + Commands.packageOf(name)));
        } catch (KitException e) {
            found(e);
        }
    }

    private void rights() {
        String what = "permission to change addresses";
        try {
            Ended ended = commands.run(call(what), "ip", "addr", "del", NOBODYS, "dev", "lo");
            findings.add(
                    ended.outputLine().contains("not permitted")
                            ? new Finding(
                                    Severity.ERROR,
                                    what,
                                    "the kernel refused it: " + ended.outputLine(),
                                    "run ark as root, or with the capabilities CAP_NET_ADMIN and CAP_NET_RAW")
                            : new Finding(Severity.OK, what, "the kernel would allow it", ""));
        } catch (KitException e) {
            found(e);
        }
    }

    private void place() {
        try {
            ObservedLinks observed = api.observe();
            Decision now = IpPlan.of(wanted, observed);
            if (now.obstacle().isPresent()) {
                found(now.obstacle().get());
            } else if (Placement.of(wanted, observed) instanceof Place place) {
                findings.add(new Finding(
                        Severity.OK,
                        "interface " + place.link().name(),
                        "it exists and is up; the address is " + place.ip() + "/" + place.prefix(),
                        ""));
                onTheNet(place);
            }
        } catch (KitException e) {
            found(e);
        }
    }

    private void onTheNet(Place place) throws KitException {
        Link link = place.link();
        List<Assignment> here = link.assignments(place.ip());
        if (!here.isEmpty()) {
            onThisNode(place, here);
        } else if (api instanceof IpRoute2 linux
                && wanted.duplicateCheck() == Check.ON
                && !place.ip().isIpv6()
                && link.can(Ability.NEIGHBOURS)) {
            Optional<String> holder = linux.holder(link, place.ip());
            findings.add(
                    holder.isEmpty()
                            ? free(place)
                            : new Finding(
                                    Severity.HELD,
                                    onTheNet(place.ip()),
                                    "the host with the hardware address " + holder.get() + " has it",
                                    "nothing, if the resource is in service there; otherwise remove it there"));
        }
    }

    private static Finding free(Place place) {
        return new Finding(
                Severity.OK,
                onTheNet(place.ip()),
                "no host on the network of " + place.link().name() + " answers for it",
                "");
    }

    private static String onTheNet(Ip ip) {
        return "address " + ip + " on the network";
    }

    private void onThisNode(Place place, List<Assignment> here) {
        boolean first = here.stream()
                .anyMatch(it ->
                        !it.is(State.SECONDARY) && it.prefix() < place.ip().hostPrefix());
        findings.add(
                wanted.mode() == Mode.VIRTUAL && first && !place.ip().isIpv6()
                        ? new Finding(
                                Severity.WARNING,
                                "address " + place.ip(),
                                "it is the first of its subnet on "
                                        + place.link().name()
                                        + ", as this node's own address would be: a remove deletes it",
                                "set mode=real if it is this node's own address; otherwise nothing")
                        : new Finding(
                                Severity.OK,
                                "address " + place.ip(),
                                "it is on " + place.link().name(),
                                ""));
    }

    private void found(KitException e) {
        boolean known = e.kind() == Kind.DENIED || e.kind() == Kind.BROKEN;
        findings.add(new Finding(known ? Severity.ERROR : Severity.UNKNOWN, e.what(), e.why(), e.next()));
    }

    private Call call(String what) {
        return new Call(what, timeLeft, Kind.TRANSIENT);
    }
}
