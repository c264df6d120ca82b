package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.aws.calls.MeasuredCall;
import io.genericark.aws.calls.MeasuredCall.Anomaly;
import io.genericark.aws.calls.MeasuredCall.Use;
import io.genericark.aws.calls.ReadBack;
import io.genericark.shell.view.Assumption;
import io.genericark.shell.view.Assumption.Verdict;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AssumptionTest {
    private static MeasuredCall call(String action, Use use, Anomaly... anomalies) {
        return new MeasuredCall(action, use, "eu-west-1", 1, 0, 10, 1_000, "", Set.of(anomalies), List.of());
    }

    private static MeasuredCall dryRun(Anomaly... anomalies) {
        return call("ReplaceRoute (dry run)", Use.DRY_RUN, anomalies);
    }

    private static MeasuredCall write(Anomaly... anomalies) {
        return call("ReplaceRoute", Use.WRITE, anomalies);
    }

    private static Verdict verdict(Assumption assumption, MeasuredCall... calls) {
        return assumption.judge(List.of(calls), List.of()).verdict();
    }

    @Test
    void whatNoCallHasTestedIsNotSeen() {
        assertThat(Assumption.values()).allMatch(each -> verdict(each) == Verdict.NOT_SEEN);
        assertThat(verdict(Assumption.WRITE_TIME, dryRun(Anomaly.UNANSWERED))).isEqualTo(Verdict.NOT_SEEN);
        assertThat(verdict(Assumption.DRY_RUN, dryRun())).isEqualTo(Verdict.NOT_SEEN);
    }

    @Test
    void aDenialContradictsOnlyADryRunThatHasAllowedTheWrite() {
        assertThat(verdict(Assumption.DRY_RUN, dryRun(), write())).isEqualTo(Verdict.CONFIRMED);
        assertThat(verdict(Assumption.DRY_RUN, dryRun(), write(Anomaly.DENIED))).isEqualTo(Verdict.CONTRADICTED);
        assertThat(verdict(Assumption.DRY_RUN, dryRun(), dryRun(Anomaly.DENIED), write(Anomaly.DENIED)))
                .isEqualTo(Verdict.NOT_SEEN);
    }

    @Test
    void oneWriteThatDidNotShowOutweighsThoseThatDid() {
        var finding = Assumption.READ_AFTER_WRITE.judge(
                List.of(), List.of(new ReadBack(0, 900, true), new ReadBack(0, 640, false)));

        assertThat(finding.verdict()).isEqualTo(Verdict.CONTRADICTED);
        assertThat(finding.evidence().text()).isEqualTo("a write did not show after 640 ms");
        assertThat(finding.next().text()).contains("check-interval");
    }
}
