package io.genericark.shell;

import static io.genericark.shell.FakeCluster.A;
import static io.genericark.shell.FakeCluster.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.build.Version;
import io.genericark.codec.SubmitResult;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterStore;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.StoreTiming;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ark cluster set timing} on two nodes with a store. The nodes take one step between two snapshots. */
class TimingWithStoreTest {
    private static final String PLACE = "s3://bucket/ark?region=eu-west-1&sse=AES256";
    private static final String ADD = "ark cluster store add '" + PLACE + "'";

    private final Path socket;
    private final FakeCluster cluster;
    private volatile String toTiming = "";
    private volatile String toStore = "";

    TimingWithStoreTest(@TempDir Path dir) throws IOException {
        socket = dir.resolve("admin.sock");
        cluster = new FakeCluster(socket, Timing.STORE, Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER));
        cluster.version = Version.TEXT;
        cluster.beforeSnapshot = this::step;
        cluster.completion = command -> command instanceof Command.ChooseStore asked
                ? new Command.ChooseStore(UUID.randomUUID().toString(), asked.address())
                : command;
        assertThat(ark("store add " + PLACE).code()).isZero();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private Ran ark(String words) {
        return Ran.ark(socket, ("cluster " + words).split(" "));
    }

    private void step() {
        var state = cluster.state();
        var timing = state.reconfiguration().timing();
        var chosen = state.reconfiguration().store();
        var due = new ArrayList<Command>();
        for (var node : List.of(A, B)) {
            due.add(new Command.ConfirmVoters(node, 1, state.votersVersion()));
            if (timing != null) {
                due.add(new Command.AnswerTiming(node, 1, timing.to(), toTiming));
            }
            if (chosen != null) {
                due.add(new Command.AnswerStore(node, 1, chosen.id(), toStore));
                due.add(new Command.AddStore(chosen.id(), StoreTiming.DEFAULT));
            }
        }
        var _ = due.stream().anyMatch(command -> cluster.submit(command) instanceof SubmitResult.Accepted);
    }

    private void assertUses(Timing timing) {
        assertThat(cluster.state().timing()).isEqualTo(timing);
        assertThat(cluster.state().store()).extracting(ClusterStore::place).isEqualTo(PLACE);
    }

    @Test
    void oneCommandEndsWithTheNewTimingAndTheStoreInPlace() {
        var ran = ark("set timing wan");

        assertThat(ran.code()).as(ran.err()).isZero();
        assertUses(Timing.WAN);
        assertThat(ran.out()).contains("the cluster uses " + Timing.WAN.words(), PLACE + " votes");
        assertThat(ran.err()).as("for a command that is killed").contains(ADD);
    }

    @Test
    void theStoreComesBackWhenANodeRejectsTheTiming() {
        toTiming = "its watchdog takes 60 s";

        var ran = ark("set timing wan");

        assertThat(ran.code()).isEqualTo(Exit.FAILED.code());
        assertThat(ran.err()).contains(toTiming, "votes again");
        assertUses(Timing.STORE);
    }

    @Test
    void aStoreThatCannotComeBackIsAFailureThatSaysHowToGoOn() {
        toStore = "it cannot be written";

        var ran = ark("set timing wan");

        assertThat(ran.code()).isEqualTo(Exit.FAILED.code());
        assertThat(ran.err()).contains(toStore).endsWith(ADD + "\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theAdviceAfterAnInterruptionLeadsToTheSameEnd(int accepted) {
        cluster.acceptOnly(accepted);
        var ran = ark("set timing wan");
        assertThat(ran.code()).isNotZero();
        assertThat(ran.err()).endsWith("repeat the command, and then run: " + ADD + "\n");

        cluster.acceptOnly(Integer.MAX_VALUE);
        assertThat(ark("set timing wan").code()).isZero();
        assertThat(ark("store add " + PLACE).code()).isZero();
        assertUses(Timing.WAN);
    }

    @ParameterizedTest
    @CsvSource({"fast, too short", "heartbeat=2s, impossible time budget", "wan --no-wait, --no-wait"})
    void whatCannotEndWellLeavesTheStoreAlone(String words, String why) {
        assertRefused(words, why);
    }

    @Test
    void theStoreStaysWhileTheOtherNodeIsSilentOrSuspected() {
        cluster.silence(A);
        assertRefused("wan", "node-a does not answer");
        cluster.submit(new Command.Suspect(B, 1, A, 1, cluster.state().votersVersion()));
        assertRefused("wan", "node-a does not take part");
    }

    @Test
    void theTimingWaitsForAChangeOfTheStore() {
        assertThat(ark("store remove --yes").code()).isZero();
        step();
        step();
        cluster.beforeSnapshot = () -> {};
        ark("store add --no-wait " + PLACE);

        assertRefused("fast", "is being changed");
    }

    @Test
    void thePresentTimingLeavesTheStoreAlone() {
        var store = cluster.state().store();
        assertThat(ark("set timing store").code()).isZero();
        assertThat(cluster.state().store()).isEqualTo(store);
    }

    private void assertRefused(String words, String why) {
        var before = cluster.state();
        var ran = ark("set timing " + words);
        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ran.err()).contains(why);
        assertThat(cluster.state().store()).isEqualTo(before.store());
        assertThat(cluster.state().reconfiguration()).isEqualTo(before.reconfiguration());
    }
}
