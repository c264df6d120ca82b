package io.genericark.authoring.conformance;

import java.util.Map;
import java.util.UUID;

/**
 * A resource of the kit under test.
 *
 * @param id what the kit uses to find it; the tag when empty
 */
record TestedResource(String tag, String id, Map<String, String> parameters) {
    private static final int TAG_LENGTH = 6;

    TestedResource {
        parameters = Map.copyOf(parameters);
    }

    /** Creates a resource with a random tag, which no other resource has. */
    static TestedResource of(String id, Map<String, String> parameters) {
        return new TestedResource("kt-" + UUID.randomUUID().toString().substring(0, TAG_LENGTH), id, parameters);
    }

    TestedResource with(Map<String, String> others) {
        return new TestedResource(tag, id, others);
    }
}
