package io.genericark.node.alert;

import static io.genericark.node.alert.ThreeNodes.A;
import static io.genericark.node.alert.ThreeNodes.B;
import static io.genericark.node.alert.ThreeNodes.C;
import static io.genericark.node.alert.ThreeNodes.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.protection.Protection;
import io.genericark.core.protection.Protections;
import io.genericark.core.state.NodeMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only a destination that has chosen a time is told of a service without protection: once, and of the end. */
@Tag("long")
class ProtectionAlertsTest {
    private static final String DESTINATIONS = """
            destinations = [
              { type = command, command = x, name = all, severity = info }
              { type = command, command = x, name = soon, unprotected-after = 2m }
              { type = command, command = x, name = late, unprotected-after = 5m, severity = error, kinds = [failover] }
            ]
            """;

    @TempDir
    private Path directory = Path.of("");

    private AlertingNodes nodes;
    private ThreeNodes log;

    @BeforeEach
    void begin() throws IOException {
        nodes = new AlertingNodes(directory, 8);
        log = nodes.log;
        assertThat(Protections.of(log.state()).services().values())
                .singleElement()
                .matches(web -> web.verdict() instanceof Protection.Protected);
        nodes.configure(DESTINATIONS);
        nodes.ticks(12);
    }

    private void setStandbys(NodeMode mode) {
        List.of(B, C).forEach(node -> log.apply(new Command.SetMode(node, mode)));
    }

    private List<Alert> got(String destination) {
        return nodes.messages.getOrDefault(destination, List.of()).stream()
                .filter(alert -> alert.kind() == AlertKind.UNPROTECTED)
                .toList();
    }

    private void assertBegunAndEnded(String destination, Alert.Outcome outcome) {
        var got = got(destination);
        assertThat(got).extracting(Alert::state).containsExactly(Alert.State.BEGUN, Alert.State.ENDED);
        assertThat(got.getLast().id()).isEqualTo(got.getFirst().id());
        assertThat(got.getLast().outcome()).isEqualTo(outcome);
    }

    private void restart(NodeId node) throws IOException {
        log.apply(new Command.Leave(node, log.incarnation(node)));
        log.join(node);
        nodes.start(node);
        nodes.ticks(12);
    }

    @Test
    void eachDestinationIsToldAfterItsOwnTimeAlthoughTheLogStandsStill() throws IOException {
        setStandbys(NodeMode.STANDBY);
        nodes.ticks(115);
        assertThat(got("soon")).isEmpty();

        nodes.ticks(10);
        assertThat(got("soon")).singleElement().satisfies(alert -> {
            assertThat(alert.line()).startsWith("WARNING: web has had no protection for 2 min: ");
            assertThat(alert.next()).contains("ark node resume");
        });
        assertThat(got("late")).isEmpty();

        nodes.ticks(180);
        setStandbys(NodeMode.ONLINE);
        nodes.ticks(3);

        assertBegunAndEnded("soon", Alert.Outcome.RECOVERED);
        assertBegunAndEnded("late", Alert.Outcome.RECOVERED);
        assertThat(got("soon").getLast().line()).isEqualTo("OK: web has protection again after 5 min");
        assertThat(got("all")).isEmpty();
    }

    @Test
    void shortWorkStaysQuietAndDoesNotAddUp() throws IOException {
        for (var i = 0; i < 2; i++) {
            setStandbys(NodeMode.STANDBY);
            nodes.ticks(90);
            setStandbys(NodeMode.ONLINE);
            nodes.ticks(5);
        }

        assertThat(got("soon")).isEmpty();
    }

    @Test
    void theNextSenderRepeatsNothingAndSendsTheEnd() throws IOException {
        setStandbys(NodeMode.STANDBY);
        nodes.ticks(125);

        nodes.withoutJava.add(A);
        log.apply(new Command.SetMode(C, NodeMode.MAINTENANCE));
        nodes.ticks(15);
        restart(B);
        restart(C);
        log.apply(new Command.SetMode(B, NodeMode.ONLINE));
        nodes.ticks(3);

        assertBegunAndEnded("soon", Alert.Outcome.RECOVERED);
        assertThat(got("soon")).extracting(Alert::node).containsExactly("a", "b");
    }

    @Test
    void aSenderThatRestartsRepeatsNothing() throws IOException {
        setStandbys(NodeMode.STANDBY);
        nodes.ticks(125);

        nodes.start(A);
        nodes.ticks(130);
        setStandbys(NodeMode.ONLINE);
        nodes.ticks(3);

        assertBegunAndEnded("soon", Alert.Outcome.RECOVERED);
    }

    @Test
    void aTimeThatIsChosenLaterCountsFromTheLossAndItsRemovalLosesNoEnd() throws IOException {
        setStandbys(NodeMode.STANDBY);
        nodes.ticks(70);

        nodes.configure(DESTINATIONS.replace("severity = info", "unprotected-after = 1m"));
        nodes.ticks(10);
        assertThat(got("all")).hasSize(1);

        nodes.configure(DESTINATIONS);
        nodes.ticks(10);
        setStandbys(NodeMode.ONLINE);
        nodes.ticks(3);
        assertBegunAndEnded("all", Alert.Outcome.RECOVERED);
    }

    @Test
    void aStopOfTheServiceClosesTheIncidentWithoutAnOk() throws IOException {
        setStandbys(NodeMode.STANDBY);
        nodes.ticks(125);

        log.apply(new Command.Remove(WEB));
        nodes.ticks(3);

        assertBegunAndEnded("soon", Alert.Outcome.CLOSED);
    }
}
