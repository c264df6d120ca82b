package io.genericark.awssim.kms;

import io.genericark.awssim.http.ApiCall;
import io.genericark.awssim.http.JsonService;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.KmsKey;
import io.genericark.awssim.world.AwsWorld;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** KMS with DescribeKey and GetKeyPolicy, for the ARN of a volume's key. */
public final class KmsService extends JsonService {

    private final AwsWorld world;

    public KmsService(AwsWorld world) {
        this.world = world;
    }

    @Override
    protected String invalid() {
        return "ValidationException";
    }

    @Override
    protected Map<String, ?> perform(ApiCall call, JsonNode request) {
        if (!List.of("DescribeKey", "GetKeyPolicy").contains(call.action())) {
            throw unknown(call.action());
        }
        String arn = text(request, "KeyId");
        KmsKey key = world.kmsKey(arn)
                .orElseThrow(() -> AwsError.badRequest("NotFoundException", "Key '" + arn + "' does not exist"));
        if (call.action().equals("GetKeyPolicy")) {
            return Map.of("PolicyName", "default", "Policy", policy(key));
        }
        return Map.of(
                "KeyMetadata",
                Map.of(
                        "Arn", arn,
                        "KeyManager", key.access() == KmsKey.Access.AWS_MANAGED ? "AWS" : "CUSTOMER",
                        "KeyState", key.access() == KmsKey.Access.DISABLED ? "Disabled" : "Enabled"));
    }

    /** Each policy defers to IAM. A key treats all callers alike, so one that gives the right itself gives it to everybody. */
    private static String policy(KmsKey key) {
        String toIam = allowing("arn:aws:iam::" + AwsWorld.ACCOUNT + ":root", "kms:*");
        String own = key.access() == KmsKey.Access.BY_KEY_POLICY ? ", " + allowing("*", "kms:CreateGrant") : "";
        return "{\"Version\": \"2012-10-17\", \"Statement\": [" + toIam + own + "]}";
    }

    private static String allowing(String principal, String action) {
        return """
                {"Effect": "Allow", "Principal": {"AWS": "%s"}, "Action": "%s", "Resource": "*"}""".formatted(principal, action);
    }
}
