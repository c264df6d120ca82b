package io.genericark.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.durable.Formation;
import io.genericark.durable.LogOwnership.Entry;
import io.genericark.heartbeat.Datagram.Build;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.heartbeat.Datagram.Welcome;
import io.genericark.node.membership.Bootstrap.Entrance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** How a node with an empty state directory gets a log, and what it reports until then. */
class BootstrapTest {
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final NodeId C = new NodeId("node-c");
    private static final UUID NONCE = new UUID(0, 10);
    private static final UUID LOG = new UUID(7, 7);

    @Test
    void oneNodeAloneFormsItsClusterAtOnce() {
        var entrance = Bootstrap.entrance("c1", A, NONCE, new TreeSet<>(List.of(A)), new TreeMap<>());
        assertThat(entrance).contains(new Entrance(founded(Map.of("node-a", NONCE)), Entry.FOUNDER));
    }

    @Test
    void allMembersThereAndEmptyFormTheSameClusterWithoutAskingAnybody() {
        var b = empty(B, 20);
        var c = empty(C, 30);
        var expected = founded(Map.of("node-a", NONCE, "node-b", b.nonce(), "node-c", c.nonce()));
        assertThat(entrance(b, c)).contains(new Entrance(expected, Entry.FOUNDER));
    }

    @Test
    void aMajorityOfEmptyNodesFormsNothingWhileOneIsMissing() {
        assertThat(entrance(empty(B, 20))).isEmpty();
        assertThat(problems(empty(B, 20))).singleElement().satisfies(p -> {
            assertThat(p.text()).contains("there is no cluster yet: node-c is not responding");
            assertThat(p.next())
                    .containsSubsequence("systemctl start ark on node-c", "ark.nodes", "ark cluster form --new");
        });
    }

    @Test
    void aMajorityOfEmptyNodesFormsNothingNextToALog() {
        var c = holding(C, Standing.WITHOUT_LEADER, Welcome.NONE, Hello.NONE);
        assertThat(entrance(empty(B, 20), c)).isEmpty();
        assertThat(problems(empty(B, 20), c))
                .singleElement()
                .satisfies(p -> assertThat(p.text())
                        .contains(
                                "a majority of the nodes has lost its state: node-a, node-b lost the cluster's log",
                                "node-c alone"));
    }

    @Test
    void anEmptyNodeStaysOutOfALogWhoseVotersStillCountWhatItForgot() {
        var b = holding(B, Standing.WITH_LEADER, Welcome.NONE, Hello.NONE);
        var c = holding(C, Standing.WITH_LEADER, Welcome.TO_BE_ADDED, new UUID(0, 11));
        assertThat(entrance(b, c)).as("the welcome is for an earlier disk").isEmpty();
        assertThat(problems(b, c))
                .singleElement()
                .satisfies(p -> assertThat(p.text())
                        .contains(
                                "the state directory is empty: this node does not vote until the others add it again"));
    }

    @Test
    void aNodeThatTheClusterDoesNotKnowIsToldHowToAddIt() {
        var b = holding(B, Standing.WITH_LEADER, Welcome.NOT_A_NODE, NONCE);
        assertThat(entrance(b)).isEmpty();
        assertThat(problems(b)).singleElement().satisfies(p -> {
            assertThat(p.text())
                    .isEqualTo("this node is not part of the cluster yet: node-b knows no node named node-a");
            assertThat(p.next()).isEqualTo("on node-b: ark node add node-a ADDRESS");
        });
    }

    @Test
    void aNodeThatWasRemovedStaysOutAndSaysSo() {
        var heard = heard(holding(B, Standing.WITH_LEADER, Welcome.NOT_A_NODE, NONCE));
        var problems = new FormationProblems(A, LOG, Standing.WITHOUT_LEADER, members(), heard, 0).all();
        assertThat(problems).singleElement().satisfies(p -> {
            assertThat(p.text()).contains("not part of the cluster any more", "an operator has removed it");
            assertThat(p.next()).contains("delete its state-dir", "on node-b: ark node add node-a");
        });
    }

    @Test
    void aRemovalIsRememberedWhenTheOthersFallSilentUntilTheNodeHasALeader() {
        var heard = heard(holding(B, Standing.WITH_LEADER, Welcome.NOT_A_NODE, NONCE));
        var told =
                new FormationProblems(A, LOG, Standing.WITHOUT_LEADER, members(), heard, 0).removal(Optional.empty());

        assertThat(new FormationProblems(A, LOG, Standing.WITHOUT_LEADER, members(), heard(), 0).removal(told))
                .hasValueSatisfying(p -> assertThat(p.what()).contains("not part of the cluster any more"));
        assertThat(new FormationProblems(A, LOG, Standing.WITH_LEADER, members(), heard(), 0).removal(told))
                .isEmpty();
    }

