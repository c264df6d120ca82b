package io.genericark.admin;

import io.genericark.codec.Codec;
import io.genericark.core.NodeId;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds what the reports of earlier versions lack: a new version may be installed while the node still runs the one before.
 */
final class EarlierReplies {
    private EarlierReplies() {}

    static void complete(ObjectNode reply) {
        if (reply.path("node") instanceof ObjectNode report) {
            completeReport(report);
        }
        parameters(reply).forEach(parameter -> parameter.putIfAbsent("range", reply.nullNode()));
    }

    /** The parameters of all kits, if the reply is a {@link AdminReply.KitList}. */
    static Stream<ObjectNode> parameters(JsonNode reply) {
        return reply.path("kits")
                .valueStream()
                .flatMap(kit -> kit.path("parameters").valueStream())
                .filter(ObjectNode.class::isInstance)
                .map(ObjectNode.class::cast);
    }

    /** A field that an earlier node does not report gets its value from {@link NodeReport#blank}. */
    private static void completeReport(ObjectNode report) {
        var fields = Objects.requireNonNull(NodeReport.class.getRecordComponents()).length;
        if (report.has("node") && report.has("quorum") && report.size() < fields) {
            var blank = NodeReport.blank(new NodeId(report.path("node").asString()), NodeReport.Quorum.NO)
                    .build();
            Codec.mapper().valueToTree(blank).forEachEntry(report::putIfAbsent);
            report.putIfAbsent("unprotectedSince", report.objectNode()); // a blank report leaves these out, too
            report.putIfAbsent("resetNotes", report.arrayNode());
        }
    }
}
