package io.genericark.node.alert;

import static io.genericark.node.alert.ThreeNodes.A;
import static io.genericark.node.alert.ThreeNodes.B;
import static io.genericark.node.alert.ThreeNodes.C;
import static io.genericark.node.alert.ThreeNodes.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.alert.Alert;
import io.genericark.alert.Outbox;
import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.NodeMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever gets the beginning of an incident gets its end, and "OK" means that the service runs. */
@Tag("ci")
class AlertLifeCycleTest {
    private static final Diagnostic DISK =
            Diagnostic.warning(Message.of("the disk is almost full"), Message.EMPTY, Message.EMPTY);

    @TempDir
    private Path directory = Path.of("");

    private AlertingNodes nodes;
    private ThreeNodes log;

    @BeforeEach
    void begin() throws IOException {
        nodes = new AlertingNodes(directory, FormatLevels.NEWEST);
        log = nodes.log;
        nodes.configure("""
                destinations = [
                  { type = command, command = x, name = all }
                  { type = command, command = x, name = moves, kinds = [failover] }
                  { type = command, command = x, name = failures, kinds = [failure] }
                ]
                """);
        nodes.ticks(12);
    }

    private void repair() throws IOException {
        log.apply(new Command.Restore(WEB, A));
        log.inService();
        nodes.ticks(3);
    }

    /** Asserts that a destination's messages about this subject are beginnings and then one end, all with the same id and kind. */
    private List<Alert> assertOneIncident(String destination, String subject) {
        var got = nodes.messages.getOrDefault(destination, List.of()).stream()
                .filter(alert -> alert.subject().equals(subject))
                .toList();
        assertThat(got.stream().map(alert -> alert.state() + " ").reduce("", String::concat))
                .as("%s got %s", destination, nodes.got(destination))
                .matches("(BEGUN )+ENDED ");
        assertThat(got).extracting(Alert::id).containsOnly(got.getFirst().id());
        assertThat(got).extracting(Alert::kind).containsOnly(got.getFirst().kind());
        return got;
    }

    /** The node stops cleanly and starts from a snapshot, so another one sends from then on. */
    private void restart(NodeId node) throws IOException {
        log.apply(new Command.Leave(node, log.incarnation(node)));
        log.join(node);
        nodes.start(node);
        nodes.ticks(12);
    }

    @Test
    void anOutageThatEndsOnItsFormerNodeBeginsAndEndsAtEveryFilter() throws IOException {
        log.failEverywhere();
        nodes.ticks(3);
        repair();

        List.of("all", "moves", "failures").forEach(destination -> assertOneIncident(destination, "web"));
    }

    @Test
    void aSlowRecoveryThatBecomesAFailoverBeginsAndEndsAtEveryFilter() throws IOException {
        log.report(ResourceState.OSF, "port 80 is closed");
        nodes.ticks(12);
        log.fail("port 80 is closed");
        nodes.ticks(12);
        log.inService();
        nodes.ticks(3);

        List.of("all", "moves", "failures").forEach(destination -> assertOneIncident(destination, "web"));
    }

    @Test
    void aFilterThatIsNarrowedDuringAnOutageStillGetsItsEnd() throws IOException {
        log.failEverywhere();
        nodes.ticks(3);
        nodes.configure("destinations = [ { type = command, command = x, name = moves, kinds = [reboot] } ]");
        nodes.ticks(6);
        repair();

        assertOneIncident("moves", "web");
    }

    @Test
    void aServiceThatWaitsForANodeIsAFailureAlthoughNothingHasFailed() throws IOException {
        log.apply(new Command.Remove(WEB));
        log.released();
        List.of(A, B, C).forEach(node -> log.apply(new Command.SetMode(node, NodeMode.STANDBY)));
        log.apply(new Command.Restore(WEB, null));
        nodes.ticks(62);

        assertThat(nodes.got("failures"))
                .singleElement()
                .asString()
                .contains("ERROR: web is not in service on any node");
    }

    @Test
    void aFailoverThatIsBlockedAsksForHelpAtOnce() throws IOException {
        log.apply(new Command.GiveUp(A, 1, log.epoch(), WEB, Action.RESTORE, "the disk is full"));
        log.block();
        nodes.ticks(2);

        for (var destination : List.of("all", "moves", "failures")) {
            assertThat(nodes.got(destination))
                    .singleElement()
                    .asString()
                    .contains("ERROR: web may still run on a and is not started elsewhere: remove ended with");
        }
    }

    @Test
    void aStopEndsAnOutageWithoutOk() throws IOException {
        log.failEverywhere();
        nodes.ticks(3);
        log.apply(new Command.Remove(WEB));
        nodes.ticks(3);

        assertThat(assertOneIncident("all", "web").getLast().line())
                .isEqualTo(
                        "INFO: admin stopped web; it stays out of service: restore of web failed on a: the disk is full");
    }