    @Test
    void itEntersUnderTheNonceThatTheOthersKnow() {
        var toBeAdded = holding(B, Standing.WITH_LEADER, Welcome.TO_BE_ADDED, NONCE);
        assertThat(entrance(toBeAdded)).contains(new Entrance(Formation.joined(LOG), Entry.ADDED));
        var founder = holding(B, Standing.WITHOUT_LEADER, Welcome.AS_FOUNDER, NONCE);
        assertThat(entrance(founder, empty(C, 30))).contains(new Entrance(Formation.joined(LOG), Entry.FOUNDER));
    }

    @Test
    void aFounderThatComesLateKnowsTheOthersToo() {
        var formation = founded(Map.of("node-a", NONCE, "node-b", new UUID(0, 99), "node-c", new UUID(0, 30)));
        var b = new Hello(
                "node-b",
                1,
                1,
                new UUID(0, 99),
                Standing.WITHOUT_LEADER,
                formation.id(),
                Welcome.AS_FOUNDER,
                NONCE,
                0,
                new Build(FormatLevels.NEWEST, ""));
        assertThat(entrance(b, empty(C, 30))).contains(new Entrance(formation, Entry.FOUNDER));
    }

    @Test
    void anAdministratorMayFormANewClusterOfAnEmptyMajorityOnly() {
        var old = holding(C, Standing.WITHOUT_LEADER, Welcome.NONE, Hello.NONE);
        assertThat(refusal(Standing.EMPTY, empty(B, 20))).isEmpty();
        assertThat(refusal(Standing.EMPTY, empty(B, 20), old)).isEmpty();
        assertThat(refusal(Standing.EMPTY, old)).get().asString().contains("needs 2", "found only 1");
        assertThat(refusal(Standing.WITHOUT_LEADER, empty(B, 20), empty(C, 30)))
                .get()
                .asString()
                .contains("node-a already has a cluster's log", "move its state-dir away");
        assertThat(refusal(Standing.EMPTY, empty(B, 20), holding(C, Standing.WITH_LEADER, Welcome.NONE, NONCE)))
                .get()
                .asString()
                .contains("a cluster with quorum already exists, according to node-c");
    }

    @Test
    void theOthersFollowTheOneThatWasAskedForANewCluster() {
        var heard = heard(empty(B, 20), holding(C, Standing.WITHOUT_LEADER, Welcome.NONE, Hello.NONE));
        var founded = Bootstrap.founded("c1", A, NONCE, members(), heard);
        assertThat(founded.formation()).isEqualTo(founded(Map.of("node-a", NONCE, "node-b", new UUID(0, 20))));
    }

    private static Optional<String> refusal(Standing standing, Hello... greetings) {
        return Bootstrap.refusal(A, standing, members(), heard(greetings)).map(Message::text);
    }

    @Test
    void logsOfTwoFormationsAreNamedOnBothSides() {
        var heard = heard(holding(B, Standing.WITH_LEADER, Welcome.NONE, Hello.NONE));
        var problems = new FormationProblems(A, new UUID(8, 8), Standing.WITH_LEADER, members(), heard, 0).all();
        assertThat(problems).singleElement().satisfies(p -> {
            assertThat(p.what()).contains("node-b and node-a belong to different formations");
            assertThat(p.next()).contains("keep one of them", "move state-dir away");
        });
    }

    @Test
    void aClusterThatIsLedHasNothingToSayOfAnEmptyPeer() {
        assertThat(new FormationProblems(A, LOG, Standing.WITH_LEADER, members(), heard(empty(B, 20)), 0).all())
                .isEmpty();
    }

    private static Optional<Entrance> entrance(Hello... greetings) {
        return Bootstrap.entrance("c1", A, NONCE, members(), heard(greetings));
    }

    private static List<Diagnostic> problems(Hello... greetings) {
        return new FormationProblems(A, Hello.NONE, Standing.EMPTY, members(), heard(greetings), 0).all();
    }

    private static SortedSet<NodeId> members() {
        return new TreeSet<>(List.of(A, B, C));
    }

    private static SortedMap<NodeId, Hello> heard(Hello... greetings) {
        var heard = new TreeMap<NodeId, Hello>();
        for (var hello : greetings) {
            heard.put(new NodeId(hello.from()), hello);
        }
        return heard;
    }

    private static Formation founded(Map<String, UUID> founders) {
        return Formation.of("c1", new TreeMap<>(founders));
    }

    private static Hello empty(NodeId from, long nonce) {
        return new Hello(
                from.value(),
                1,
                1,
                new UUID(0, nonce),
                Standing.EMPTY,
                Hello.NONE,
                Welcome.NONE,
                Hello.NONE,
                0,
                new Build(FormatLevels.NEWEST, ""));
    }

    private static Hello holding(NodeId from, Standing standing, Welcome welcome, UUID welcomed) {
        return new Hello(
                from.value(),
                1,
                1,
                new UUID(0, 99),
                standing,
                LOG,
                welcome,
                welcomed,
                0,
                new Build(FormatLevels.NEWEST, ""));
    }
}
