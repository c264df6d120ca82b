package io.genericark.shell.command.cluster;

import io.genericark.config.TimingBudget;
import io.genericark.core.Message;
import io.genericark.core.Timing;
import io.genericark.core.command.Command.ChooseStore;
import io.genericark.core.command.Command.RemoveStore;
import io.genericark.core.command.Command.SetTiming;
import io.genericark.core.command.Settings;
import io.genericark.core.state.ClusterStore;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.ReconfigurationView;
import io.genericark.shell.view.StoreChangeView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Changes the timing of two nodes with a store: removes the store, sets the timing, and adds the store again. A lease by the store's vote
 * depends on the timing, so the cluster accepts a new one only while no store votes.
 *
 * <p>Each step is an ordinary command, which the cluster accepts only when the one before is confirmed. So an interruption leaves two nodes
 * without a store at worst.
 */
final class TimingWithStore {

    private final Ark ark;
    private final CommandSubmitter submitter;
    private final ClusterStore store;
    private final Timing wanted;
    private final WaitOptions wait;

    TimingWithStore(Ark ark, ClusterStore store, Timing wanted, WaitOptions wait) {
        this.ark = ark;
        this.submitter = CommandSubmitter.afterReview(ark);
        this.store = store;
        this.wanted = wanted;
        this.wait = wait;
    }

    int change(ClusterSnapshot before) throws InterruptedException {
        requirePossible(before);
        // said beforehand, because a command that is killed or loses its terminal says nothing more
        ark.printErr(
                "note: the store does not vote during the change, so both nodes must keep running. After an interruption, {}",
                howToGoOn());
        Optional<CommandFailure> rejection = Optional.empty();
        try {
            submitter.quietly(new RemoveStore(store.id()), wait, StoreChangeView::removal);
            rejection = setTiming(before);
            submitter.quietly(new ChooseStore("", address()), wait, StoreChangeView::progress);
        } catch (CommandFailure e) {
            rejection.map(CommandFailure::message).ifPresent(ark::printErr);
            throw e.exit()
                    .failure(
                            "{}\nThe cluster may be without its store, and so without failover. To go on, {}",
                            e.message(),
                            howToGoOn());
        }
        if (rejection.isPresent()) {
            throw rejection
                    .get()
                    .exit()
                    .failure("{}\nThe store {} votes again", rejection.get().message(), store.place());
        }
        return submitter.done(Message.of(
                "the cluster uses {}, and the store {} votes. Next: write that timing into ark.timing in the configuration of each node",
                wanted.words(),
                store.place()));
    }

    /** Returns why the cluster keeps its timing. That is no reason to leave it without its store. */
    private Optional<CommandFailure> setTiming(ClusterSnapshot before) throws InterruptedException {
        try {
            submitter.quietly(
                    Settings.basedOn(before.state(), new SetTiming(wanted)),
                    wait,
                    snapshot -> ReconfigurationView.timing(snapshot, wanted));
            return Optional.empty();
        } catch (CommandFailure e) {
            if (e.exit() != Exit.FAILED && e.exit() != Exit.REFUSED) {
                throw e;
            }
            return Optional.of(e);
        }
    }

    /** Refuses, before the store is removed, whatever is known to fail afterwards. */
    private void requirePossible(ClusterSnapshot snapshot) {
        TimingBudget.refusal(wanted).ifPresent(why -> {
            throw Exit.REFUSED.failure(why);
        });
        if (wanted.leaseMillis() < Timing.STORE.leaseMillis()) {
            throw Exit.REFUSED.failure(
                    "a lease of {} ms is too short while a store votes: when one node fails, the services on the other one could stop."
                            + " Nothing was changed. Next: choose a lease of {} ms or more",
                    wanted.leaseMillis(),
                    Timing.STORE.leaseMillis());
        }
        if (!wait.waits()) {
            throw Exit.REFUSED.failure(
                    "with a store, this command must wait, because it adds the store again at the end. Nothing was changed. Next: leave out --no-wait");
        }

        Plans.requirePossible(snapshot, List.of(new RemoveStore(store.id()), new ChooseStore("next", store.place())));
        for (var node : snapshot.state().nodes().keySet()) {
            if (snapshot.peer(node).filter(peer -> peer.pathsUp() == 0).isPresent()) {
                throw Exit.REFUSED.failure(
                        "{} does not answer, and without the store both nodes are needed. Nothing was changed. Next: ark why {}",
                        node,
                        node);
            }
        }
    }

    /** Empty for the store that the cluster was formed with: only {@code ark.store} has its whole address, with region and endpoint. */
    private String address() {
        return Objects.requireNonNullElse(store.address(), "");
    }

    private Message howToGoOn() {
        var word = address().matches("[\\w/:.-]*") ? address() : "'" + address().replace("'", "'\\''") + "'";
        return Message.of("repeat the command, and then run: {}", ("ark cluster store add " + word).strip());
    }
}
