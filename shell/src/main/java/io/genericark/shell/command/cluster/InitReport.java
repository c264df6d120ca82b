package io.genericark.shell.command.cluster;

import io.genericark.core.Message;
import io.genericark.core.state.NodeRole;
import io.genericark.process.Platform;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.session.Exit;
import io.genericark.shell.setup.Joining;
import io.genericark.shell.setup.NodeEntry;
import io.genericark.shell.setup.NodePlan;
import io.genericark.shell.setup.NodeService;
import io.genericark.shell.setup.Place;
import io.genericark.text.WrittenCommand;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * What {@code ark init} has done, and what to do next.
 *
 * @param joinFile the file for the other nodes; empty if there is none
 */
record InitReport(
        Outcome outcome,
        String cluster,
        String node,
        String config,
        String joinFile,
        Service service,
        List<Step> next) {

    enum Outcome {
        WRITTEN,
        UNCHANGED
    }

    /** The {@link NodeService} of this machine. */
    enum Service {
        STARTED,
        FAILED,
        NOT_STARTED,
        NOT_INSTALLED,
        /** The service was neither checked nor changed. */
        LEFT_ALONE
    }

    /** Something to do, and the commands for it. */
    record Step(String what, List<String> commands) {}

    /** @param from the join file that was read; empty if there was none */
    static InitReport of(NodePlan plan, Outcome outcome, Service service, String from) {
        var steps = new ArrayList<Step>();
        var place = plan.place();
        start(plan, service).forEach(steps::add);
        var hasJoinFile = from.isEmpty() && Files.exists(place.joinFile());
        switch (plan.origin()) {
            case GIVEN -> {
                if (hasJoinFile) {
                    steps.add(new Step(
                            "Set up the other nodes. They need " + place.joinFile() + ", which holds the cluster key",
                            plan.others().stream()
                                    .map(node -> join(place, node))
                                    .toList()));
                }
            }
            case PRESENT ->
                steps.add(new Step(
                        "To add a machine to the cluster, run there, with a copy of " + place.joinFile(),
                        List.of("ark init --join join.conf --node NAME=ADDRESS")));
            case ADDED ->
                steps.add(new Step("Add this machine to the cluster, on one of its nodes", List.of(add(plan))));
            case JOINED -> {}
        }
        if (hasJoinFile) {
            steps.add(new Step(
                    "Delete that file when 'ark status' shows all nodes online", List.of(delete(place.joinFile()))));
        } else if (!from.isEmpty()
                && !from.equals(Joining.STANDARD_INPUT)
                && !plan.self().isOnLoopback()) {
            steps.add(new Step(
                    "Delete the file with the cluster key, which is not needed here any more", List.of(delete(from))));
        }
        return new InitReport(
                outcome,
                plan.cluster().name(),
                plan.self().name().value(),
                place.config().toString(),
                hasJoinFile ? place.joinFile().toString() : "",
                service,
                steps);
    }

    private static List<Step> start(NodePlan plan, Service service) {
        var place = plan.place();
        return switch (service) {
            case STARTED, LEFT_ALONE -> List.of();
            case FAILED ->
                List.of(new Step(
                        "Find out why the service did not start",
                        List.of(NodeService.ofMachine().logCommand())));
            case NOT_STARTED ->
                List.of(new Step(
                        "Start the node", List.of(NodeService.ofMachine().startCommand())));
            case NOT_INSTALLED -> {
                var agent = new Step("Start the node", List.of("ark agent --config " + quoted(place.config())));
                yield place.kind() == Place.Kind.MACHINE
                        ? List.of(agent)
                        : List.of(
                                agent,
                                new Step(
                                        "Let other commands find it",
                                        List.of(
                                                Platform.isWindows()
                                                        ? "set " + quoted("ARK_SOCKET=" + place.socket())
                                                        : "export ARK_SOCKET=" + quoted(place.socket()))));
            }
        };
    }

    /** Quotes a path as one word for this machine's shell. */
    private static String quoted(Object path) {
        return Platform.isWindows() ? "\"" + path + "\"" : new WrittenCommand(path.toString()).toString();
    }

    private static String delete(Object file) {
        return (Platform.isWindows() ? "del " : "rm ") + quoted(file);
    }

    private static String join(Place place, NodeEntry node) {
        return switch (place.kind()) {
            case MACHINE ->
                Platform.isWindows()
                        ? "ark init --join join.conf --name " + node.name()
                        : "ssh " + node.paths().getFirst().host() + " ark init --join - <" + place.joinFile();
            case DIRECTORY ->
                "ark init --join " + quoted(place.joinFile()) + " --name " + node.name() + " --directory DIR";
        };
    }

    private static String add(NodePlan plan) {
        var usual = plan.others().getFirst().paths().getFirst().port();
        var words = new ArrayList<>(List.of("ark node add", plan.self().name().value()));
        plan.self().paths().forEach(path -> words.add(path.port() == usual ? path.host() : path.toString()));
        if (plan.self().role() == NodeRole.WITNESS) {
            words.add("--witness");
        }
        return String.join(" ", words);
    }

    Exit exit() {
        return service == Service.FAILED ? Exit.FAILED : Exit.OK;
    }

    /** The report as text. Commands are not wrapped, so that they can be pasted. */
    String text(Page page) {
        var language = page.language();
        var done = Message.of(
                outcome == Outcome.UNCHANGED
                        ? "{} of the cluster {} is already set up in {}"
                        : "{} of the cluster {} is set up in {}",
                node,
                cluster,
                config);
        var text = new StringBuilder(page.painted(
                Tone.PLAIN, language.text(service == Service.STARTED ? "{}, and its service runs" : "{}", done), 0));
        for (var step : next) {
            text.append('\n').append(page.painted(Tone.PLAIN, language.text(step.what()) + ":", 0));
            step.commands().forEach(command -> text.append("  ").append(command).append('\n'));
        }
        return text.toString();
    }
}
