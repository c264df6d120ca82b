package io.genericark.shell.view;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.advice.ReleaseAdvice;
import io.genericark.core.command.Command;
import io.genericark.core.health.FailureReasons;
import io.genericark.core.health.FencingProblems;
import io.genericark.core.health.HealthProblems;
import io.genericark.core.health.KitProblems;
import io.genericark.core.health.ReleaseProblems;
import io.genericark.core.health.ServiceProblems;
import io.genericark.core.placement.PartPause;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.CheckVerdict;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.core.rules.data.Elections;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.PausedParts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The progress of a command that moves resources, read from the state alone. */
public sealed interface Progress {
    Message message();

    default String text() {
        return message().text();
    }

    record Going(Message message) implements Progress {
        public Going(String text) {
            this(Message.dynamic(text));
        }
    }

    record Done(Message message) implements Progress {
        public Done(String text) {
            this(Message.dynamic(text));
        }
    }

    /** The command will not reach its goal without help. */
    record Failed(Message message) implements Progress {
        public Failed(String text) {
            this(Message.dynamic(text));
        }
    }

    /** Combines several waits: in progress until each is done or has failed. The result has a line for each. */
    static Progress all(List<Progress> parts) {
        var going = parts.stream().filter(Going.class::isInstance).findFirst();
        if (going.isPresent()) {
            return going.get();
        }
        var lines = new Message(
                String.join("\n", Collections.nCopies(parts.size(), "{}")),
                parts.stream().map(Progress::message).toList());
        return parts.stream().anyMatch(Failed.class::isInstance) ? new Failed(lines) : new Done(lines);
    }

    /** The progress of a start, which is done when the resource and what it needs are in service, on the given node or on any. */
    static Progress toService(ClusterSnapshot snapshot, Tag tag, @Nullable NodeId on) {
        return toRunning(snapshot, tag, Hierarchies.withDescendants(snapshot.state(), tag), on, snapshot.isWanted(tag));
    }

    /** The progress of a restart, which is done when everything runs again that it has stopped. */
    static Progress restarted(ClusterSnapshot snapshot, Command.Restart restart, @Nullable NodeId on) {
        var state = snapshot.state();
        var tag = restart.tag();
        return restart.extent() == Command.Restart.Extent.PART && PausedParts.canPause(state, tag)
                ? toRunning(snapshot, tag, PausedParts.affectedBy(state, List.of(tag)), on, snapshot.isWanted(tag))
                : toWholeService(snapshot, tag, on);
    }

    /** The progress of a move, which is done when all that is wanted of the service runs. */
    static Progress toWholeService(ClusterSnapshot snapshot, Tag tag, @Nullable NodeId on) {
        var service = Hierarchies.of(snapshot.state(), tag);
        return toRunning(
                snapshot,
                service.name(),
                service.members(),
                on,
                snapshot.state().anyWanted(service));
    }

    private static Progress toRunning(
            ClusterSnapshot snapshot, Tag tag, SortedSet<Tag> parts, @Nullable NodeId on, boolean isWanted) {
        var state = snapshot.state();
        if (!isWanted) {
            return new Failed(Message.of("{} was removed by another command. Next: ark history events", tag));
        }
        var members = new TreeSet<>(parts);
        members.removeIf(member -> !snapshot.isWanted(member));
        var placement = state.placementOf(tag);
        var service = Hierarchies.of(state, tag);
        var name = service.name();
        return switch (placement.phase()) {
            case OUT -> {
                if (state.isStopped()) {
                    yield new Failed(Message.of(
                            "the cluster is stopped, and {} will start with it. Next: ark cluster start", tag));
                }
                if (Elections.isInProgress(state, service)) {
                    yield new Going(Message.of("{} waits for the nodes to report their copies", name));
                }
                var waiting = FencingProblems.waiting(snapshot.view(), service);
                yield waiting.isPresent()
                        ? new Going(waiting.get().message())
                        : new Failed(Diagnostic.advised(
                                Message.of("{} is not in service on any node: {}", tag, whyOut(placement)),
                                ServiceProblems.isClusterStopped(state)
                                        ? Message.of("ark cluster start")
                                        : Message.of("ark why {}", tag)));
            }
            case RELEASING -> {
                var blocked =
                        ReleaseProblems.blocked(snapshot.state(), tag).stream().findFirst();
                yield blocked.isPresent()
                        ? new Failed(blocked.get().message())
                        : new Going(Message.of("{} is being stopped on {}", name, placement.owner()));
            }
            case UNPROTECTED ->
                new Failed(ServiceProblems.unprotected(snapshot.view(), service.name())
                        .message());
            case PLACED -> {
                var move = placement.move();
                var isAwaited = move != null
                        && on != null
                        && (on.equals(move.to()) || move.refusals().containsKey(on));
                yield isAwaited ? planned(snapshot, service, name) : placed(snapshot, tag, on, members);
            }
        };
    }

