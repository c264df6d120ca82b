package io.genericark.core.rules.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.ClusterStore;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeAddress;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.Reconfiguration;
import io.genericark.core.state.StoreTiming;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoreCommandsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final String STORE = "s1";

    private ClusterState state = ClusterState.EMPTY;

    private CommandResult apply(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        state = applied.state();
        return applied;
    }

    private void accepts(Command command) {
        assertThat(apply(command).refusal()).isNull();
    }

    private void refuses(Command command, String why) {
        assertThat(apply(command).refusal())
                .satisfies(refusal -> assertThat(refusal.text()).contains(why));
    }

    private MembershipState membership(NodeId node) {
        return Objects.requireNonNull(state.nodes().get(node)).presence();
    }

    private static Command suspect(NodeId author, NodeId target, long number) {
        return new Command.Suspect(author, 1, target, 1, number);
    }

    @BeforeEach
    void twoNodesAndAStore() {
        var members = new TreeMap<NodeId, NodeRole>();
        members.put(A, NodeRole.VOTER);
        members.put(B, NodeRole.VOTER);
        accepts(new Command.Form("test", Timing.STORE, members));
        accepts(new Command.AddStore(STORE, StoreTiming.DEFAULT));
        accepts(new Command.Join(A, 1));
        accepts(new Command.Join(B, 1));
    }

    private void bothConfirmTheVoters() {
        accepts(new Command.ConfirmVoters(A, 1, state.votersVersion()));
        accepts(new Command.ConfirmVoters(B, 1, state.votersVersion()));
    }

    @Test
    void twoOfThreeVotersAreAMajority() {
        assertThat(state.majority()).isEqualTo(2);
        assertThat(state.voters()).containsExactly(A, B);
    }

    @Test
    void aNodeIsLostWhenTheOtherOneSuspectsItAndHasTheVote() {
        accepts(suspect(A, B, 1));
        assertThat(membership(B)).isEqualTo(MembershipState.JOINED);
        accepts(new Command.HasVote(A, STORE, 1));
        assertThat(membership(B)).isEqualTo(MembershipState.LOST);
    }

    @Test
    void theVoteOfOneNodeDoesNotHelpTheSuspicionOfTheOther() {
        accepts(new Command.HasVote(A, STORE, 1));
        accepts(suspect(B, A, 1));
        assertThat(membership(A)).isEqualTo(MembershipState.JOINED);
    }

    @Test
    void whatTheLogLearnsLateAboutAnEarlierVoteIsIgnored() {
        accepts(suspect(B, A, 1));
        accepts(new Command.HasVote(A, STORE, 2));
        refuses(new Command.HasVote(B, STORE, 1), "vote 1 of the store is over");
        accepts(new Command.GivesVote(A, STORE, 2));
        refuses(new Command.HasVote(A, STORE, 2), "vote 2 of the store is over");
        refuses(new Command.GivesVote(A, STORE, 2), "vote 2 of the store is over");
        refuses(new Command.HasVote(B, "another", 9), "the store another is not a voter");
        assertThat(state.store()).isEqualTo(new ClusterStore(STORE, StoreTiming.DEFAULT, null, 2, null));
        assertThat(membership(A)).isEqualTo(MembershipState.JOINED);
    }

    @Test
    void aVoteThatIsGivenBackBeforeTheLogKnewOfItIsOver() {
        accepts(new Command.GivesVote(A, STORE, 1));
        refuses(new Command.HasVote(A, STORE, 1), "vote 1 of the store is over");
    }

    @Test
    void aLossIsNotConfirmedWhileNoOtherNodeHasTheVote() {
        accepts(suspect(B, A, 1));
        refuses(new Command.ConfirmLost(A, 1, "an operator"), "no other node has the vote of the store");
        accepts(new Command.HasVote(A, STORE, 1));
        refuses(new Command.ConfirmLost(A, 1, "an operator"), "no other node has the vote of the store");
    }

    @Test
    void theStoreBecomesAVoterOnceTheLastChangeIsConfirmed() {
        refuses(new Command.AddStore("s2", StoreTiming.DEFAULT), "the store s1 is a voter already");
        refuses(new Command.RemoveStore(STORE), "not yet confirmed");
        bothConfirmTheVoters();
        accepts(new Command.RemoveStore(STORE));
        assertThat(state.store()).isNull();
        refuses(new Command.AddStore(STORE, StoreTiming.DEFAULT), "the store s1 has not been chosen");
        bothFind("s2");
        refuses(new Command.AddStore("s2", StoreTiming.DEFAULT), "not yet confirmed");
        bothConfirmTheVoters();
        accepts(new Command.AddStore("s2", StoreTiming.DEFAULT));
        assertThat(state.store()).isEqualTo(new ClusterStore("s2", StoreTiming.DEFAULT, null, 0, "/mnt/s2"));
        assertThat(state.reconfiguration()).isEqualTo(Reconfiguration.NONE);
    }

    private void bothFind(String id) {
        accepts(new Command.ChooseStore(id, "/mnt/" + id));
        refuses(new Command.AddStore(id, StoreTiming.DEFAULT), "has not been chosen");
        accepts(new Command.AnswerStore(A, 1, id, ""));
        accepts(new Command.AnswerStore(B, 1, id, ""));
    }

    @Test
    void anotherStoreTakesTheSeatOfTheFirstOneWhenBothNodesHaveFoundIt() {
        accepts(new Command.ChooseStore("s2", "/mnt/s2"));
        accepts(new Command.AnswerStore(A, 1, "s2", ""));
        refuses(new Command.AnswerStore(A, 1, "s2", ""), "not asked");
        accepts(new Command.AnswerStore(B, 1, "s2", ""));
        assertThat(state.store()).as("the voters are not confirmed yet").isNotNull();
        bothConfirmTheVoters();
        assertThat(state.store()).isNull();
        refuses(new Command.AddStore("s2", StoreTiming.DEFAULT), "not yet confirmed");
        bothConfirmTheVoters();
        accepts(new Command.AddStore("s2", StoreTiming.DEFAULT));
    }

    @Test
    void aNodeThatCannotUseTheNewStoreKeepsTheFirstOneVoting() {
        bothConfirmTheVoters();
        accepts(new Command.ChooseStore("s2", "/mnt/s2"));
        accepts(new Command.AnswerStore(A, 1, "s2", ""));
        accepts(new Command.AnswerStore(B, 1, "s2", "there is no /mnt/s2"));
        assertThat(state.reconfiguration().store()).isNull();
        assertThat(state.store()).isNotNull();
        assertThat(state.events().getLast().text()).contains("b cannot use /mnt/s2: there is no /mnt/s2");
    }

    @Test
    void aStoreIsChosenWhileBothNodesTakePart() {
        accepts(suspect(A, B, 1));
        refuses(new Command.ChooseStore("s2", "/mnt/s2"), "does not take part");
    }

    /** One that has not heard of the removal may still act by the vote that it had. */
    @Test
    void aLossIsNotConfirmedUntilBothNodesKnowThatTheStoreIsRemoved() {
        bothConfirmTheVoters();
        accepts(new Command.RemoveStore(STORE));
        accepts(suspect(B, A, 1));
        refuses(new Command.ConfirmLost(A, 1, "an operator"), "not yet confirmed");
        bothConfirmTheVoters();
        accepts(new Command.ConfirmLost(A, 1, "an operator"));
    }

    @Test
    void aThirdNodeCanBeAddedWhenTheStoreHasLeftItsSeat() {
        bothConfirmTheVoters();
        accepts(new Command.AddNode(C, NodeRole.VOTER, new NodeAddress("c:1", List.of("c:2")), new TreeMap<>(), null));
        refuses(new Command.AddVoter(C, NodeRole.VOTER), "while it votes neither can be removed");
        accepts(new Command.RemoveStore(STORE));
        bothConfirmTheVoters();
        accepts(new Command.AddVoter(C, NodeRole.VOTER));
    }

    @Test
    void theStoreStaysWhileItIsNeededForQuorum() {
        bothConfirmTheVoters();
        accepts(new Command.HasVote(A, STORE, 1));
        accepts(suspect(A, B, 1));
        refuses(new Command.RemoveStore(STORE), "there would be no quorum");
    }

    /** A node that was removed and is started again would keep the vote from the one that stays. */
    @Test
    void theTwoNodesStayTheSameWhileTheStoreVotes() {
        bothConfirmTheVoters();
        accepts(new Command.HasVote(A, STORE, 1));
        accepts(suspect(A, B, 1));
        refuses(new Command.RemoveVoter(B), "while it votes neither can be removed");
        refuses(new Command.RemoveNode(B), "while it votes neither can be removed");
    }
}
