package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Firewalls;
import io.genericark.aws.vip.topology.Origin;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the places where clients may be, but whose own tables are not known. No walk from there can be called good. Pure. */
record UnreadSources(TopologyIndex index, CidrBlock vip) {
    List<Source> places() {
        return index.topology().unread().stream()
                .<Source>map(Source.Unread::new)
                .toList();
    }

    List<Source> attachments() {
        List<Source> all = new ArrayList<>();
        for (Tgw tgw : index.topology().tgws()) {
            Stream.concat(
                            index.attachmentsOf(tgw.id()).stream().filter(it -> !(it instanceof Attachment.Peering)),
                            index.peeringsOf(tgw.id()).stream())
                    .filter(attachment -> attachment.state() == Attachment.State.AVAILABLE)
                    .forEach(attachment -> behind(attachment, tgw).ifPresent(all::add));
            index.tablesOf(tgw.id()).stream()
                    .flatMap(table -> table.associations().stream())
                    .filter(id -> index.attachment(id).isEmpty())
                    .map(id -> source(id, tgw, "unknown network", "its attachment was not found"))
                    .forEach(all::add);
        }
        return all;
    }

    private Optional<Source> behind(Attachment attachment, Tgw tgw) {
        return switch (attachment) {
            case Attachment.ToVpc to
            when index.vpc(to.vpc()).isEmpty() ->
                Optional.of(source(
                        to.id(),
                        tgw,
                        to.vpc().value(),
                        "its route tables were not read: "
                                + to.account()
                                        .map(account ->
                                                why(new Place(tgw.place().region(), account)))
                                        .orElse("it belongs to another account")));
            case Attachment.Peering peering
            when index.tgw(peering.beyond(tgw.id()).tgw()).isEmpty() ->
                Optional.of(source(
                        peering.id(),
                        tgw,
                        peering.beyond(tgw.id()).tgw().value(),
                        "its route tables were not read: "
                                + why(peering.beyond(tgw.id()).place())));
            case Attachment.End end
            when end.kind() == Attachment.Kind.OTHER ->
                Optional.of(source(end.id(), tgw, end.resource(), "attachments of its kind are not followed"));
            case Attachment.ToVpc _, Attachment.Peering _, Attachment.End _ -> Optional.empty();
        };
    }

    private String why(Place place) {
        if (index.unread(place).isPresent()) {
            return place + " could not be read";
        }
        return index.topology().read().stream().anyMatch(read -> read.region().equals(place.region()))
                ? "the parameter roles has no role of account " + place.account()
                : "the parameter regions does not list " + place.region();
    }

    /**
     * The clients behind an attachment that cannot be followed. A default route does not tell where they are, and a route
     * to a firewall names the addresses of others.
     */
    private Source source(AttachmentId attachment, Tgw tgw, String resource, String why) {
        boolean isFirewall = index.attachment(attachment)
                .filter(new Firewalls(index)::areBehind)
                .isPresent();
        List<CidrBlock> blocks = index.tablesOf(tgw.id()).stream()
                .flatMap(table -> table.routes().stream())
                .filter(route -> route.attachments().contains(attachment)
                        && (!isFirewall || route.origin() == Origin.PROPAGATED))
                .flatMap(route -> route.destination().blocks().stream())
                .filter(block -> block.isIpv6() == vip.isIpv6() && block.prefix() > 0 && !block.equals(vip))
                .distinct()
                .toList();
        return new Source.Attached(attachment, tgw.id(), tgw.place(), resource, blocks, why);
    }
}
