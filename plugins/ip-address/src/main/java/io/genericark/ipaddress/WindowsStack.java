package io.genericark.ipaddress;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.LetGoStep;
import io.genericark.ipaddress.ObservedLinks.Ability;
import io.genericark.ipaddress.ObservedLinks.Assignment;
import io.genericark.ipaddress.ObservedLinks.Link;
import io.genericark.ipaddress.ObservedLinks.State;
import io.genericark.process.NetworkAdapters;
import io.genericark.process.NetworkAdapters.Adapter;
import io.genericark.process.NetworkAdapters.Address;
import io.genericark.process.NetworkAdapters.DadState;
import io.genericark.process.NetworkAdapters.Origin;
import java.io.IOException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses of a Windows node. Windows itself detects duplicates, also for IPv4, so the kit sends no packets. */
record WindowsStack(NetworkAdapters windows) implements IpStack {

    @Override
    public ObservedLinks observe() throws KitException {
        try {
            List<Address> addresses = windows.addresses();
            return new ObservedLinks(
                    windows.adapters().stream().map(it -> link(it, addresses)).toList(), Kernel.WINDOWS);
        } catch (IOException e) {
            throw new KitException(
                    Kind.TRANSIENT, "the interfaces of this node were not read", String.valueOf(e.getMessage()), "", e);
        }
    }

    @Override
    public void add(IpChange.Add change) throws KitException {
        DadState initial = change.detection() == IpChange.Detection.NONE ? DadState.USABLE : DadState.TENTATIVE;
        try {
            for (Adapter adapter : named(change.link())) {
                windows.add(adapter.id(), change.ip().value(), change.prefix(), initial);
            }
        } catch (IOException e) {
            throw refused(change.ip() + " was not added to " + change.link(), e);
        }
    }

    @Override
    public void takeOff(IpChange.TakeOff change) throws KitException {
        try {
            for (Adapter adapter : named(change.link())) {
                windows.delete(adapter.id(), change.ip().value());
            }
        } catch (IOException e) {
            throw refused(change.ip() + " was not removed from " + change.link(), e);
        }
    }

    @Override
    public LetGoStep releaseStep(Ip ip) {
        return new LetGoStep(NetworkAdapters.releaseStep(ip.value()));
    }

    /** The adapters with this name. None if it has been renamed or unplugged since the plan; the next read shows that. */
    private List<Adapter> named(String link) throws IOException {
        return windows.adapters().stream().filter(it -> it.name().equals(link)).toList();
    }

    private static KitException refused(String what, IOException e) {
        return new KitException(
                Kind.BROKEN,
                what,
                String.valueOf(e.getMessage()),
                "check that ark runs as an administrator, and that `powershell Get-NetIPInterface` lists the interface for this IP version",
                e);
    }

    private static Link link(Adapter adapter, List<Address> addresses) {
        Set<Ability> abilities = EnumSet.noneOf(Ability.class);
        if (adapter.isEnabled()) {
            abilities.add(Ability.UP);
        }
        if (adapter.isConnected()) {
            abilities.add(Ability.CARRIER);
        }
        List<Assignment> ipv4First = addresses.stream()
                .filter(it -> it.adapter() == adapter.id())
                .map(WindowsStack::assignment)
                .sorted(Comparator.comparing(it -> it.ip().isIpv6()))
                .toList();
        return new Link(adapter.name(), Set.of(), "", abilities, ipv4First);
    }

    private static Assignment assignment(Address address) {
        return new Assignment(
                new Ip(address.ip()),
                address.prefix(),
                Stream.of(State.values()).filter(state -> has(address, state)).collect(Collectors.toSet()));
    }

    private static boolean has(Address address, State state) {
        return switch (state) {
            case SECONDARY -> address.skipAsSource();
            case DYNAMIC -> address.origin() != Origin.STATIC;
            case LOCAL -> address.ip().isLoopbackAddress() || address.ip().isLinkLocalAddress();
            case TEMPORARY -> address.origin() == Origin.TEMPORARY;
            case TENTATIVE -> address.state() == DadState.TENTATIVE;
            case DUPLICATE -> address.state() == DadState.FAILED;
        };
    }
}
