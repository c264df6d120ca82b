package io.genericark.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.genericark.api.ParameterSpec.Bounds;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Traceable.Trace;
import io.genericark.audit.AuditEntry;
import io.genericark.codec.SubmitResult;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.Operation;
import io.genericark.core.kit.PluginJar;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.state.ClusterState;
import io.genericark.diff.FileListing;
import io.genericark.logging.LogLine;
import io.genericark.rehearsal.RehearsalDay;
import io.genericark.rehearsal.RehearsedResource;
import io.genericark.timing.Delays;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node's reply. */
public sealed interface AdminReply {
    record Snapshot(ClusterState state, NodeReport node) implements AdminReply {}

    /** Output of a command that the node runs. */
    record Printed(Destination stream, String text) implements AdminReply {
        /** Standard output or standard error. */
        public enum Destination {
            OUT,
            ERR
        }
    }

    record Exited(int code) implements AdminReply {}

    record Token(String token) implements AdminReply {}

    record User(String name, Permission permission) implements AdminReply {}

    record Submitted(SubmitResult outcome) implements AdminReply {}

    record Event(ClusterEvent event) implements AdminReply {}

    /** @param gaps the times of which this node does not know all operations */
    record History(List<Operation> operations, List<HistoryGap> gaps) implements AdminReply {
        public History {
            operations = List.copyOf(operations);
            gaps = List.copyOf(gaps);
        }
    }

    /**
     * Lines of a log.
     *
     * @param hasEarlier whether there are earlier lines of that kind, which did not fit
     * @param last the number of the newest line of any kind
     */
    record LogLines(List<LogLine> lines, boolean hasEarlier, long last) implements AdminReply {
        public LogLines {
            lines = List.copyOf(lines);
        }
    }

    record Audited(List<AuditEntry> entries) implements AdminReply {
        public Audited {
            entries = List.copyOf(entries);
        }
    }

    record Measured(Delays delays) implements AdminReply {}

    /** @param more whether further periods did not fit into this answer */
    record RecordedProtection(List<ProtectionPeriod> periods, boolean more) implements AdminReply {
        public RecordedProtection {
            periods = List.copyOf(periods);
        }
    }

    /** @param awsCalls the text of the file in which the kit-host records its calls to AWS */
    record RecordedDrill(String awsCalls, List<Gap> gaps) implements AdminReply {
        /** A time without an answer to the probe, which ended at this wall-clock time. */
        public record Gap(long endMillis, long millis) {}
    }

    record Checked(SortedMap<Tag, NodeReport.LocalReport> resources) implements AdminReply {}

    /** @param atMillis when the last preflight of each resource ended, if it checked everything and found no problem */
    record Preflighted(SortedMap<Tag, Long> atMillis) implements AdminReply {}

    /** @param pending the resources whose rehearsal was asked for and has not ended */
    record Rehearsed(SortedSet<Tag> pending, List<RehearsedResource> resources, List<RehearsalDay> days)
            implements AdminReply {
        public Rehearsed {
            resources = List.copyOf(resources);
            days = List.copyOf(days);
        }
    }

    /**
     * The kits of a node.
     *
     * @param families kits that are made on demand and are not in the list
     * @param unloaded shipped kits that are loaded on demand and are not in the list
     */
    record KitList(
            List<Kit> kits,
            List<RefusedKit> refused,
            List<KitFamily> families,
            List<UnloadedKit> unloaded,
            List<KitWarning> warnings)
            implements AdminReply {
        public KitList {
            kits = List.copyOf(kits);
            refused = List.copyOf(refused);
            families = List.copyOf(families);
            unloaded = List.copyOf(unloaded);
            warnings = List.copyOf(warnings);
        }

        /** Creates a list that has no warnings. */
        public KitList(List<Kit> kits, List<RefusedKit> refused, List<KitFamily> families, List<UnloadedKit> unloaded) {
            this(kits, refused, families, unloaded, List.of());
        }

        /** Creates a list in which all kits are loaded. */
        public KitList(List<Kit> kits, List<RefusedKit> refused, List<KitFamily> families) {
            this(kits, refused, families, List.of());
        }

        /** The names of the loaded and the unloaded kits, sorted. */
        public List<String> names() {
            return Stream.concat(kits.stream().map(Kit::name), unloaded.stream().map(UnloadedKit::name))
                    .sorted()
                    .toList();
        }
    }

