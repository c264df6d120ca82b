package io.genericark.benchmark;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.NodeReport;
import io.genericark.codec.FormatLevels;
import io.genericark.codec.SubmitResult;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.dryrun.DryRun;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The CPU time of what an operator does with 30 and with 300 resources: the shell's work, and the log entries of one replica. The cluster is
 * in memory, so neither a JVM's start nor a kit hides how the work grows. Prints Markdown, and fails if the work grows too fast.
 *
 * <p>With the directory of a checkout as its argument, it prints the {@link CommandTimes} of that checkout instead.
 */
public final class CommandScale implements NodeAccess.Transport {
    private static final int FEW = 10;
    private static final int MANY = 100;
    private static final int MOST_GROWTH = 15;
    private static final int TRIALS = 3;
    private static final List<NodeId> NODES = List.of(new NodeId("node-a"), new NodeId("node-b"), new NodeId("node-c"));
    private static final AdminReply.Kit KIT = new AdminReply.Kit(
            "kit", "1", "", "", List.of(), List.of(), List.of(), 1_000, 1_000, 1_000, 1_000, 0, List.of(), false);

    private ClusterState state = ClusterState.EMPTY;

    private CommandScale() {
        var members = new TreeMap<NodeId, NodeRole>();
        NODES.forEach(node -> members.put(node, NodeRole.VOTER));
        apply(new Command.Form("scale", Timing.DEFAULT, members, 0, FormatLevels.NEWEST));
        NODES.forEach(node -> apply(new Command.Join(node, 1)));
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length > 0) {
            CommandTimes.print(Path.of(args[0]).toRealPath());
            return;
        }
        var few = new ArrayList<Map<String, Long>>();
        var many = new ArrayList<Map<String, Long>>();
        for (var i = 0; i < TRIALS; i++) {
            many.add(new CommandScale().trial(MANY));
            few.add(new CommandScale().trial(FEW));
        }
        System.out.println("| | 30 resources, ms | 300 resources, ms | ratio |");
        System.out.println("|---|---|---|---|");
        var worst = 0.0;
        for (var work : few.getFirst().keySet()) {
            var ratio = least(many, work) / least(few, work);
            System.out.printf("| %s | %.0f | %.0f | %.1f |%n", work, least(few, work), least(many, work), ratio);
            worst = Math.max(worst, ratio);
        }
        if (worst > MOST_GROWTH) {
            System.err.println("ten times the resources cost more than " + MOST_GROWTH + " times as much");
            System.exit(1);
        }
    }

    /** The quickest trial is the one that the JIT compiler has disturbed least. */
    private static double least(List<Map<String, Long>> trials, String work) {
        return trials.stream()
                        .mapToLong(trial -> trial.getOrDefault(work, 0L))
                        .min()
                        .orElseThrow()
                / 1e6;
    }

    private Map<String, Long> trial(int services) throws IOException {
        var nanos = new LinkedHashMap<String, Long>();
        Path file = Files.writeString(Files.createTempFile("scale", ".ark"), definition(services));
        try {
            nanos.put("`cluster apply`", cpuNanos(() -> ark("cluster", "apply", file.toString(), "--no-wait")));
        } finally {
            Files.delete(file);
        }
        carryOut(NODES.getFirst());
        nanos.put("`status`", cpuNanos(() -> ark("status")));
        var before = state;
        nanos.put("`node drain`", cpuNanos(() -> {
            ark("node", "drain", "node-a", "--yes", "--no-wait");
            carryOut(NODES.get(1));
        }));
        state = before;
        nanos.put("failover", cpuNanos(() -> {
            apply(new Command.ReportDeath(NODES.getFirst(), 1));
            carryOut(NODES.get(1));
        }));
        return nanos;
    }

    /** Services of three resources, one after the other, as people write them. */
    private static String definition(int services) {
        return IntStream.range(0, services)
                .mapToObj(i -> service("s" + i, "--kit kit"))
                .collect(Collectors.joining());
    }

    /** @param options of each resource */
    static String service(String name, String options) {
        return """
                resource create NAME-disk OPTIONS
                resource create NAME-vip OPTIONS
                resource create NAME-app OPTIONS
                resource depend NAME-app NAME-disk
                resource depend NAME-app NAME-vip
                resource start NAME-app
                """.replace("NAME", name).replace("OPTIONS", options);
    }

    /** Applies the reports of the nodes, until everything runs on this one. */
    private void carryOut(NodeId owner) {
        state = new DryRun(state, 0).carryOut().state();
        if (state.resources().isEmpty()
                || !state.resources().keySet().stream()
                        .allMatch(tag -> state.statusOf(tag, owner).state().inService())) {
            throw new IllegalStateException(owner + " does not run everything");
        }
    }

    private void ark(String... words) {
        var output = new StringWriter();
        var console = Console.plain(new PrintWriter(output), new PrintWriter(output), Time.SYSTEM);
        if (ArkCommandLine.execute(new NodeAccess(this, Time.SYSTEM), console, List.of(words)) != 0) {
            throw new IllegalStateException("ark " + String.join(" ", words) + " has failed: " + output);
        }
    }

    @Override
    public AdminReply ask(AdminRequest request) {
        if (request instanceof AdminRequest.GetSnapshot) {
            return new AdminReply.Snapshot(
                    state, NodeReport.blank(NODES.get(1), NodeReport.Quorum.YES).build());
        }
        if (request instanceof AdminRequest.Submit submit) {
            return new AdminReply.Submitted(apply(submit.command()));
        }
        return request instanceof AdminRequest.Kits || request instanceof AdminRequest.OneKit
                ? new AdminReply.KitList(List.of(KIT), List.of(), List.of())
                : new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.of("this cluster runs no kits"));
    }

    private SubmitResult apply(Command command) {
        var result = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "benchmark", 0));
        state = result.state();
        return SubmitResult.of(result);
    }

    private static long cpuNanos(Runnable work) {
        var threads = ManagementFactory.getThreadMXBean();
        var began = threads.getCurrentThreadCpuTime();
        work.run();
        return threads.getCurrentThreadCpuTime() - began;
    }
}
