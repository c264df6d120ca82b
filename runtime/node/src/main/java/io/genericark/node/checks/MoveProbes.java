package io.genericark.node.checks;

import io.genericark.admin.Sighting;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.node.common.Ports;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Makes the target of a planned move refuse it, if a resource runs there already. Its restore would adopt that copy, which knows nothing of
 * what the owner has written. The same holds if it lacks the data or the user of a resource. Holds this node's confirmation back until the standby checks have answered; one that cannot tell refuses nothing.
 *
 * <p>Thread-safe; never blocks.
 */
final class MoveProbes implements Ports.Log {
    /** The owner gives each target of an urgent move 15 seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final NodeId self;
    private final CheckPort outside;
    private final ResourceProbes probes;
    private final Executor threads;
    private final Ports.Log log;

    /** What this node answers in place of each confirmation, which the core repeats until the answer is committed. */
    private final Map<Command.MovePrepared, CompletableFuture<Command>> answers = new ConcurrentHashMap<>();

    MoveProbes(NodeId self, CheckPort outside, ResourceProbes probes, Executor threads, Ports.Log log) {
        this.self = self;
        this.outside = outside;
        this.probes = probes;
        this.threads = threads;
        this.log = log;
    }

    @Override
    public void propose(Command command) {
        Proposals.filter(command, this::admitted).ifPresent(log::propose);
    }

    private Optional<Command> admitted(Command command) {
        return command instanceof Command.MovePrepared c && c.refusal().isEmpty() ? probed(c) : Optional.of(command);
    }

    private Optional<Command> probed(Command.MovePrepared confirmation) {
        var state = outside.state();
        answers.keySet().removeIf(each -> !isCurrent(state, each));
        var known = answers.get(confirmation);
        if (known != null) {
            return Optional.ofNullable(known.getNow(null));
        }
        var arriving = arriving(state, confirmation);
        if (arriving.isEmpty()) {
            return Optional.of(confirmation);
        }
        var answer = CompletableFuture.supplyAsync(() -> answer(confirmation, arriving), threads);
        answers.put(confirmation, answer);
        var _ = answer.thenAccept(log::propose);
        return Optional.empty();
    }

    private static boolean isCurrent(ClusterState state, Command.MovePrepared confirmation) {
        var placement = state.placements().get(confirmation.tag());
        var move = placement == null ? null : placement.move();
        return move != null && move.since() == confirmation.since();
    }

    /** The resources that the move brings to this node, and about which it can find something out. */
    private List<Tag> arriving(ClusterState state, Command.MovePrepared confirmation) {
        if (!isCurrent(state, confirmation)) {
            return List.of();
        }
        return state.placementOf(confirmation.tag()).preparing().stream()
                .flatMap(move -> SortedMaps.with(move.neighbours(), confirmation.tag(), move.to()).entrySet().stream())
                .filter(leg -> leg.getValue().equals(self) && state.resources().containsKey(leg.getKey()))
                .flatMap(leg -> Hierarchies.of(state, leg.getKey()).members().stream())
                .filter(tag -> {
                    var resource = state.resources().get(tag);
                    if (resource == null || !resource.wanted()) {
                        return false;
                    }
                    return isProbed(state, resource) || RequirementsMonitor.hasDeclarations(outside, resource);
                })
                .toList();
    }

    private boolean isProbed(ClusterState state, Resource resource) {
        var rule = ProbeRule.of(state, resource, outside.kits());
        return rule.hasStandbyCheck() && rule.trustsStandbyCheck();
    }

    private Command answer(Command.MovePrepared c, List<Tag> arriving) {
        var state = outside.state();
        var resources = arriving.stream()
                .flatMap(tag -> Stream.ofNullable(state.resources().get(tag)))
                .toList();
        var probed = resources.stream()
                .filter(resource -> isProbed(state, resource))
                .map(Resource::tag)
                .toList();
        return probes.probe(probed, PATIENCE).stream()
                .filter(seen -> seen.verdict() == Sighting.Verdict.RUNNING)
                .map(this::refusal)
                .findFirst()
                .or(() -> resources.stream().flatMap(this::lacks).findFirst())
                .map(why -> new Command.MovePrepared(c.node(), c.incarnation(), c.tag(), c.since(), why))
                .orElse(c);
    }

    private Stream<Message> lacks(Resource resource) {
        try {
            return RequirementsMonitor.lacks(self, outside, resource, 0).stream()
                    .flatMap(List::stream)
                    .map(found -> Diagnostic.advised(found.on(self).statement(), found.advice()));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return Stream.empty();
        }
    }

    private Message refusal(Sighting seen) {
        return Diagnostic.advised(
                Message.of("{} already runs on {}, outside of the cluster: {}", seen.tag(), self, seen.detail()),
                seen.stop().isEmpty() ? Message.of("stop it on {}", self) : Message.of("on {}: {}", self, seen.stop()));
    }
}