    /** A file among the scripts that is no kit, or a kit that may not do what its author meant. The text follows the file's path. */
    record KitWarning(String source, String text) {
        public String sentence() {
            return source + " " + text;
        }
    }

    /** A kit whose parameters the node reads when it is asked for {@link AdminRequest.OneKit}. */
    record UnloadedKit(String name, String version, String summary, String source) {}

    /** @param leftOut kits whose files cannot be passed on, with the reason */
    record KitFileList(List<KitWithFiles> kits, List<RefusedKit> leftOut) implements AdminReply {
        public KitFileList {
            kits = List.copyOf(kits);
            leftOut = List.copyOf(leftOut);
        }
    }

    /**
     * The changes that a push would replace.
     *
     * @param files the paths, for each node that has any
     * @param unknown the running nodes that did not say, with the reason
     */
    record KitEdited(SortedMap<NodeId, List<String>> files, SortedMap<NodeId, String> unknown) implements AdminReply {
        public static KitEdited nowhere() {
            return new KitEdited(new TreeMap<>(), new TreeMap<>());
        }
    }

    /**
     * One traced action.
     *
     * @param answer what it has returned in addition to its outcome
     */
    record KitRan(
            String outcome, String reason, String warning, long tookMillis, List<KitLogLine> log, List<String> answer)
            implements AdminReply {
        public KitRan {
            log = List.copyOf(log);
            answer = List.copyOf(answer);
        }
    }

    /** @param level TRACE for a call of {@code ctx}, DEBUG for a line of a call stack, else that of the kit's log */
    record KitLogLine(String level, String text) {}

    /** A script kit with everything that it may import. */
    record KitWithFiles(String name, String version, List<PushedFile> files) {
        public KitWithFiles {
            files = List.copyOf(files);
        }
    }

    /**
     * The result of an inspection by a kit.
     *
     * @param outcome how it ended, such as {@code HEALTHY}
     * @param lines what the kit would do, or the path of a packet
     * @param findings what it checked
     * @param traces the paths of packets
     */
    record Inspected(String outcome, String reason, List<String> lines, List<Finding> findings, List<Trace> traces)
            implements AdminReply {
        public Inspected {
            lines = List.copyOf(lines);
            findings = List.copyOf(findings);
            traces = List.copyOf(traces);
        }

        public Inspected(String outcome, String reason, List<String> lines, List<Finding> findings) {
            this(outcome, reason, lines, findings, List.of());
        }
    }

    /** @param sightings one for each resource of the {@link AdminRequest.Probe} */
    record Probed(List<Sighting> sightings) implements AdminReply {
        public Probed {
            sightings = List.copyOf(sightings);
        }
    }

    record ListedFiles(FileListing listing) implements AdminReply {}

    /**
     * @param content in Base64; empty at the end of the file
     * @param linkTarget empty unless the path is a symbolic link, which is not followed
     */
    record FilePart(String content, String linkTarget) implements AdminReply {}

    /**
     * @param keptIn the directory that has what was replaced; empty if nothing was
     * @param failures why a file was not copied, by its path
     */
    record CopiedFiles(String keptIn, SortedMap<String, String> failures) implements AdminReply {}

    /**
     * @param keyDigest the digests of two nodes can be compared only if this is the same, which it is not while the cluster key is replaced
     * @param versions of the last change of each secret that the node has followed
     */
    record SecretList(long keyDigest, SortedMap<String, HeldSecret> secrets, SortedMap<String, String> versions)
            implements AdminReply {}