    @Test
    void aStopThatFailsEndsNothing() throws IOException {
        log.report(ResourceState.OSF, "port 80 is closed");
        nodes.ticks(12);
        log.apply(new Command.Remove(WEB));
        log.block();
        nodes.ticks(20);
        assertThat(nodes.messages.get("failures")).extracting(Alert::state).containsOnly(Alert.State.BEGUN);

        log.apply(new Command.ReportUnblocked(A, 1, log.epoch(), WEB, 0));
        log.released();
        nodes.ticks(3);
        assertThat(assertOneIncident("failures", "web").getLast().line()).startsWith("INFO: admin stopped web");
    }

    @Test
    void aRestartDuringAnOutageEndsItOnlyWhenTheServiceRuns() throws IOException {
        log.report(ResourceState.OSF, "port 80 is closed");
        nodes.ticks(12);
        log.apply(new Command.Restart(WEB));
        nodes.ticks(3);
        assertThat(nodes.got("all")).noneMatch(line -> line.contains("OK"));

        log.released();
        log.inService();
        nodes.ticks(3);
        assertThat(assertOneIncident("all", "web").getLast().line())
                .isEqualTo(
                        "OK: web failed on a and was recovered there in 15 s: web had failed on a: port 80 is closed");
    }

    /** Adds a running part that needs web, and calls their service hub. */
    private io.genericark.core.Tag addPart() throws IOException {
        var api = new io.genericark.core.Tag("api");
        log.apply(new Command.CreateResource(Resource.of(api, "api", "api", new TreeMap<>())));
        List.of(A, B, C)
                .forEach(node ->
                        log.apply(new Command.Extend(api, node, node.value().charAt(0))));
        log.apply(new Command.Depend(api, WEB));
        log.apply(new Command.Restore(api, null));
        log.apply(new Command.Report(A, 1, log.epoch(), api, ResourceState.ISP, ""));
        log.apply(new Command.RenameService(WEB, new io.genericark.core.Tag("hub")));
        nodes.ticks(12);
        return api;
    }

    @Test
    void stoppingOnePartEndsNoOutageOfTheRest() throws IOException {
        var api = addPart();
        log.apply(new Command.GiveUp(A, 1, log.epoch(), api, Action.QUICK_CHECK, "port 81 is closed"));
        log.released();
        nodes.ticks(30);
        log.apply(new Command.Remove(api));
        nodes.ticks(20);
        log.inService();
        nodes.ticks(3);

        var mails = assertOneIncident("moves", "hub");
        assertThat(mails)
                .extracting(Alert::atMillis)
                .containsOnly(mails.getFirst().atMillis());
        assertThat(mails)
                .extracting(Alert::why)
                .allMatch(why -> why.startsWith("quickCheck of api failed on a: port 81"));
        assertThat(mails.getLast().line())
                .startsWith("OK: hub failed over from a to b in 50 s")
                .endsWith("; admin stopped api; it stays out of service");
    }

    @Test
    void aPartThatIsDownIsOneIncidentUntilItRuns() throws IOException {
        var api = addPart();
        List.of(B, C).forEach(node -> log.apply(new Command.Unextend(api, node)));
        log.apply(new Command.GiveUp(A, 1, log.epoch(), api, Action.QUICK_CHECK, "port 81 is closed"));
        nodes.ticks(70);
        log.apply(new Command.Restore(api, null));
        log.apply(new Command.Report(A, 1, log.epoch(), api, ResourceState.ISP, ""));
        nodes.ticks(3);

        assertThat(assertOneIncident("failures", "hub"))
                .extracting(Alert::line)
                .containsExactly(
                        "ERROR: hub runs only in part on a (down: api): quickCheck of api failed on a: port 81 is closed",
                        "OK: hub is in service again after 70 s: quickCheck of api failed on a: port 81 is closed");
    }

    @Test
    void aHangAfterARequestIsTheCauseOfItsRecovery() throws IOException {
        var silence = Message.of(MessageId.SERVICE_SILENT, 2, "no answer in time");
        log.apply(new Command.Restart(WEB));
        log.released();
        log.inService();
        log.apply(new Command.Report(A, 1, log.epoch(), WEB, ResourceState.ILLSTATE, silence, 0));
        nodes.ticks(12);
        log.inService();
        nodes.ticks(3);

        assertThat(assertOneIncident("failures", "web"))
                .extracting(Alert::why)
                .containsExactly(
                        "resource web has failed on a: no answer to quickCheck, 2 in a row: no answer in time",
                        "web had failed on a: no answer to quickCheck, 2 in a row: no answer in time");
    }

    @Test
    void aProblemOfAServiceThatDoesNotRunEndsWithoutOk() throws IOException {
        log.apply(new Command.Restart(WEB));
        nodes.ticks(62);
        log.apply(new Command.Remove(WEB));
        log.released();
        nodes.ticks(62);

        assertThat(assertOneIncident("all", "web").getLast().line()).startsWith("INFO: over after 62 s: web is being");
    }

    @Test
    void anIncidentKeepsItsIdWhileEveryNodeRestarts() throws IOException {
        log.failEverywhere();
        nodes.ticks(3);
        for (var node : List.of(A, B, C)) {
            restart(node);
        }
        repair();

        assertOneIncident("moves", "web");
    }

