package io.genericark.node.plugins;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.PluginProgress;
import io.genericark.admin.AdminReply.PluginProgress.Stage;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminRequest.PluginStep;
import io.genericark.core.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks nodes how far they are until they have ended a step: a peer call must be answered within about a second. Blocks. */
record NodePolls(PluginPorts.Cluster cluster, Function<PluginStep, AdminReply> peers) {
    static final PluginProgress NOT_RUNNING = PluginProgress.of(Stage.FAILED, "ark is not running");

    private static final Logger LOG = LoggerFactory.getLogger(NodePolls.class);
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(30);

    /** The last answer of each node. One that stops or stays silent has failed. */
    SortedMap<NodeId, PluginProgress> untilAllEnded(
            List<NodeId> nodes, Function<NodeId, PluginStep> question, Duration longest) throws InterruptedException {
        return poll(nodes, question, longest, _ -> false);
    }

    /** Polls the nodes until all are done, one has failed, or the time is up. */
    SortedMap<NodeId, PluginProgress> untilOneFailed(
            List<NodeId> nodes, Function<NodeId, PluginStep> question, Duration longest) throws InterruptedException {
        return poll(nodes, question, longest, answers -> has(answers, Stage.FAILED));
    }

    private SortedMap<NodeId, PluginProgress> poll(
            List<NodeId> nodes,
            Function<NodeId, PluginStep> question,
            Duration longest,
            Predicate<Collection<PluginProgress>> isDecided)
            throws InterruptedException {
        var start = System.nanoTime();
        var answers = new TreeMap<NodeId, PluginProgress>();
        var heard = new HashMap<NodeId, Long>();
        while (true) {
            for (var node : nodes) {
                var last = answers.get(node);
                if (last == null || last.stage() == Stage.WORKING) {
                    var step = question.apply(node);
                    var reply = peers.apply(step);
                    if (reply instanceof PluginProgress) {
                        heard.put(node, System.nanoTime());
                    }
                    var progress = reply instanceof PluginProgress given
                            ? given
                            : silent(node, reply, heard.getOrDefault(node, start));
                    answers.put(node, progress);
                    log(step, progress);
                }
            }
            if (!has(answers.values(), Stage.WORKING)
                    || isDecided.test(answers.values())
                    || System.nanoTime() - start > longest.toNanos()) {
                return answers;
            }
            Thread.sleep(INTERVAL);
        }
    }

    private static void log(PluginStep step, PluginProgress progress) {
        if (progress.stage() == Stage.DONE && step instanceof AdminRequest.TryPlugin(var node, var proposal)) {
            LOG.info("plugin {} has passed its trial on {}", proposal.id(), node);
        }
    }

    private PluginProgress silent(NodeId id, AdminReply reply, long heardNanos) {
        var node = cluster.state().nodes().get(id);
        if (node == null || !node.presence().mayAct()) {
            return NOT_RUNNING;
        }
        return PluginProgress.of(
                System.nanoTime() - heardNanos > LONGEST_SILENCE.toNanos() ? Stage.FAILED : Stage.WORKING,
                reply instanceof AdminReply.Failed failed ? failed.text() : "its answer was unexpected");
    }

    private static boolean has(Collection<PluginProgress> answers, Stage stage) {
        return answers.stream().anyMatch(answer -> answer.stage() == stage);
    }
}
