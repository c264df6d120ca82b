package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.AnswerText;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitHosts;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs an action that changes nothing for {@code ark kit run}, in this node's kit-host: only that sees the resource's processes and state. Blocks. */
record TracedActions(NodeId self, KitHosts kitHosts) {
    private static final long LOADED_WITHIN_SECONDS = 60;
    private static final long LONGEST_MILLIS = TimeUnit.HOURS.toMillis(1);

    AdminReply run(ClusterState state, AdminRequest.RunKit run) {
        var resource = state.resources().get(run.tag());
        if (resource == null) {
            return new AdminReply.Failed(
                    Failure.NOT_FOUND, Message.of("there is no resource {}. Next: ark resource list", run.tag()));
        }
        var action = Arrays.stream(KitAction.values())
                .filter(each -> each.word().equals(run.action()) && !each.changes())
                .filter(each -> each != KitAction.PREFLIGHT) // leaves the requested one
                .findFirst();
        if (action.isEmpty()) {
            return new AdminReply.Failed(
                    Failure.REFUSED, Message.of("a node does not run {} on request", run.action()));
        }
        try {
            var unusable = whyUnusable(KitCompatibility.baseName(resource.kit()));
            return unusable.isPresent()
                    ? new AdminReply.Failed(Failure.NOT_FOUND, unusable.get())
                    : run(state, resource, action.get(), run.timeoutMillis());
        } catch (ExecutionException | TimeoutException e) {
            return new AdminReply.Failed(
                    Failure.UNAVAILABLE,
                    Message.of(
                            "kit {} was not loaded: {}. Next: try again",
                            resource.kit(),
                            Message.unstructured(KitAnswers.whyMissing(e))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AdminReply.Failed(Failure.UNAVAILABLE, Message.of("the node is stopping"));
        }
    }

    /** Reads the files again, which may just have been saved. The last good version of a broken file is not what its author wants to run. */
    private Optional<Message> whyUnusable(String kit)
            throws InterruptedException, ExecutionException, TimeoutException {
        var described = kitHosts.describe(kit).get(LOADED_WITHIN_SECONDS, TimeUnit.SECONDS);
        if (described.kit().isEmpty()) {
            return Optional.of(Message.unstructured(described.reason()));
        }
        return kitHosts.kits().refused().stream()
                .filter(file -> file.file().equals(described.kit().get().source()))
                .findFirst()
                .map(file -> Message.of(
                        "{} cannot be used: {}. Next: ark kit lint {}",
                        file.file(),
                        Message.unstructured(file.reason()),
                        kit));
    }

    private AdminReply run(ClusterState state, Resource resource, KitAction action, long askedMillis)
            throws InterruptedException {
        var usualMillis = resource.policy()
                .timeoutMillis(
                        action == KitAction.DEEP_CHECK || action == KitAction.PREPARE_MOVE
                                ? Action.RESTORE
                                : Action.QUICK_CHECK);
        var millis = askedMillis > 0 ? Math.min(askedMillis, LONGEST_MILLIS) : usualMillis;
        var parameters = action.isReadOnly() || action == KitAction.DATA_CHECK
                ? state.placementOf(resource.tag()).parametersOn(self, resource)
                : resource.parametersOn(self); // of the next restore
        var log = new CopyOnWriteArrayList<AdminReply.KitLogLine>();
        var finished = KitAnswers.await(
                kitHosts.trace(
                        resource,
                        action,
                        parameters,
                        millis,
                        line -> log.add(new AdminReply.KitLogLine(line.level().name(), line.text()))),
                millis);
        return new AdminReply.KitRan(
                finished.outcome().name(),
                finished.reason(),
                finished.warning(),
                finished.durationMillis(),
                log,
                AnswerText.all(finished));
    }
}
