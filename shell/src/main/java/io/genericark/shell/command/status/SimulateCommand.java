package io.genericark.shell.command.status;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.dryrun.Simulations;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.render.Folding;
import io.genericark.shell.render.PlanText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "simulate", description = "Shows what a failure would lead to, with reasons. Changes nothing.")
public final class SimulateCommand extends Subcommand {

    @Command(name = "lose", description = "Simulates the loss of a node.")
    int lose(@Parameters(paramLabel = "NODE", completionCandidates = NodeNames.class) NodeId node) {
        var snapshot = snapshot();
        Lookup.node(snapshot, node);
        return print(snapshot, Simulations.lose(snapshot, node));
    }

    @Command(name = "fail", description = "Simulates a resource failure that local recovery does not fix.")
    int fail(@Parameters(paramLabel = "TAG", completionCandidates = TagNames.class) Tag tag) {
        var snapshot = snapshot();
        var failing = Lookup.resource(snapshot, Lookup.top(snapshot, tag)).tag();
        return print(snapshot, Simulations.fail(snapshot.state(), failing, snapshot.nowMillis()));
    }

    @Command(name = "partition", description = "Simulates a network partition between two groups of nodes.")
    int partition(@Parameters(paramLabel = "A,B/C") String groups) {
        var snapshot = snapshot();
        var sides = groups.split("/", -1);
        if (sides.length != 2) {
            throw Exit.USAGE.failure("give two groups of nodes, such as node-a,node-b/node-c");
        }
        var one = side(snapshot, sides[0]);
        var other = side(snapshot, sides[1]);
        var all = new TreeSet<>(one);
        all.addAll(other);
        if (all.size() != one.size() + other.size()
                || !all.equals(snapshot.state().voters())) {
            throw Exit.USAGE.failure(
                    "each node must be in exactly one of the two groups; the nodes are {}",
                    snapshot.state().voters());
        }
        return print(snapshot, Simulations.partition(snapshot, one, other));
    }

    private static SortedSet<NodeId> side(ClusterSnapshot snapshot, String names) {
        var side = new TreeSet<NodeId>();
        for (var name : names.split(",", -1)) {
            if (!name.isBlank()) {
                side.add(Lookup.node(snapshot, new NodeId(name.strip())).id());
            }
        }
        return side;
    }

    private int print(ClusterSnapshot snapshot, List<Step> steps) {
        record Simulated(List<Step> steps) {}
        print(
                () -> banner(snapshot) + PlanText.of(steps, Folding.of(snapshot.state()), page()),
                () -> Json.document("ark.simulation/1", new Simulated(steps)),
                List::of);
        return Exit.OK.code();
    }
}