    /**
     * @param digest of its name and value, keyed with the cluster key, so that nobody else can test a guess; 0 if it is unusable
     * @param problem why it is unusable; otherwise empty
     */
    record HeldSecret(long digest, String problem) {}

    record SecretValue(String value) implements AdminReply {
        @Override
        public String toString() {
            return "SecretValue";
        }
    }

    /** The check is still running: repeat the request. */
    record Pending() implements AdminReply {}

    /** @param examinations one for each resource of this node whose kit has a preflight */
    record Examined(List<Examination> examinations) implements AdminReply {
        public Examined {
            examinations = List.copyOf(examinations);
        }
    }

    /** The preflight of one resource; outcome, reason and findings as in {@link Inspected}. */
    record Examination(Tag tag, String kit, String outcome, String reason, List<Finding> findings) {
        public Examination {
            findings = List.copyOf(findings);
        }
    }

    /** @param file what the node was started with */
    record Configured(String timing, String configuration, String file) implements AdminReply {}

    record PluginList(List<Plugin> plugins) implements AdminReply {
        public PluginList {
            plugins = List.copyOf(plugins);
        }
    }

    /** @param text what was done */
    record PluginChanged(String text) implements AdminReply {}

    /** @param content in Base64; empty at the end of the file */
    record JarPart(String content) implements AdminReply {}

    /**
     * How far a node is with a step of a plugin change.
     *
     * @param text what it waits for, why it has failed, or the kits that a trial has found
     * @param affected after a trial: the kits that the plugin has there, before or after the change
     * @param installed after a trial: the jar that the change would replace there
     */
    record PluginProgress(Stage stage, String text, List<String> warnings, List<String> affected, PluginJar installed)
            implements AdminReply {
        public PluginProgress {
            warnings = List.copyOf(warnings);
            affected = List.copyOf(affected);
        }

        public static PluginProgress of(Stage stage, String text) {
            return new PluginProgress(stage, text, List.of(), List.of(), PluginJar.NONE);
        }

        /** Whether the step has ended, and how. */
        public enum Stage {
            WORKING,
            DONE,
            FAILED
        }
    }

    /** @param text what was started */
    record ClusterFormed(String text) implements AdminReply {}

    /**
     * What this node's disk holds, and the cluster that would continue from it.
     *
     * @param unconfirmed the entries at the end of the log that are not known to be committed
     * @param keptIn the directory to which the present log would be moved
     */
    record RecoveryPlan(ClusterState held, ClusterState recovered, long lastIndex, long unconfirmed, String keptIn)
            implements AdminReply {}

    /** The fencing kit has confirmed that the machine is off. */
    record Fenced() implements AdminReply {}

    /** The request failed, or its result is unknown. */
    record Failed(Failure failure, @JsonProperty("text") Message message) implements AdminReply {
        /** The message in English. */
        public String text() {
            return message.text();
        }
    }

    /** What the caller may conclude. */
    enum Failure {
        /** The request could not be read; nothing was done. */
        BAD_REQUEST,
        /** No majority was reached; nothing was done. */
        NO_QUORUM,
        /** The request may have been carried out, or may be carried out later; the caller has to check. */
        UNKNOWN,
        NOT_FOUND,
        /** The request is not possible here; the text says why. Nothing was done. */
        REFUSED,
        /** This user may not make the request; the text says who may. Nothing was done. */
        NOT_PERMITTED,
        /** This node cannot serve the request at the moment. */
        UNAVAILABLE
    }

