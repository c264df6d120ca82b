package io.genericark.codec;

import io.genericark.core.resource.Policy;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the properties that snapshots of {@code ark.state/3} and the commands of that time lack, with their default or the value that
 * means what was true then. Only the properties named here may be missing; the {@link Codec} refuses everything else.
 */
final class OlderFormats {
    private OlderFormats() {}

    static void completeSnapshot(JsonNode snapshot) {
        var state = snapshot.path("state");
        state.path("nodes").forEach(node -> {
            whereMissing(node, "problems", object -> object.putArray("problems"));
            whereMissing(node, "leftovers", object -> object.putObject("leftovers"));
            whereMissing(node, "cause", object -> object.put("cause", ""));
            whereMissing(node, "sinceMillis", object -> object.put("sinceMillis", 0));
        });
        state.path("resources").forEach(resource -> completePolicy(resource.path("policy")));
        state.path("placements").forEach(OlderFormats::completePlacement);
        state.path("events").forEach(event -> whereMissing(event, "by", object -> object.put("by", "")));
    }

    private static void completePlacement(JsonNode placement) {
        whereMissing(placement, "release", object -> {
            var release = object.putObject("release");
            release.putObject("awaited");
            release.putObject("blocked");
            release.putArray("confirmed");
            release.put("asked", 0);
        });
        whereMissing(placement, "declined", object -> object.putObject("declined"));
        whereMissing(placement, "restoredWith", object -> object.putObject("restoredWith"));
    }

    static void completeSubmission(JsonNode submission) {
        var command = submission.path("command");
        switch (command.path("type").asString("")) {
            case "Form" -> whereMissing(command, "epoch", object -> object.put("epoch", 0));
            case "Join" -> whereMissing(command, "left", object -> object.putObject("left"));
            case "CreateResource" -> completePolicy(command.path("resource").path("policy"));
            case "SetPolicy" -> completePolicy(command.path("policy"));
            default -> {
                // complete already
            }
        }
    }

    private static void completePolicy(JsonNode policy) {
        whereMissing(policy, "releaseMillis", object -> object.put("releaseMillis", 0));
        whereMissing(policy, "unansweredToAct", object -> object.put("unansweredToAct", Policy.UNANSWERED_TO_ACT));
        whereMissing(policy, "deepCheckMillis", object -> object.put("deepCheckMillis", 0));
    }

    private static void whereMissing(JsonNode node, String property, Consumer<ObjectNode> add) {
        if (node instanceof ObjectNode object && !object.has(property)) {
            add.accept(object);
        }
    }
}
