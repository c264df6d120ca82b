package io.genericark.core.node;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.resource.Action;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** What a node knows about one of its resources. */
public sealed interface LocalState {
    /** No part of the resource runs on this node. */
    public record Out(String reason) implements LocalState {}

    /** The outcome of an action is unknown: run quickCheck first. */
    public record Unsure(String reason) implements LocalState {}

    /**
     * A restore has reported success: a quickCheck shows whether the resource is in service.
     *
     * @param startedNanos when the restore began
     * @param untilNanos when the time of the restore is over, which includes that a check confirms it
     * @param warning what the restore warned of
     * @param note what the first check that did not confirm it found; empty before that
     */
    public record Restored(long startedNanos, long untilNanos, long nextCheckNanos, String warning, Message note)
            implements LocalState {
        @Override
        public String reason() {
            return note.text();
        }
    }

    /** The resource was left running while this node was stopped: a quickCheck shows whether it still runs. */
    public record Adopted(String reason) implements LocalState {}

    /**
     * A recover has ended: a quickCheck shows whether it helped.
     *
     * @param untilNanos until when a check that fails is repeated
     * @param warning of the recover
     */
    public record Recovered(long untilNanos, long nextCheckNanos, String reason, String warning)
            implements LocalState {}

    /** A check found the resource not in service, but a part of it may run: only a remove makes it {@code Out}. */
    public record NotIn(String reason) implements LocalState {}

    /**
     * In service.
     *
     * @param sinceNanos when it came into service
     * @param warning what the operator should know nevertheless
     * @param drift the detail that the last quickCheck found wrong; null when there is none
     */
    record In(
            long sinceNanos,
            long nextCheckNanos,
            Message warning,
            @Nullable Drift drift) implements LocalState {
        @Override
        public String reason() {
            return drift == null ? "" : drift.what();
        }

        public boolean isRepairPending() {
            return drift != null && drift.repair() == Repair.PENDING;
        }

        In repairing() {
            return new In(
                    sinceNanos, nextCheckNanos, warning, drift == null ? null : new Drift(drift.what(), Repair.TRIED));
        }
    }

    /**
     * The service has not answered since its start, and has failed on every other node; see {@code SilentService}.
     *
     * @param untilNanos until when it stays
     * @param why there was no answer
     */
    public record Silent(long untilNanos, long nextCheckNanos, String why) implements LocalState {
        public Silent checkedNextAt(long nanos) {
            return new Silent(untilNanos, nanos, why);
        }

        @Override
        public String reason() {
            return message().text();
        }

        Message message() {
            return Message.of(MessageId.SILENT_SERVICE_STAYS, Message.unstructured(why));
        }
    }

    /**
     * An action failed, or the service hangs.
     *
     * @param note the reason for the status
     */
    record Failed(Action action, String reason, Message note) implements LocalState {
        public Failed(Action action, String reason) {
            this(action, reason, Message.dynamic(reason));
        }

        /** The service has left this many checks in a row unanswered. */
        public static Failed hung(int checks, String why) {
            return new Failed(
                    Action.QUICK_CHECK,
                    "no answer, " + checks + " in a row: " + why,
                    Message.of(MessageId.SERVICE_SILENT, checks, Message.unstructured(why)));
        }
    }

    /** A maintenance holds back the reaction to a failure, which is {@link Failed} or {@link NotStarted}; see {@code DeferredFailure}. */
    public record Deferred(LocalState failure, long nextCheckNanos) implements LocalState {
        @Override
        public String reason() {
            return failure.reason();
        }
    }

    /** An action failed, and nothing of the resource runs here: there is nothing to remove. */
    public record NotStarted(Action action, String reason) implements LocalState {}

    /**
     * A restore has given way to another node, and there is nothing to remove.
     *
     * @param waitsUntilNanos until when the report may wait for the other restores of the hierarchy
     */
    public record GaveWay(long waitsUntilNanos, String reason, ActionResult.GaveWay when) implements LocalState {}

    /**
     * The resource is being taken out of service; see {@code StopRule}.
     *
     * @param sinceNanos when its remove or its release ended
     * @param untilNanos until when a probe that does not find it stopped is repeated
     * @param before its state when this attempt began
     * @param reason why this attempt or the last one has failed; empty if none has
     * @param warning of the remove; its failure while that is {@linkplain StopProgress.Remove#DOUBTFUL doubtful}
     */
    @RecordBuilder
    public record Stopping(
            StopProgress progress,
            long sinceNanos,
            long nextProbeNanos,
            long untilNanos,
            LocalState before,
            String reason,
            String warning)
            implements LocalState, LocalStateStoppingBuilder.With {

        /** Starts the probes, of which the first is due now. */
        public Stopping probing(long now, long until) {
            return with().sinceNanos(now).nextProbeNanos(now).untilNanos(until).build();
        }

        /** Whether the guard has yet to answer. */
        public boolean isReleasing() {
            return progress.release() == StopProgress.Release.RUNNING;
        }

        /** Whether something shows that its kit has not stopped it. */
        public boolean hasFailed() {
            return !failure().isEmpty() || progress.after() == StopProgress.Probe.HEALTHY;
        }

        /** The reason, or else the failure that the check has yet to judge. */
        public String failure() {
            return progress.remove() == StopProgress.Remove.DOUBTFUL ? warning : reason;
        }
    }

    /** The resource could not be stopped, or it is unknown whether it has ended. */
    record Blocked(long nextRemoveNanos, String reason) implements LocalState {}

    /** A detail of a resource in service that {@code recover} should repair. */
    record Drift(String what, Repair repair) {}

    /** Whether {@code recover} was started for what a check found. */
    enum Repair {
        PENDING,
        TRIED
    }

    /** Why the resource is in this state; empty when there is nothing to explain. */
    String reason();

    /** The name of the state in the reports of a node. */
    default String name() {
        return switch (this) {
            case Out _ -> "OUT";
            case Unsure _, Restored _, Adopted _, Recovered _, Silent _ -> "UNSURE";
            case NotIn _ -> "NOT_IN";
            case In _ -> "IN";
            case Failed _, Deferred _ -> "FAILED";
            case NotStarted _, GaveWay _ -> "NOT_STARTED";
            case Stopping stop -> stop.reason().isEmpty() ? "UNSURE" : "FORCED";
            case Blocked _ -> "BLOCKED";
        };
    }
}
