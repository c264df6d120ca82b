package io.genericark.testbed;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code ark status -o json} has printed. Reads only fields that the last release has, too. */
record StatusDocument(JsonNode json) {

    /** Names every service while a node is away, whatever its kit does. */
    private static final String NO_STANDBY = "ARK2117";

    static StatusDocument parse(String text) {
        return new StatusDocument(JsonMapper.shared().readTree(text));
    }

    private JsonNode hierarchy(Tag tag) {
        return json.required("hierarchies")
                .valueStream()
                .filter(row -> row.required("members")
                        .valueStream()
                        .anyMatch(member -> member.asString().equals(tag.value())))
                .findFirst()
                .orElseThrow();
    }

    /** And no move is stopping it. */
    boolean isInService(Tag tag) {
        var row = hierarchy(tag);
        return row.required("inService").asBoolean()
                && row.required("phase").asString().equals("PLACED");
    }

    boolean isInServiceOn(Tag tag, NodeId node) {
        return isInService(tag) && hierarchy(tag).required("owner").asString().equals(node.value());
    }

    /** Its stop is blocked, or it has failed on all nodes. */
    boolean hasGivenUp(Tag tag) {
        var row = hierarchy(tag);
        return !row.required("blocked").isEmpty()
                || row.required("triedAgainInMillis").asLong() >= 0;
    }

    /** Grows each time the service gets a node. */
    long epoch(Tag tag) {
        return hierarchy(tag).required("epoch").asLong();
    }

    List<String> problems(Tag tag) {
        return naming(tag, "problems");
    }

    List<String> notes(Tag tag) {
        return naming(tag, "notes");
    }

    /** Also those that name a tag which continues this one after a hyphen. */
    private List<String> naming(Tag tag, String field) {
        var named = Pattern.compile("(?<![\\w-])" + Pattern.quote(tag.value()) + "\\b")
                .asPredicate();
        return json.required(field)
                .valueStream()
                .map(row -> row.required("number").asString() + " "
                        + row.required("text").asString())
                .filter(text -> named.test(text) && !text.startsWith(NO_STANDBY))
                .toList();
    }
}
