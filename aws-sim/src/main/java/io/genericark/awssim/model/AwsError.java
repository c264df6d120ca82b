package io.genericark.awssim.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An answer that is an error: the code, HTTP status and message which AWS gives, and the further details of some services.
 * Thrown by every operation of the world; nothing has been changed when it is thrown.
 */
public final class AwsError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final int status;
    private final String text;
    private final transient Map<String, String> details;

    public AwsError(String code, int status, String text) {
        this(code, status, text, Map.of());
    }

    private AwsError(String code, int status, String text, Map<String, String> details) {
        super(code + ": " + text, null, false, false);
        this.code = code;
        this.status = status;
        this.text = text;
        this.details = details;
    }

    /** A copy with one more detail. */
    public AwsError with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(details);
        more.put(name, value);
        return new AwsError(code, status, text, more);
    }

    /** A client error with status 400. */
    public static AwsError badRequest(String code, String text) {
        return new AwsError(code, 400, text);
    }

    public static AwsError invalidValue(String text) {
        return badRequest("InvalidParameterValue", text);
    }

    public static AwsError missingParameter(String name) {
        return badRequest("MissingParameter", "The request must contain the parameter " + name);
    }

    public static AwsError inUse(String noun, ResourceId id) {
        return badRequest(
                "DependencyViolation", "The " + noun + " '" + id + "' has dependencies and cannot be deleted.");
    }

    public String code() {
        return code;
    }

    public int status() {
        return status;
    }

    public String text() {
        return text;
    }

    /** The error's details by name, in the order in which they were added. */
    public Map<String, String> details() {
        return Collections.unmodifiableMap(details);
    }
}