    @Test
    void aNodeThatMissedTheBeginningLearnsItsIdFromTheOthers() throws IOException {
        nodes.kill(C);
        log.problems(C, DISK);
        log.failEverywhere();
        log.apply(new Command.SetMode(B, NodeMode.STANDBY));
        nodes.ticks(62);
        nodes.start(C);
        nodes.ticks(12);
        restart(A);
        restart(B);
        log.problems(C);
        repair();
        nodes.ticks(62);

        assertThat(assertOneIncident("moves", "web").getLast().node()).isEqualTo("c");
        assertThat(assertOneIncident("all", "c").getLast().node()).isEqualTo("c");
    }

    @Test
    void aNodeThatMissedAnEndSendsItToADestinationThatStillWaits() throws IOException {
        nodes.kill(C);
        log.failEverywhere();
        nodes.ticks(3);
        nodes.hanging.add("moves");
        log.apply(new Command.Restore(WEB, C));
        log.inService();
        nodes.ticks(3);
        nodes.start(C);
        nodes.ticks(12);
        restart(A);
        restart(B);
        nodes.hanging.clear();
        nodes.ticks(3);

        var end = assertOneIncident("moves", "web").getLast();
        assertThat(end.line()).isEqualTo("OK: the incident " + end.id() + " of web is over");
    }

    @Test
    void anIncidentEndsInAnotherLogAfterARecovery() throws IOException {
        log.failEverywhere();
        nodes.ticks(3);
        List.of(A, B, C).forEach(nodes::kill);
        log.apply(new Command.Restore(WEB, A));
        log.inService();
        nodes.logId = new UUID(0, 8);
        nodes.told.clear();
        nodes.start(A);
        nodes.ticks(15);

        assertOneIncident("moves", "web");
    }

    @Test
    void aWarningWhoseAnswerWasLostIsEnded() throws IOException {
        nodes.mute.add("all");
        log.problems(B, DISK);
        nodes.ticks(62);
        log.problems(B);
        nodes.ticks(62);
        nodes.mute.clear();
        nodes.ticks(70);

        assertThat(nodes.got("all")).last().asString().contains("OK: over after 62 s");
    }

    @Test
    void aFormerSenderThatStartsAgainDoesNotReopenWhatHasEnded() throws IOException {
        nodes.hanging.add("moves");
        log.failEverywhere();
        nodes.ticks(3);
        nodes.kill(A);
        log.lose(A);
        nodes.hanging.clear();
        nodes.ticks(3);
        log.apply(new Command.Restore(WEB, B));
        log.inService();
        nodes.ticks(3);
        nodes.joining.add(A);
        nodes.start(A);
        nodes.ticks(70);

        assertOneIncident("moves", "web");
    }

    @Test
    void aNodeThatStopsWithoutQuorumDoesNotSayThatItHasQuorumAgain() throws IOException {
        nodes.obstacles.put(C, "no answer from a b");
        nodes.ticks(12);
        nodes.obstacles.clear();
        nodes.joining.add(C);
        nodes.ticks(3);
        assertThat(nodes.got("all")).hasSize(1);

        nodes.joining.clear();
        nodes.ticks(3);
        assertOneIncident("all", "c");
    }

    @Test
    void outagesThatTheHistoryCountsEndOnceEach() throws IOException {
        for (var i = 0; i < 22; i++) {
            log.report(ResourceState.OSF, "port 80 is closed");
            nodes.ticks(i < 20 ? 0 : 12);
            log.inService();
        }
        nodes.ticks(2);
        log.now += 3_700_000;
        log.apply(new Command.SetMode(C, NodeMode.STANDBY));
        nodes.ticks(2);

        assertThat(nodes.messages.get("failures"))
                .filteredOn(alert -> alert.state() == Alert.State.ENDED)
                .extracting(Alert::id)
                .hasSize(23)
                .doesNotHaveDuplicates();
    }

    @Test
    void anEndThatAnEarlierVersionLeftInTheOutboxIsSent() throws IOException {
        nodes.kill(A);
        var outbox = new Outbox(directory.resolve("a"));
        Files.deleteIfExists(outbox.directory().resolve("incidents.json"));
        Files.writeString(
                Files.createDirectories(outbox.directory().resolve("waiting"))
                        .resolve("cluster_" + (log.state().index() + 1) + "-1f_moves.json"),
                """
                {"format":"ark.alert/1","text":"","id":"7","kind":"FAILOVER","state":"ENDED","severity":"ERROR",\
                "cluster":"test","node":"a","subject":"web","what":"web failed over from b to a in 12 s",\
                "why":"b is lost","next":"ark history 7","atMillis":1,"endMillis":12001,"alerts":[],"number":"ARK2203"}
                """);
        log.apply(new Command.SetMode(C, NodeMode.STANDBY));
        nodes.start(A);
        nodes.ticks(15);

        assertThat(nodes.got("moves"))
                .containsExactly("FAILOVER ENDED 7 OK: web failed over from b to a in 12 s: b is lost");
    }
}
