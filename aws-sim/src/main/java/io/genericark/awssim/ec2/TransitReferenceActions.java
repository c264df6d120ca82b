package io.genericark.awssim.ec2;

import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.TransitAttachment;
import io.genericark.awssim.model.TransitReference;
import io.genericark.awssim.model.TransitState;
import io.genericark.awssim.model.TransitTable;
import io.genericark.awssim.world.Transit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** References from the route tables of transit gateways to prefix lists. */
final class TransitReferenceActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "CreateTransitGatewayPrefixListReference", TransitReferenceActions::create,
            "ModifyTransitGatewayPrefixListReference", TransitReferenceActions::modify,
            "DeleteTransitGatewayPrefixListReference", TransitReferenceActions::delete,
            "GetTransitGatewayPrefixListReferences", TransitReferenceActions::list);

    private TransitReferenceActions() {}

    private static void create(Ec2Call call) {
        answer(
                call,
                call.region()
                        .transitReferences()
                        .create(
                                TransitTableActions.table(call),
                                PrefixListActions.id(call),
                                TransitRouteActions.attachment(call)));
    }

    private static void modify(Ec2Call call) {
        answer(
                call,
                call.region()
                        .transitReferences()
                        .modify(
                                TransitTableActions.table(call),
                                PrefixListActions.id(call),
                                TransitRouteActions.attachment(call)));
    }

    private static void delete(Ec2Call call) {
        answer(
                call,
                call.region().transitReferences().delete(TransitTableActions.table(call), PrefixListActions.id(call)));
    }

    private static void list(Ec2Call call) {
        Transit transit = call.region().transit();
        TransitTable table = transit.table(TransitTableActions.table(call));
        Filters<TransitReference> filters = new Filters<TransitReference>()
                .one("prefix-list-id", it -> it.list().value())
                .one("prefix-list-owner-id", it -> call.ownerOf(it.list()))
                .one("is-blackhole", it -> String.valueOf(it.attachment() == null))
                .one("state", it -> state(call, it))
                .optional(
                        "attachment.transit-gateway-attachment-id", it -> target(call, table, it, a -> a.id().value()))
                .optional("attachment.resource-type", it -> target(call, table, it, TransitAttachment::type))
                .optional(
                        "attachment.resource-id",
                        it -> target(call, table, it, a -> a.resource().value()));
        List<TransitReference> all = List.copyOf(transit.references(table).values());
        Page<TransitReference> page = Page.of(call, filters.apply(call.parameters(), all));
        call.xml().set("transitGatewayPrefixListReferenceSet", page.items(), it -> write(call, table, it));
        page.writeToken(call);
    }

    private static Optional<String> target(
            Ec2Call call, TransitTable table, TransitReference reference, Function<TransitAttachment, String> field) {
        TransitAttachmentId id = reference.attachment();
        return Optional.ofNullable(id)
                .flatMap(it -> call.region().transit().find(table.gateway(), it))
                .map(field);
    }

    private static void answer(Ec2Call call, TransitReference reference) {
        TransitTable table = call.region().transit().table(TransitTableActions.table(call));
        call.xml().element("transitGatewayPrefixListReference", () -> write(call, table, reference));
    }

    private static void write(Ec2Call call, TransitTable table, TransitReference reference) {
        call.xml()
                .text("transitGatewayRouteTableId", table.id())
                .text("prefixListId", reference.list())
                .text("prefixListOwnerId", call.ownerOf(reference.list()))
                .text("state", state(call, reference))
                .text("blackhole", reference.attachment() == null);
        TransitAttachmentId id = reference.attachment();
        if (id != null) {
            call.xml().element("transitGatewayAttachment", () -> {
                call.xml().text("transitGatewayAttachmentId", id);
                call.region()
                        .transit()
                        .find(table.gateway(), id)
                        .ifPresent(
                                it -> call.xml().text("resourceType", it.type()).text("resourceId", it.resource()));
            });
        }
    }

    /** The state of a prefix list reference. A deleted one is {@code deleting} until it is no longer listed. */
    private static String state(Ec2Call call, TransitReference reference) {
        TransitState state = call.region().transit().state(reference.course());
        return (state == TransitState.DELETED ? TransitState.DELETING : state).wireName();
    }
}
