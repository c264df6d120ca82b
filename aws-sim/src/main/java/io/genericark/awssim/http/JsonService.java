package io.genericark.awssim.http;

import io.genericark.awssim.model.AwsError;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A service of AWS's JSON protocol 1.1: a header names the action, and request and reply are objects. */
public abstract class JsonService implements AwsService {
    private static final JsonMapper JSON = new JsonMapper();

    /** Performs the call whole, and returns the fields of its reply; or throws and changes nothing. */
    protected abstract Map<String, ?> perform(ApiCall call, JsonNode request);

    /** The service's code for a request that is not valid. */
    protected abstract String invalid();

    @Override
    public final String actionOf(ApiRequest request) {
        return request.header("X-Amz-Target").orElseThrow(() -> unknown("")).replaceFirst(".*\\.", "");
    }

    @Override
    public final Answer perform(ApiCall call) {
        try {
            return answer(200, perform(call, JSON.readTree(call.request().body())));
        } catch (JacksonException e) {
            throw AwsError.badRequest("SerializationException", String.valueOf(e.getOriginalMessage()));
        }
    }

    @Override
    public final Answer error(AwsError error, String requestId) {
        AwsError own = inOwnWords(error);
        return answer(own.status(), Map.of("__type", own.code(), "message", own.text()));
    }

    @Override
    public final AwsError inOwnWords(AwsError error) {
        return switch (error.code()) {
            case "RequestLimitExceeded" -> AwsError.badRequest("ThrottlingException", "Rate exceeded");
            case "UnauthorizedOperation" ->
                AwsError.badRequest("AccessDeniedException", "User is not authorized to perform this operation");
            case String code
            when code.startsWith("Invalid") || code.equals("MissingParameter") ->
                AwsError.badRequest(invalid(), error.text());
            default -> error;
        };
    }

    protected static AwsError unknown(String action) {
        return AwsError.badRequest("UnknownOperationException", "aws-sim knows no action '" + action + "'");
    }

    /** A field that the request must have. */
    protected static String text(JsonNode request, String name) {
        return find(request, name).orElseThrow(() -> AwsError.missingParameter(name));
    }

    protected static Optional<String> find(JsonNode request, String name) {
        return request.hasNonNull(name) ? Optional.of(request.path(name).asString()) : Optional.empty();
    }

    private static Answer answer(int status, Map<String, ?> fields) {
        return new Answer(
                status, Map.of("Content-Type", "application/x-amz-json-1.1"), JSON.writeValueAsString(fields));
    }
}
