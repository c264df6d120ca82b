package io.genericark.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.history.OperationId;
import io.genericark.core.kit.PluginJar;
import io.genericark.core.kit.PushedFile;
import io.genericark.diff.FileCopy;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import org.slf4j.event.Level;

/** A client's request to a node. */
public sealed interface AdminRequest {
    /** A request that the node it names answers by itself, with or without quorum. Any node passes it on. */
    sealed interface ToNode extends AdminRequest {
        NodeId node();
    }

    /** How the web UI that runs as a service learns who its users are. The admin server answers these itself. */
    sealed interface Login extends AdminRequest {}

    /** A token that stands for this client's user and permission. */
    record IssueToken() implements Login {}

    /** The user to whom a token was issued. Only for root and the user who runs the node. */
    record RedeemToken(String token) implements Login {}

    /** Records the further requests of this connection under another user. Only for root and the user who runs the node. */
    record ActFor(String user) implements Login {}

    /** Returns the committed state as applied on this node, and the node's own view. */
    record GetSnapshot() implements AdminRequest {}

    /**
     * Run a command of {@code ark} for this terminal. Answered by {@link AdminReply.Printed} lines and {@link AdminReply.Exited}; then the node
     * disconnects. After any other first reply, nothing was done. The {@link CommandRunner} defines the names of styles and languages.
     */
    record Run(
            List<String> words,
            int width,
            String paint,
            String branches,
            String language,
            String zone,
            boolean hasTerminal)
            implements AdminRequest {
        public Run {
            words = List.copyOf(words);
        }
    }

    /**
     * Submit a command and wait for the result.
     *
     * @param timeoutMillis how long to wait for quorum and the answer
     */
    record Submit(
            Command command,
            long timeoutMillis,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String reason) implements AdminRequest, Reasoned {
        public Submit(Command command, long timeoutMillis) {
            this(command, timeoutMillis, "");
        }
    }

    /** A stream of events: those kept with a greater index first, then new ones as they are committed. */
    record Watch(long afterIndex) implements AdminRequest {}

    /**
     * The latest operations that this node knows, without their steps.
     *
     * @param tag only those of this resource and its service; empty for all
     * @param node only those that this node took part in; empty for all
     * @param sinceMillis only those that went on at this time or later
     * @param count how many at most
     */
    record Operations(String tag, String node, long sinceMillis, int count) implements AdminRequest {}

    /** The latest operations that went on in this time, as one node has recorded them. */
    record OperationsBetween(NodeId node, long fromMillis, long untilMillis) implements ToNode {}

    /** The operations with this id, with their steps: more than one only if this node has been in several clusters. */
    record OneOperation(OperationId id) implements AdminRequest {}

    /**
     * The latest lines of a node's log.
     *
     * @param after only lines with a greater number; 0 for all
     * @param before only lines with a smaller number
     * @param level only lines of this level, or of a more severe one
     * @param tag only lines that name this resource, or another one of its hierarchy; empty for all
     * @param count how many at most; an answer has less when they are long
     */
    record Logs(NodeId node, long after, long before, long sinceMillis, Level level, String tag, int count)
            implements ToNode {}

    /** The latest lines that the daemon of a resource has printed on a node. The other fields are as in {@link Logs}, with numbers of their own. */
    record DaemonOutput(NodeId node, Tag tag, long after, long before, long sinceMillis, int count) implements ToNode {}

    /**
     * The latest requests for changes that a node was given.
     *
     * @param count how many at most
     */
    record Audit(NodeId node, long sinceMillis, int count) implements ToNode {}

    /** The worst delays that a node has measured since then. */
    record Measurements(NodeId node, long sinceMillis) implements ToNode {}

    /**
     * What a node has recorded about the protection of services in this time.
     *
     * @param skip how many periods earlier answers have had
     */
    record ProtectionPeriods(NodeId node, long fromMillis, long untilMillis, int skip) implements ToNode {}

    /** What a node has recorded during the drill with this id. */
    record DrillRecording(NodeId node, long drill) implements ToNode {}

    /** How the resources of a node are, and when it checked them. */
    record Checks(NodeId node) implements ToNode {}

    /** Have the owner of a resource in service run the kit's {@code recover}, as after a drift. Answered at once, like {@link Checks}. */
    record Repair(NodeId node, Tag tag) implements ToNode {}

