package io.genericark.node.membership;

import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.common.TimingInForce;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tells the cluster whether this node can work with a timing that an operator has proposed. Repeats the answer until the state shows it, so
 * that a lost proposal does no harm.
 */
public final class TimingAnswers {
    static final Duration INTERVAL = Duration.ofMillis(500);

    private final NodeSettings settings;
    private final Supplier<ClusterState> state;
    private final Consumer<Command> propose;

    public TimingAnswers(NodeSettings settings, Supplier<ClusterState> state, Consumer<Command> propose) {
        this.settings = settings;
        this.state = state;
        this.propose = propose;
    }

    public void tick() {
        var now = state.get();
        var change = now.reconfiguration().timing();
        var node = now.nodes().get(settings.self());
        if (change != null
                && change.proposes(change.to())
                && node != null
                && node.presence().mayAct()
                && !change.agreed().contains(settings.self())) {
            propose.accept(new Command.AnswerTiming(
                    settings.self(),
                    node.incarnation(),
                    change.to(),
                    TimingInForce.objection(settings, change.from(), change.to())));
        }
    }
}
