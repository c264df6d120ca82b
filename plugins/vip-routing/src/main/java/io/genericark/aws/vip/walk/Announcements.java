package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a network outside AWS can learn a route to the VIP, and what it must do that AWS cannot see. Pure. */
public final class Announcements {
    private Announcements() {}

    /**
     * Where a source's packets enter AWS. A Direct Connect gateway hands them to the transit gateway whose association has the VIP's
     * prefix, whichever attachment their addresses were learned by. Empty for a source that then adds nothing to that attachment's own.
     */
    static Optional<Source> entry(CidrBlock vip, Source source, AccessRules rules, TopologyIndex index) {
        if (!(source instanceof Source.OnPremises outside)) {
            return Optional.of(source);
        }
        Optional<Attachment.End> other = rules.directConnect().stream()
                .filter(association ->
                        association.gateway().equals(outside.attachment().resource()))
                .filter(association ->
                        !association.tgw().equals(outside.attachment().tgw()))
                .filter(association -> association.allowedPrefixes().stream().anyMatch(prefix -> prefix.contains(vip)))
                .flatMap(association -> index.attachmentsOf(association.tgw()).stream())
                .flatMap(attachment -> attachment instanceof Attachment.End end ? Stream.of(end) : Stream.empty())
                .filter(end -> end.resource().equals(outside.attachment().resource())
                        && end.state() == Attachment.State.AVAILABLE)
                .findFirst();
        return other.isEmpty()
                ? Optional.of(source)
                : outside.network()
                        .map(_ -> new Source.OnPremises(
                                other.get(),
                                index.tgw(other.get().tgw()).orElseThrow().place(),
                                outside.network()));
    }

    static Verdict of(CidrBlock vip, Source.OnPremises source, AccessRules rules, TopologyIndex index, Eni owner) {
        return switch (source.attachment().kind()) {
            case DIRECT_CONNECT -> byDirectConnect(vip, source, rules, index, owner);
            case VPN ->
                Verdict.passes(List.of("the other side routes " + vip
                        + " into the VPN, by BGP or by a static route, and its firewalls let it pass"));
            case CONNECT, NETWORK_FUNCTION, OTHER -> accepts(vip);
        };
    }

    /** Whether a source's Direct Connect association was read, and has no prefix with the VIP. */
    static boolean lacksPrefix(CidrBlock vip, Source source, AccessRules rules) {
        return associationOf(source, rules)
                .filter(association -> prefixOf(vip, association).isEmpty())
                .isPresent();
    }

    /** Whether a source lacks a prefix that several transit gateways could get. The advice then depends on the owner. */
    public static boolean lacksSharedPrefix(CidrBlock vip, Source source, AccessRules rules) {
        return lacksPrefix(vip, source, rules)
                && associationOf(source, rules).stream()
                        .anyMatch(own -> rules.directConnect().stream()
                                .anyMatch(other -> other.gateway().equals(own.gateway())
                                        && !other.tgw().equals(own.tgw())));
    }

    private static Optional<AccessRules.DirectConnectAssociation> associationOf(Source source, AccessRules rules) {
        return rules.directConnect().stream()
                .filter(association -> source instanceof Source.OnPremises outside
                        && association.tgw().equals(outside.attachment().tgw())
                        && association.gateway().equals(outside.attachment().resource()))
                .findFirst();
    }

    private static Optional<CidrBlock> prefixOf(CidrBlock vip, AccessRules.DirectConnectAssociation association) {
        return association.allowedPrefixes().stream()
                .filter(prefix -> prefix.contains(vip))
                .max(Comparator.comparingInt(CidrBlock::prefix));
    }

    private static Verdict byDirectConnect(
            CidrBlock vip, Source.OnPremises source, AccessRules rules, TopologyIndex index, Eni owner) {
        String gateway = "the Direct Connect gateway " + source.attachment().resource();
        String region = source.place().region();
        Optional<AccessRules.DirectConnectAssociation> association = associationOf(source, rules);
        if (association.isEmpty()) {
            return new Verdict(Verdict.Kind.UNKNOWN, rules.missing(AccessRules.Kind.ALLOWED_PREFIXES, gateway, region));
        }
        return prefixOf(vip, association.get())
                .map(Announcements::accepts)
                .orElse(unannounced(vip, association.get(), rules, index, owner));
    }

    private static Verdict unannounced(
            CidrBlock vip,
            AccessRules.DirectConnectAssociation association,
            AccessRules rules,
            TopologyIndex index,
            Eni owner) {
        String reason = "no allowed prefix of the Direct Connect gateway " + association.gateway() + " contains " + vip;
        if (mayBeShared(association, rules, index)) {
            return new Verdict(
                    Verdict.Kind.UNKNOWN,
                    reason + " for " + association.tgw()
                            + "; a transit gateway that was not read may have that prefix, and AWS allows it for only one,"
                            + " so check again when that transit gateway can be read");
        }
        List<AccessRules.DirectConnectAssociation> candidates =
                associationsOf(association.gateway(), rules, index, owner);
        AccessRules.DirectConnectAssociation chosen = candidates.getFirst();
        String shared = candidates.size() == 1
                ? ""
                : "; AWS allows that prefix for only one of its transit gateways (see docs/guides/on-premises-regions.md)";
        return Verdict.blocked(
                reason + ", so it is not announced" + shared,
                List.of(AwsCommands.allowPrefix(regionOf(chosen, index), chosen.id(), vip)));
    }

    /**
     * Those in the owner's region come first, so that its clients do not depend on a second region; then those in another node's. The
     * order is the same for every source, so that all get the same command.
     */
    private static List<AccessRules.DirectConnectAssociation> associationsOf(
            String gateway, AccessRules rules, TopologyIndex index, Eni owner) {
        List<String> nodeRegions = RegionLoss.nodeRegions(index.topology());
        return rules.directConnect().stream()
                .filter(it ->
                        it.gateway().equals(gateway) && index.tgw(it.tgw()).isPresent())
                .sorted(Comparator.comparing((AccessRules.DirectConnectAssociation it) ->
                                !regionOf(it, index).equals(owner.place().region()))
                        .thenComparing(it -> !nodeRegions.contains(regionOf(it, index)))
                        .thenComparing(AccessRules.DirectConnectAssociation::tgw))
                .toList();
    }

    private static String regionOf(AccessRules.DirectConnectAssociation association, TopologyIndex index) {
        return index.tgw(association.tgw()).orElseThrow().place().region();
    }

    /** Whether the Direct Connect gateway may have an association that was not read. */
    private static boolean mayBeShared(
            AccessRules.DirectConnectAssociation association, AccessRules rules, TopologyIndex index) {
        return rules.unread().stream().anyMatch(unread -> unread.kind() == AccessRules.Kind.ALLOWED_PREFIXES)
                || index.peeringsOf(association.tgw()).stream()
                        .filter(peering -> peering.state() == Attachment.State.AVAILABLE)
                        .anyMatch(peering -> index.tgw(
                                        peering.beyond(association.tgw()).tgw())
                                .isEmpty());
    }

    private static Verdict accepts(CidrBlock prefix) {
        return Verdict.passes(
                List.of("the other side accepts the BGP route to " + prefix + ", and its firewalls let it pass"));
    }
}
