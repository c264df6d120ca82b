package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.Optional;

/** The reason for changing a table, in one sentence. */
record ChangeReason(TopologyIndex index, Eni owner) {
    String of(TableId table, CidrBlock vip, Optional<String> now, RouteChoice choice) {
        String wanted = wanted(table, choice.nextHops().getFirst());
        return now.map(it -> table + " routes " + vip + " to " + it + " instead of " + wanted)
                .orElse(table + " has no route for " + vip + "; create-missing is on, so it gets one to " + wanted);
    }

    private String wanted(TableId table, NextHop nextHop) {
        return switch (nextHop) {
            case NextHop.ToEni(var id) when id.equals(owner.id()) -> owner.shown();
            case NextHop.ToEni _, NextHop.ToEndpoint _ -> onTheWay(nextHop.toString());
            case NextHop.ToTgw tgw -> tgw + ", to which its VPC is attached";
            case NextHop.ToAttachment(var id) ->
                index.attachment(id)
                        .map(attachment -> wanted(table, attachment))
                        .orElse(id.value());
        };
    }

    private String wanted(TableId table, Attachment attachment) {
        Optional<TgwId> gateway = index.tgwTable(table).map(TgwTable::tgw);
        return switch (attachment) {
            case Attachment.ToVpc to when !to.vpc().equals(owner.vpc()) -> onTheWay(to.id() + " of " + to.vpc());
            case Attachment.ToVpc to -> to.id() + " of " + to.vpc() + ", where " + owner.shown() + " is";
            case Attachment.Peering peering ->
                peering.id()
                        + gateway.map(peering::beyond)
                                .map(side -> ", the peering with " + side.tgw() + " in "
                                        + side.place().region())
                                .orElse("");
            case Attachment.End end -> onTheWay(end.id().value());
        };
    }

    private String onTheWay(String firewall) {
        return firewall + ", the firewall on the path to " + owner.shown();
    }
}
