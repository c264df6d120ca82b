package io.genericark.node.execution;

import io.genericark.admin.NodeReport;
import io.genericark.core.Diagnostic;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.FencingOrder;
import io.genericark.core.node.NodeEvent;
import io.genericark.guard.LastWill;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A witness never has a resource, so it starts neither guard nor kit-host: there is nothing to release. An action would time out, but only
 * a node that the cluster takes for a voter is told to start one.
 */
final class WitnessExecutor implements NodeExecutor {
    private static final String STATE = "not needed on a witness";

    private final KitHosts kitHosts;
    private final Consumer<NodeEvent> events;

    /** @param kitHosts is never started, and refuses everything */
    WitnessExecutor(KitHosts kitHosts, Consumer<NodeEvent> events) {
        this.kitHosts = kitHosts;
        this.events = events;
        kitHosts.disable(STATE);
    }

    @Override
    public KitHosts kitHosts() {
        return kitHosts;
    }

    @Override
    public List<Long> processesOf(Tag tag) {
        return List.of();
    }

    @Override
    public OptionalLong leftRunningFrom() {
        return OptionalLong.empty();
    }

    @Override
    public void timing(Timing timing, long longestCallMillis) {}

    @Override
    public void leaveWill(LastWill will) {}

    @Override
    public List<Diagnostic> problems() {
        return List.of();
    }

    @Override
    public NodeReport.Renewals renewals() {
        return new LeaseRecord().report();
    }

    @Override
    public String guardState() {
        return STATE;
    }

    @Override
    public void leaseUntil(long bootNanos, long clockOffsetMillis) {}

    @Override
    public void freeze() {}

    /** Always true: a witness runs nothing that needs a guard. */
    @Override
    public boolean isGuarded() {
        return true;
    }

    @Override
    public void leaveRunning(long index) {}

    @Override
    public void releaseAll(long number, String why) {
        events.accept(new NodeEvent.ReleaseFinished(number, ActionResult.OK));
    }

    @Override
    public void stopped(Tag tag) {}

    @Override
    public void replaceKitHost(String why) {}

    @Override
    public void forceRemove(Tag tag, String why) {
        events.accept(new NodeEvent.ForceRemoveFinished(tag, ActionResult.OK));
    }

    @Override
    public void forgetRelease(Tag tag) {
        events.accept(new NodeEvent.ForceRemoveFinished(tag, ActionResult.OK));
    }

    @Override
    public void fence(List<FencingOrder> orders) {}

    @Override
    public void close() {}
}
