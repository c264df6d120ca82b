package io.genericark.aws.calls;

import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.protocols.jsoncore.JsonNode;

/** The policy of a KMS key. Pure. */
record KeyPolicy(JsonNode document) {

    static KeyPolicy parse(String json) {
        return new KeyPolicy(JsonNode.parser().parse(json));
    }

    /**
     * Whether a statement may allow something to a role or user without its own policies. Actions and conditions are not evaluated. A
     * statement that names the account only defers to IAM.
     *
     * @param arn of the role or user; its path may be missing
     */
    boolean mayAllow(String arn) {
        String name = arn.substring(arn.lastIndexOf('/') + 1);
        return values(document, "Statement")
                .filter(statement -> texts(statement, "Effect").anyMatch("Allow"::equals))
                .anyMatch(statement -> statement.field("NotPrincipal").isPresent()
                        || principals(statement)
                                .anyMatch(it -> it.equals("*")
                                        || List.of(it.split("/", -1)).contains(name)));
    }

    private static Stream<String> principals(JsonNode statement) {
        return Stream.concat(
                texts(statement, "Principal"), values(statement, "Principal").flatMap(it -> texts(it, "AWS")));
    }

    private static Stream<String> texts(JsonNode object, String field) {
        return values(object, field).filter(JsonNode::isString).map(JsonNode::asString);
    }

    /** A field of a policy has one value, or a list of them. */
    private static Stream<JsonNode> values(JsonNode object, String field) {
        return object.field(field).stream().flatMap(it -> it.isArray() ? it.asArray().stream() : Stream.of(it));
    }
}