    /**
     * One kit, as it describes itself; {@code needs} is empty if they are not enforced, and {@code releaseMillis} is 0 if its release fits
     * into the release time.
     */
    record Kit(
            String name,
            String version,
            String summary,
            String source,
            List<String> abilities,
            List<String> needs,
            List<Parameter> parameters,
            long restoreTimeoutMillis,
            long removeTimeoutMillis,
            long checkTimeoutMillis,
            long recoverTimeoutMillis,
            long releaseMillis,
            List<Guess> guesses,
            boolean acceptsUndeclared) {
        public Kit {
            guesses = List.copyOf(guesses);
            abilities = List.copyOf(abilities);
            needs = List.copyOf(needs);
            parameters = List.copyOf(parameters);
        }

        /** A kit about which nothing was guessed, and which accepts only what it declares. */
        public Kit(
                String name,
                String version,
                String summary,
                String source,
                List<String> abilities,
                List<String> needs,
                List<Parameter> parameters,
                long restoreTimeoutMillis,
                long removeTimeoutMillis,
                long checkTimeoutMillis,
                long recoverTimeoutMillis,
                long releaseMillis) {
            this(
                    name,
                    version,
                    summary,
                    source,
                    abilities,
                    needs,
                    parameters,
                    restoreTimeoutMillis,
                    removeTimeoutMillis,
                    checkTimeoutMillis,
                    recoverTimeoutMillis,
                    releaseMillis,
                    List.of(),
                    false);
        }
    }

    /** The default of a declaration that a kit lacks, and the code that has decided it; {@code line} is 0 for a whole file. */
    record Guess(String file, int line, String text, String next) {
        public String sentence() {
            return file + (line == 0 ? "" : ":" + line) + ": " + text + ". Next: " + next;
        }
    }

    /**
     * One parameter of a kit; {@code defaultText} is empty when there is none, and {@code choices} when its values cannot be listed.
     *
     * @param advisory whether all this is only the documentation of an agent, which gets any value and no default
     * @param range null if the kit declares none
     */
    record Parameter(
            String name,
            String type,
            boolean required,
            String defaultText,
            String help,
            List<String> choices,
            boolean advisory,

            @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
            Bounds.@Nullable Range range) {
        public Parameter {
            choices = List.copyOf(choices);
        }

        public Parameter(
                String name,
                String type,
                boolean required,
                String defaultText,
                String help,
                List<String> choices,
                boolean advisory) {
            this(name, type, required, defaultText, help, choices, advisory, null);
        }

        public Parameter(
                String name, String type, boolean required, String defaultText, String help, List<String> choices) {
            this(name, type, required, defaultText, help, choices, false);
        }

        public Parameter(String name, String type, boolean required, String defaultText, String help) {
            this(name, type, required, defaultText, help, List.of());
        }

        /** Whether a resource without it is refused. */
        public boolean mustBeGiven() {
            return required && !advisory;
        }
    }

    /** Kits whose names begin with {@code name} and a colon; {@code members} is empty when they cannot be listed. */
    record KitFamily(String name, String source, String summary, List<String> members) {
        public KitFamily {
            members = List.copyOf(members);
        }
    }

    /**
     * One jar or zip of the plugins directory.
     *
     * @param state ENABLED, DISABLED, REPLACED, or MISSING if all nodes should have it
     * @param requires the versions of plugin-api that it needs; empty if not declared
     * @param kits the kits that the kit-host has loaded from it
     * @param problem why it cannot be used; empty when it can
     * @param allNodes whether it was installed on all nodes
     * @param previous the version that a rollback returns to; empty when none is kept
     */
    record Plugin(
            String id,
            String version,
            String file,
            String state,
            String requires,
            List<String> kits,
            String problem,
            boolean allNodes,
            String previous) {
        public Plugin {
            kits = List.copyOf(kits);
        }

        /** Describes a plugin that is installed on one node only and has no previous version. */
        public Plugin(
                String id,
                String version,
                String file,
                String state,
                String requires,
                List<String> kits,
                String problem) {
            this(id, version, file, state, requires, kits, problem, false, "");
        }
    }

    /** A file that looks like a kit and cannot be used. */
    record RefusedKit(String source, String reason) {}
}
