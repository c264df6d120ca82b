package io.genericark.aws.calls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyPolicyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | Allow | "Principal": {"AWS": "arn:aws:iam::1:role/node"}
            true  | Allow | "Principal": {"AWS": ["arn:aws:iam::1:role/admin", "arn:aws:iam::1:role/ha/node"]}
            true  | Allow | "Principal": {"AWS": "arn:aws:sts::1:assumed-role/node/i-1"}
            true  | Allow | "Principal": {"AWS": "*"}
            true  | Allow | "Principal": "*"
            true  | Allow | "NotPrincipal": {"AWS": "arn:aws:iam::1:role/admin"}
            false | Allow | "Principal": {"AWS": "arn:aws:iam::1:root"}
            false | Allow | "Principal": {"AWS": "arn:aws:iam::1:role/other-node"}
            false | Allow | "Principal": {"Service": "logs.amazonaws.com"}
            false | Deny  | "Principal": "*"
            """)
    void aStatementCountsIfItAllowsSomethingToTheRoleOrToEverybody(boolean counts, String effect, String principal) {
        String statement = "{\"Effect\": \"" + effect + "\", " + principal + "}";
        for (String statements : new String[] {statement, "[" + statement + "]"}) {
            assertThat(KeyPolicy.parse("{\"Statement\": " + statements + "}").mayAllow("arn:aws:iam::1:role/node"))
                    .isEqualTo(counts);
        }
    }
}
