package io.genericark.awssim.ec2;

import io.genericark.awssim.http.Answer;
import io.genericark.awssim.http.ApiCall;
import io.genericark.awssim.model.AwsError;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The answers to calls with a client token: such a call is performed once, and its repetitions get the same answer. Guarded by the world's lock. */
final class ClientTokens {
    private record Key(String region, String account, String action, String token) {}

    private record Done(Map<String, String> parameters, Answer answer) {}

    private final Map<Key, Done> calls = new HashMap<>();

    /** The answer to an earlier call with the same token, or else that of {@code perform}. */
    Answer once(ApiCall call, String account, Supplier<Answer> perform) {
        Optional<String> token = call.parameters().find("ClientToken");
        if (token.isEmpty() || call.parameters().isTrue("DryRun")) {
            return perform.get();
        }
        Key key = new Key(call.scope().region(), account, call.action(), token.get());
        Done before = calls.get(key);
        if (before == null) {
            Answer answer = perform.get();
            calls.put(key, new Done(call.parameters().values(), answer));
            return answer;
        }
        if (!before.parameters().equals(call.parameters().values())) {
            throw AwsError.badRequest(
                    "IdempotentParameterMismatch",
                    "The client token you have provided is associated with a resource whose parameters differ from"
                            + " those of this request.");
        }
        return before.answer();
    }
}
