package io.genericark.node.alert;

import static io.genericark.node.alert.ThreeNodes.A;
import static io.genericark.node.alert.ThreeNodes.B;
import static io.genericark.node.alert.ThreeNodes.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.command.Command;
import io.genericark.core.resource.DataCopy;
import io.genericark.core.resource.DataState;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ConditionTest {
    private final ThreeNodes log = new ThreeNodes();

    @Test
    void eachCopyThatIsNotKnownToBeCurrentIsACondition() {
        assertThat(Condition.of(log.state())).isEmpty();
        var outdated = new DataCopy(DataState.OUTDATED, "it is not connected", "connect it");
        var copies = new TreeMap<>(Map.of(A, DataCopy.CURRENT, B, outdated));

        log.apply(new Command.ReportData(A, 1, log.state().placementOf(WEB).epoch(), WEB, 0, copies));

        assertThat(Condition.of(log.state()).values())
                .extracting(Condition::text)
                .containsExactly(
                        Diagnostic.warning(
                                "b cannot take over: its copy of web is outdated", "it is not connected", "connect it"),
                        Diagnostic.warning(
                                "c cannot take over: its copy of web is not known to be current",
                                "no check has reported it",
                                "ark data status"));
    }
}
