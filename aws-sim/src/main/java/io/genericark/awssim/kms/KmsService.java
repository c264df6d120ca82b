package io.genericark.awssim.kms;

import io.genericark.awssim.http.ApiCall;
import io.genericark.awssim.http.JsonService;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.KmsKey;
import io.genericark.awssim.world.AwsWorld;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** KMS with DescribeKey, for the ARN of a volume's key. */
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
        if (!call.action().equals("DescribeKey")) {
            throw unknown(call.action());
        }
        String arn = text(request, "KeyId");
        KmsKey key = world.kmsKey(arn)
                .orElseThrow(() -> AwsError.badRequest("NotFoundException", "Key '" + arn + "' does not exist"));
        return Map.of(
                "KeyMetadata",
                Map.of(
                        "Arn", arn,
                        "KeyManager", key.access() == KmsKey.Access.AWS_MANAGED ? "AWS" : "CUSTOMER",
                        "KeyState", key.access() == KmsKey.Access.DISABLED ? "Disabled" : "Enabled"));
    }
}
