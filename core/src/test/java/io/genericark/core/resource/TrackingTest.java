package io.genericark.core.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.resource.Tracking.Answer;
import io.genericark.core.resource.Tracking.Check;
import io.genericark.core.resource.Tracking.Processes;
import io.genericark.core.stop.StopContracts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrackingTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            AUTO, DECLARED_ON,  NOT_ASKED,  true
            ON,   UNDECLARED,   HEALTHY,    true
            ON,   DECLARED_OFF, NOT_ASKED,  true
            AUTO, UNDECLARED,   FAILED,     true
            AUTO, PROMISED,     UNANSWERED, true
            AUTO, UNDECLARED,   NOT_ASKED,  false
            AUTO, PROMISED,     NOT_ASKED,  false
            AUTO, UNDECLARED,   UNKNOWN,    false
            AUTO, PROMISED,     HEALTHY,    false
            AUTO, PRESUMED_OFF, FAILED,     false
            AUTO, DECLARED_OFF, FAILED,     false
            OFF,  DECLARED_ON,  FAILED,     false
            ON,   REPLICATED,   FAILED,     false
            ON,   NONE,         NOT_ASKED,  false
            """)
    void aCheckIsTrustedIfThatIsDeclaredOrItHasNoticedAStop(
            CheckAfterRemove policy, Check check, Answer whenStopped, boolean isTrusted) {
        assertThat(StopContracts.of(policy, new Tracking(Processes.NONE, false, check, whenStopped))
                        .isCheckTrusted())
                .isEqualTo(isTrusted);
    }
}
