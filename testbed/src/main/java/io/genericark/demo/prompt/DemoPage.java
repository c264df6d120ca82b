package io.genericark.demo.prompt;

import io.genericark.admin.NodeReport;
import io.genericark.admin.Permission;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.demo.cluster.AwsPlace;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.ScenarioFailed;
import io.genericark.shell.command.page.PageCommands;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.ui.Demo;
import io.genericark.shell.ui.PageApi;
import io.genericark.shell.ui.PageServer;
import io.genericark.shell.ui.PageUser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The page of {@code ark ui} for the demo, with the demo's own commands as buttons. Thread-safe. */
public final class DemoPage implements Demo {
    private static final Duration SLICE = Duration.ofMillis(200);
    private static final int SLICES = 300;

    private final DemoCluster cluster;
    private final FaultCommands faults;
    private final List<Button> buttons;
    private volatile NodeId asked;

    private DemoPage(DemoCluster cluster) {
        this.cluster = cluster;
        faults = new FaultCommands(cluster);
        buttons = buttons(cluster);
        asked = cluster.nodes().getLast();
    }

    /** Serves the demo's page on a free port of the loopback address. */
    public static PageServer serve(DemoCluster cluster, Consumer<URI> links) throws IOException {
        var page = new DemoPage(cluster);
        var address = new PageServer.Address(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "127.0.0.1", Optional.empty());
        return PageServer.start(
                address,
                new PageApi(new PageCommands(), Optional.of(page), Time.SYSTEM),
                Time.SYSTEM,
                PageUser.ofThisProcess(Permission.CHANGE, page::node),
                links);
    }

    private static List<Button> buttons(DemoCluster cluster) {
        var all = new ArrayList<Button>();
        for (var node : cluster.nodes()) {
            all.add(new Button(node.value(), Message.of("Kill"), "kill " + node));
            all.add(new Button(node.value(), Message.of("Cut off"), "partition " + node));
            all.add(new Button(node.value(), Message.of("Freeze"), "freeze " + node));
        }
        all.add(new Button("AWS", Message.of("Throttle"), "throttle 50%"));
        all.add(new Button(
                "AWS",
                Message.of("Region down"),
                "region-down " + cluster.aws().regions().names().getFirst()));
        all.add(new Button("AWS", Message.of("Delete a route"), "delete-route"));
        all.add(new Button("", Message.of("Repair everything"), "reset"));
        return List.copyOf(all);
    }

    /** Stays with a node as long as that has quorum, so that the page shows what the majority sees. */
    private NodeAccess node() {
        Stream.concat(Stream.of(asked), cluster.nodes().reversed().stream())
                .filter(this::hasQuorum)
                .findFirst()
                .ifPresent(found -> asked = found);
        return new NodeAccess(cluster.adminSocket(asked), Time.SYSTEM);
    }

    private boolean hasQuorum(NodeId node) {
        return cluster.isAwake(node)
                && cluster.admin()
                        .snapshot(node)
                        .filter(reply -> reply.node().quorum() == NodeReport.Quorum.YES)
                        .isPresent();
    }

    @Override
    public State state() {
        var client = cluster.client();
        return new State(
                AwsPlace.VIP,
                client.recentAnswers(SLICE, SLICES).stream()
                        .map(node -> node.map(NodeId::value).orElse(""))
                        .toList(),
                client.lastOutage().toMillis(),
                cluster.watch().twoOwnersMillis(),
                buttons);
    }

    @Override
    public String press(String command) {
        if (buttons.stream().noneMatch(button -> button.command().equals(command))) {
            throw new CommandFailure(Exit.NOT_FOUND, "the demo has no such button");
        }
        try {
            return faults.run(List.of(command.split(" ", -1))).orElse("");
        } catch (IOException | IllegalStateException | IllegalArgumentException | ScenarioFailed e) {
            throw new CommandFailure(Exit.FAILED, String.valueOf(e.getMessage()));
        }
    }
}
