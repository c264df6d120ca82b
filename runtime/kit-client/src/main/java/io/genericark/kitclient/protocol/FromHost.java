package io.genericark.kitclient.protocol;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.genericark.api.DataCheck;
import io.genericark.api.NodeCheck;
import io.genericark.api.Plannable;
import io.genericark.api.Preflight;
import io.genericark.api.Replicable;
import io.genericark.api.Traceable;
import java.util.List;
import java.util.Optional;
import org.slf4j.event.Level;

/** The messages from the kit-host to the node. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = FromHost.Started.class, name = "started"),
    @JsonSubTypes.Type(value = FromHost.Ready.class, name = "ready"),
    @JsonSubTypes.Type(value = FromHost.Described.class, name = "described"),
    @JsonSubTypes.Type(value = FromHost.Queued.class, name = "queued"),
    @JsonSubTypes.Type(value = FromHost.Finished.class, name = "finished"),
    @JsonSubTypes.Type(value = FromHost.LogLine.class, name = "log")
})
public sealed interface FromHost {

    /** The kit-host's first message: from now on it answers each action by its deadline, also while it loads kits. */
    record Started() implements FromHost {}

    /**
     * The usable kits. Sent once at the start, and again for each {@code describe}.
     *
     * @param kits by name
     * @param refused files that look like kits and cannot be used
     * @param families kits that are created on demand
     * @param unloaded further kits, which are loaded on demand
     * @param warnings about the scripts directory
     * @param heldBack the tags of the resources that keep the previous version of their kit, because the installed one would harm them
     */
    record Ready(
            List<KitInfo> kits,
            List<RefusedFile> refused,
            List<KitFamily> families,
            List<UnloadedKit> unloaded,
            List<FileWarning> warnings,
            List<String> heldBack)
            implements FromHost {
        /** No kits, as before the first message of a host. */
        public static final Ready NOTHING = new Ready(List.of(), List.of(), List.of(), List.of());

        public Ready {
            kits = List.copyOf(kits);
            refused = List.copyOf(refused);
            families = List.copyOf(families);
            unloaded = List.copyOf(unloaded);
            warnings = List.copyOf(warnings);
            heldBack = List.copyOf(heldBack);
        }

        /** Creates a message that has no warnings. */
        public Ready(
                List<KitInfo> kits, List<RefusedFile> refused, List<KitFamily> families, List<UnloadedKit> unloaded) {
            this(kits, refused, families, unloaded, List.of(), List.of());
        }

        /** The names of its loaded kits that the other kit-host neither has nor could load. */
        public List<String> kitsUnknownTo(Ready other) {
            var known = other.kits.stream().map(kit -> kit.descriptor().name()).toList();
            return kits.stream()
                    .map(kit -> kit.descriptor().name())
                    .filter(name -> !known.contains(name) && !other.isUnloaded(name))
                    .toList();
        }

        /** Whether the kit exists, and is yet to be loaded. */
        public boolean isUnloaded(String name) {
            return unloaded.stream().anyMatch(kit -> kit.name().equals(name));
        }
    }

    /**
     * The answer to one {@code describeKit}.
     *
     * @param number of the question
     * @param kit the description of the kit; empty when it cannot be used
     * @param reason why it cannot be used; otherwise empty
     */
    record Described(long number, Optional<KitInfo> kit, String reason) implements FromHost {}

    /** An action waits for another one of its resource, so its time has not begun. Repeated as long as it does. */
    record Queued(long actionId) implements FromHost {}

    /**
     * An action has ended. Nothing of it runs any more, except what a successful restore or recover put in service, or the thread of an
     * inspection that ignores its interruption.
     *
     * @param outcome its outcome
     * @param reason why it is not OK or HEALTHY; otherwise empty
     * @param warning a problem to check although it is OK or HEALTHY; otherwise empty
     * @param durationMillis how long it ran
     * @param plan the result of PLAN
     * @param traces the result of TRACE
     * @param findings the result of PREFLIGHT, DEEP_PREFLIGHT, REQUIREMENTS, STANDBY_CHECK and FENCE_CHECK
     * @param copies the result of DATA_CHECK
     * @param snapshot the result of SNAPSHOT; otherwise empty
     * @param leftovers processes that a successful REMOVE left running and that were then killed
     * @param position the result of POSITION; empty if the node has no data
     * @param primary the result of LEAD
     * @param verdict the result of NODE_CHECK
     * @param files the result of COMPARED_FILES
     * @param observation for RESTORE, RECOVER, QUICK_CHECK and REMOVE, unless the kit was not called
     * @param mark after a start or a passed check of a resource with a data directory
     */
    record Finished(
            long actionId,
            Outcome outcome,
            String reason,
            String warning,
            long durationMillis,
            Optional<Plannable.Plan> plan,
            List<Traceable.Trace> traces,
            List<Preflight.Finding> findings,
            List<DataCheck.Copy> copies,
            String snapshot,
            List<String> leftovers,
            Optional<Replicable.Position> position,
            Optional<Replicable.Status> primary,
            Optional<NodeCheck.Verdict> verdict,
            List<String> files,
            Optional<Observation> observation,
            Optional<WrittenMark> mark)
            implements FromHost {
        /** The result of an action that is about neither replication nor the health of the node. */
        public Finished(
                long actionId,
                Outcome outcome,
                String reason,
                String warning,
                long durationMillis,
                Optional<Plannable.Plan> plan,
                List<Traceable.Trace> traces,
                List<Preflight.Finding> findings,
                List<DataCheck.Copy> copies,
                String snapshot,
                List<String> leftovers) {
            this(
                    actionId,
                    outcome,
                    reason,
                    warning,
                    durationMillis,
                    plan,
                    traces,
                    findings,
                    copies,
                    snapshot,
                    leftovers,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty());
        }

        public Finished {
            leftovers = List.copyOf(leftovers);
            traces = List.copyOf(traces);
            findings = List.copyOf(findings);
            copies = List.copyOf(copies);
            files = List.copyOf(files);
        }
    }

    /** A line that a kit wrote to its log. */
    record LogLine(long actionId, String tag, Level level, String text) implements FromHost {}
}
