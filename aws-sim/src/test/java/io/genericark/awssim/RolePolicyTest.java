package io.genericark.awssim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PutRolePolicy of IAM. */
class RolePolicyTest {
    @ParameterizedTest
    @CsvSource({
        "ark-node,  {\"Statement\": []}, ''",
        "ark-nodes, {\"Statement\": []}, NoSuchEntity",
        "ark-node,  {\"Statement\": [},  MalformedPolicyDocument",
        "ark-node,  {},                  MalformedPolicyDocument",
    })
    void aRoleThatExistsTakesAPolicyThatIsOne(String role, String policy, String error) throws Exception {
        try (var aws = new OneVpc()) {
            var form = "Action=PutRolePolicy&PolicyName=ark&RoleName=" + role + "&PolicyDocument="
                    + URLEncoder.encode(policy, UTF_8);
            assertThat(Query.code(aws.sim.endpoint(), "iam", form)).isEqualTo(error);
        }
    }
}