    /** The progress of a switchover, which another command may cancel while it is prepared. */
    static Progress switchedOver(ClusterSnapshot before, ClusterSnapshot now, Tag tag, NodeId to) {
        var service = Hierarchies.of(now.state(), tag);
        if (now.state().anyWanted(service) && before.state().anyWanted(service)) {
            var placement = now.state().placementOf(tag);
            var hasStayed = placement.phase() == Phase.PLACED
                    && placement.epoch() == before.state().placementOf(tag).epoch();
            if (hasStayed && placement.move() == null && !to.equals(placement.owner())) {
                return new Failed(Message.joined(List.of(
                        Message.of(MessageId.SWITCHOVER_CANCELLED, service.name(), to),
                        toWholeService(now, tag, null).message())));
            }
        }
        return toWholeService(now, tag, to);
    }

    /** The progress of a hierarchy with a planned move: it is being prepared, or has failed. */
    private static Progress planned(ClusterSnapshot snapshot, Hierarchy hierarchy, Tag name) {
        var move = snapshot.state().placementOf(name).preparing().orElse(null);
        return move != null
                ? new Going(Message.of(MessageId.PREPARING_MOVE, name, move.to()))
                : new Failed(HealthProblems.planned(snapshot.state(), hierarchy)
                        .orElseThrow()
                        .message());
    }

    /** Why a hierarchy is out of service. Each reason appears once, although the placement's cause repeats the last failure. */
    private static Message whyOut(Placement placement) {
        var reasons = new ArrayList<Message>();
        if (placement.cause().parts().noneMatch(placement.failedOn()::containsValue)) {
            reasons.add(placement.cause());
        }
        FailureReasons.of(placement.failedOn())
                .forEach(each -> reasons.add(Message.of("{}: {}", Names.of(each.nodes()), each.why())));
        return Message.joined(reasons);
    }

    private static Progress placed(ClusterSnapshot snapshot, Tag tag, @Nullable NodeId on, SortedSet<Tag> members) {
        var owner = snapshot.state().placementOf(tag).owner();
        var awaited = ReleaseProblems.awaited(snapshot.view(), tag);
        if (!awaited.isEmpty()) {
            return new Going(awaited);
        }
        var waiting = Hierarchies.of(snapshot.state(), tag).restoreOrder().stream()
                .filter(members::contains)
                .filter(t -> !snapshot.stateOf(t).inService())
                .toList();
        var held = ServiceProblems.failedInMaintenance(snapshot.view(), Hierarchies.of(snapshot.state(), tag))
                .filter(problem -> waiting.contains(new Tag(problem.subject()))
                        && snapshot.state()
                                        .statusOf(new Tag(problem.subject()), Objects.requireNonNull(owner))
                                        .epoch()
                                >= snapshot.state().placementOf(tag).epoch());
        if (held.isPresent()) {
            return new Failed(held.get().message());
        }
        var state = snapshot.state();
        var parts = state.placementOf(tag).parts();
        var restarted = PausedParts.affectedBy(state, parts.paused(pause -> pause.stage() == PartPause.Stage.RESTART));
        if (!Collections.disjoint(restarted, members)) {
            return ReleaseProblems.blocked(state, tag).stream()
                    .<Progress>map(blocked -> new Failed(blocked.message()))
                    .findFirst()
                    .orElse(new Going(Message.of("{} is being stopped on {}", tag, owner)));
        }
        if (!waiting.isEmpty()
                && PausedParts.affectedBy(state, parts.paused(PartPause::holds)).containsAll(waiting)) {
            return new Failed(ServiceProblems.inPart(snapshot.view(), Hierarchies.of(state, tag))
                    .orElseThrow()
                    .message());
        }
        if (!waiting.isEmpty()) {
            return new Going(Message.of(
                    "{} is being started on {}: {} of {} in service, {} next",
                    tag,
                    owner,
                    members.size() - waiting.size(),
                    members.size(),
                    waiting.getFirst()));
        }
        if (on != null && !on.equals(owner)) {
            return new Failed(Message.of(
                    "{} is in service on {}, not on {}: {}. Next: ark why {}",
                    tag,
                    owner,
                    on,
                    snapshot.state().placementOf(tag).cause(),
                    tag));
        }
        var done = Message.of("{} is in service on {}", tag, owner);
        if (!snapshot.isWanted(tag)) { // the service is named after a resource that is stopped
            done = Message.of("{}, except {} (stopped)", done, tag);
        }
        for (var member : members) {
            var status = owner == null ? ResourceStatus.OUT : snapshot.state().statusOf(member, owner);
            if (status.verdict() == CheckVerdict.UNKNOWN) {
                return new Done(
                        Message.of("{}\nwarning: no check has confirmed {}: {}", done, member, status.remark()));
            }
            if (status.state() == ResourceState.ISU) {
                done = Message.of("{}\nwarning: {}: {}", done, member, status.remark());
            }
        }
        return new Done(done);
    }