    /** Begin to rehearse these resources on a node. Answered at once, like {@link Rehearsals}. */
    record Rehearse(NodeId node, SortedSet<Tag> tags) implements ToNode {}

    /** The results of a node's rehearsals. */
    record Rehearsals(NodeId node) implements ToNode {}

    /** When a node's preflights have passed. The state has only those that have found a problem. */
    record PassedPreflights(NodeId node) implements ToNode {}

    /** The problems of the last rehearsal of these resources are intended. Answered like {@link Rehearsals}. */
    record AcceptRehearsal(NodeId node, SortedSet<Tag> tags) implements ToNode {}

    /**
     * {@link Inspect} on any node. The first request with this id begins it, and each is answered with {@link AdminReply.Pending} until the
     * result is there.
     */
    record InspectOn(NodeId node, String id, Tag tag, Inspection inspection) implements ToNode {}

    /** {@link Examine} on any node, in the same way as {@link InspectOn}. */
    record ExamineOn(NodeId node, String id, Scope scope) implements ToNode {}

    /**
     * Whether these resources run on a node that does not have them in service; asked in the same way as {@link InspectOn}.
     *
     * @param index the state that the node should have applied, because the resources may be new
     */
    record Probe(NodeId node, String id, long index, SortedSet<Tag> tags) implements ToNode {}

    /** Read the compared files of a resource on a node now; asked in the same way as {@link InspectOn}. */
    record ScanFiles(NodeId node, String id, Tag tag) implements ToNode {}

    /**
     * The compared files of a resource, as a node has last read them. Its standbys ask this.
     *
     * @param known the digest of a listing whose entries the answer may leave out
     */
    record LastFiles(NodeId node, Tag tag, long known) implements ToNode {}

    /** What only nodes ask each other. Answered at once, and not accepted from clients. */
    sealed interface BetweenNodes extends ToNode {}

    /** Make the compared files of a resource on a node equal to those on another; asked in the same way as {@link InspectOn}. */
    record CopyFiles(NodeId node, String id, Tag tag, NodeId from, List<FileCopy> files) implements ToNode {
        public CopyFiles {
            files = List.copyOf(files);
        }
    }

    /** A part of a file that the node has last listed for this resource. */
    record ReadFile(NodeId node, Tag tag, String path, long offset) implements BetweenNodes {}

    /** Write a secret on this node, and have all others follow; answered like {@link Submit}. */
    record SetSecret(String name, String value) implements AdminRequest {
        @Override
        public String toString() {
            return "SetSecret[" + name + "]";
        }
    }

    /** The secrets that a node has, without their values. */
    record Secrets(NodeId node) implements ToNode {}

    /** The value of a secret, if the node has this version. */
    record ReadSecret(NodeId node, String name, String version) implements BetweenNodes {}

    /** The kits that can be used on this node. */
    record Kits() implements AdminRequest {}

    /**
     * One kit of this node by its full name: made on demand, or from the disk as it is now, even if its files have just been copied.
     * Answered like {@link Kits}.
     */
    record OneKit(String name) implements AdminRequest {}

    /**
     * Push a kit from this node's scripts directory to other nodes, as it is on the disk now; answered like
     * {@link Submit}.
     *
     * @param helpers files or directories to push in addition to what it imports, relative to the scripts directory
     * @param to empty for all nodes, also those that join later
     */
    record PushKit(String name, List<String> helpers, SortedSet<NodeId> to, long timeoutMillis)
            implements AdminRequest {
        public PushKit {
            helpers = List.copyOf(helpers);
        }
    }

    /**
     * Which changes of other nodes a push would replace. Without this step, a node that has changed a file does not write the push.
     *
     * @param overwrite the nodes on which the push may replace them
     */
    record ReviewPush(PushKit push, SortedSet<NodeId> overwrite) implements AdminRequest {}

    /**
     * The same question from the pushing node to one node.
     *
     * @param files the hash of each file of the push, by its path
     * @param base the hashes that these files had when the pushing node last took part in a push
     * @param overwrite whether the next push of the kit may replace what is found
     */
    record KitEdits(
            NodeId node, String kit, SortedMap<String, String> files, SortedMap<String, String> base, boolean overwrite)
            implements ToNode {}

    /**
     * Run an action that changes nothing for a resource on this node, with a trace.
     *
     * @param action its name, such as {@code quickCheck}
     * @param timeoutMillis 0 for that of the resource's policy
     */
    record RunKit(Tag tag, String action, long timeoutMillis) implements AdminRequest {}

    /** The script kits of this node with their files, as they are on the disk now. */
    record KitFiles() implements AdminRequest {}

    /**
     * Write a kit to this node's scripts directory, and push it to other nodes; answered like {@link Submit}.
     *
     * @param to empty for all nodes, also those that join later
     */
    record InstallKit(String name, SortedSet<NodeId> to, List<PushedFile> files, long timeoutMillis)
            implements AdminRequest {
        public InstallKit {
            files = List.copyOf(files);
        }
    }

    /** Have a kit inspect a resource on this node, without changing anything. */
    record Inspect(Tag tag, Inspection inspection) implements AdminRequest {}

    /**
     * Run the preflights of this node's resources now; the results are then in the cluster state. They run one after the other, each within
     * the timeout of a check.
     */
    record Examine(Scope scope) implements AdminRequest {}

    /**
     * Form a new cluster of the nodes that are running and empty, although others are missing; the state of those is
     * lost.
     */
    record FormCluster() implements AdminRequest {}

    /** What {@link RecoverCluster} would do. */
    record PlanRecovery() implements AdminRequest {}

    /**
     * Continue the cluster from this node's disk alone. The node starts again, so the answer may be lost.
     *
     * @param lastIndex of the plan that was confirmed
     */
    record RecoverCluster(
            long lastIndex,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String reason) implements AdminRequest, Reasoned {}

    /** Shut another node down with the fencing kit. Answered when the kit has finished. */
    record Fence(
            NodeId node,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String reason) implements AdminRequest, Reasoned {}

    /** A request that may say why it is made, for the audit. An empty reason is not sent. */
    interface Reasoned {
        String reason();
    }

    /** Which preflights to run. */
    enum Scope {
        ALL,
        /** Only the preflights of resources whose kits use AWS. */
        AWS
    }

    /** The printed time budget and the effective configuration. */
    record Configuration() implements AdminRequest {}

    /** The jars and zips of this node's plugins directory. */
    record Plugins() implements AdminRequest {}

    /**
     * Change a plugin on this node, without disturbing what is in service.
     *
     * @param subject INSTALL, UPGRADE: the absolute path of a file of this machine; else the plugin's id or file name
     */
    record ChangePlugin(PluginChange change, String subject) implements AdminRequest {}

    /** A plugin change with options. It is a request of its own, as a node of 0.7.0 expects. */
    record ChangePluginWith(ChangePlugin change, PluginOptions options) implements AdminRequest {}

    /**
     * How to change a plugin.
     *
     * @param skipped nodes that do not run, and follow when they start
     * @param force accept a jar with errors in its code, or one that does not fit the parameters of resources that are out of service
     */
    record PluginOptions(boolean allNodes, SortedSet<NodeId> skipped, boolean force) {
        public static final PluginOptions NONE = new PluginOptions(false, Collections.emptySortedSet(), false);
    }

    /** What nodes ask each other while a plugin is changed on all of them. */
    sealed interface PluginStep extends BetweenNodes {}

    /** A part of a jar that the node has. */
    record ReadJar(NodeId node, PluginJar jar, long offset) implements PluginStep {}

    /** Begin to try a change, or say how far the trial is. Changes nothing that the node uses. */
    record TryPlugin(NodeId node, PluginProposal proposal) implements PluginStep {}

    /**
     * A change of a plugin that is not committed yet.
     *
     * @param attempt differs for each command of an operator
     * @param from the node that has the jar
     * @param index the state to try it against
     * @param jar {@link PluginJar#NONE} to uninstall it
     */
    record PluginProposal(
            String attempt, NodeId from, long index, PluginChange change, String id, PluginJar jar, boolean force) {}

    /** Whether the node uses the plugin as the change with this number has set it. */
    record PluginInUse(NodeId node, String id, long number) implements PluginStep {}

    /** What to do with a plugin. */
    enum PluginChange {
        INSTALL,
        UPGRADE,
        ENABLE,
        DISABLE,
        UNINSTALL,
        ROLLBACK;

        /** The name in lower case, as it appears in commands and messages. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The kinds of inspection. */
    enum Inspection {
        QUICK_CHECK,
        DEEP_CHECK,
        PLAN,
        PREFLIGHT,
        TRACE,
        SNAPSHOT
    }
}