    /** The progress of a stop, which is done when the resource and what needs it are out of service. */
    static Progress outOfService(ClusterSnapshot snapshot, Tag tag) {
        var state = snapshot.state();
        var placement = state.placementOf(tag);
        if (snapshot.isWanted(tag)) {
            return new Failed(Message.of("{} was restored by another command. Next: ark history events", tag));
        }
        var left = Hierarchies.withAncestors(state, tag).stream()
                .filter(t -> snapshot.stateOf(t).inService())
                .toList();
        var blocked = ReleaseProblems.blocked(snapshot.state(), tag).stream().findFirst();
        if (blocked.isPresent()) {
            return new Failed(blocked.get().message());
        }
        if (placement.phase() == Phase.UNPROTECTED) {
            return new Failed(ServiceProblems.unprotected(snapshot.view(), tag).message());
        }
        var isUnknown = Hierarchies.withAncestors(state, tag).stream()
                .anyMatch(t -> snapshot.stateOf(t) == ResourceState.ILLSTATE);
        if (!left.isEmpty() || isUnknown || placement.phase() == Phase.RELEASING) {
            return new Going(Message.of(
                    "{} is being stopped on {}{}",
                    tag,
                    placement.owner(),
                    left.isEmpty() ? "" : Message.of(": still in service: {}", Names.of(left))));
        }
        return unconfirmed(snapshot, tag, Hierarchies.withAncestors(state, tag))
                .orElse(new Done(Message.of("{} is out of service", tag)));
    }

    /** The progress while a former owner of the hierarchy may still run one of these members; empty when none may. */
    static Optional<Progress> unconfirmed(ClusterSnapshot snapshot, Tag hierarchy, Collection<Tag> members) {
        for (var node : snapshot.state().nodes().values()) {
            for (var member : members) {
                if (node.mayRun(member)) {
                    return Optional.of(new Failed(Message.of(
                            "{} may still run on {}. Next: {}",
                            member,
                            node.id(),
                            ReleaseAdvice.left(node, member).text())));
                }
            }
        }
        var awaited = ReleaseProblems.awaited(snapshot.view(), hierarchy);
        return awaited.isEmpty() ? Optional.empty() : Optional.of(new Going(awaited));
    }

    /** The progress of a kit push, which is done when all joined nodes have written the kit; the others write it when they join. */
    static Progress pushed(ClusterSnapshot snapshot, String name) {
        var kit = snapshot.state().kits().pushed().get(name);
        if (kit == null) {
            return new Failed(Message.of(
                    "kit {} is no longer pushed: another command stopped it. Next: ark history events", name));
        }
        var all = snapshot.state().nodes().keySet().stream().filter(kit::isFor).toList();
        var waitedFor = all.stream()
                .filter(n -> KitProblems.isWaitedFor(snapshot.state(), n, kit))
                .toList();
        if (!waitedFor.isEmpty()) {
            return new Going(Message.of("kit {} is not yet written by {}", name, Names.of(waitedFor)));
        }
        var away = all.stream()
                .filter(n ->
                        Objects.requireNonNull(snapshot.state().nodes().get(n)).presence() != MembershipState.JOINED)
                .toList();
        var here = all.stream().filter(n -> !away.contains(n)).toList();
        return new Done(Message.of(
                "kit {} is on {}, copied from {}{}",
                name,
                Names.of(here),
                kit.from(),
                away.isEmpty() ? "" : Message.of("; when they are back, also on {}", Names.of(away))));
    }

    /** The progress of a drain, which is done when the node owns nothing, and these resources are in service again. */
    static Progress drained(ClusterSnapshot snapshot, NodeId node, List<Tag> services) {
        return Stream.concat(
                        Stream.of(empty(snapshot, node)), services.stream().map(tag -> toService(snapshot, tag, null)))
                .filter(step -> !(step instanceof Done))
                .findFirst()
                .orElse(new Done(
                        Message.of("{} is drained. To let it run resources again: ark node resume {}", node, node)));
    }

    /** The progress of emptying a node, which is done when it owns nothing. */
    static Progress empty(ClusterSnapshot snapshot, NodeId node) {
        var left = Hierarchies.all(snapshot.state()).stream()
                .filter(h -> node.equals(snapshot.state().placementOf(h.key()).owner()))
                .toList();
        var placements =
                left.stream().map(h -> snapshot.state().placementOf(h.key())).toList();
        var blocked = left.stream()
                .filter(h -> snapshot.state().placementOf(h.key()).phase() == Phase.RELEASING)
                .flatMap(h -> ReleaseProblems.blocked(snapshot.state(), h.key()).stream())
                .findFirst();
        if (blocked.isPresent()) {
            return new Failed(blocked.get().message());
        }
        var refused = left.stream()
                .flatMap(h -> snapshot.state().placementOf(h.key()).move() != null
                        ? Stream.of(planned(snapshot, h, h.name()))
                        : HealthProblems.notDrained(snapshot.state(), h)
                                .<Progress>map(stays -> new Failed(stays.message()))
                                .stream())
                .toList();
        if (!refused.isEmpty()
                && placements.stream()
                        .allMatch(p ->
                                p.phase() != Phase.RELEASING && p.preparing().isEmpty())) {
            return all(refused);
        }
        return left.isEmpty()
                ? new Done(Message.of("no resources are left on {}", node))
                : new Going(Message.of(
                        "{} still has {}",
                        node,
                        Names.of(left.stream().map(Hierarchy::name).toList())));
    }
}
