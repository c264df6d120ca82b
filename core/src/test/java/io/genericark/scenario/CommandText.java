package io.genericark.scenario;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitTrait;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.kit.OperatingSystem;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Probe;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.Drain;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Parses a command for the log. An incarnation of a node is written {@code a.1}, a number {@code #2}. */
final class CommandText {

    private CommandText() {}

    /** The command, or null when the verb is not a command. */
    static @Nullable Command read(String verb, Words w) {
        return switch (verb) {
            case "restore" -> new Command.Restore(tag(w), w.takes("on") ? node(w) : null, kitOverride(w));
            case "finish-upgrade" -> new Command.FinishUpgrade(Integer.parseInt(w.next()), new TreeSet<>());
            case "remove" -> new Command.Remove(tag(w));
            case "switchover" -> switchover(w);
            case "schedule" -> schedule(w);
            case "cancel" -> new Command.CancelSwitchover(tag(w));
            case "restart" ->
                new Command.Restart(
                        tag(w), "", w.takes("--part") ? Command.Restart.Extent.PART : Command.Restart.Extent.SERVICE);
            case "clear-failures" -> new Command.ClearFailures(tag(w));
            case "standby" ->
                new Command.SetMode(node(w), NodeMode.STANDBY, w.takes("--force") ? Drain.FORCED : Drain.SAFE);
            case "online" -> new Command.SetMode(node(w), NodeMode.ONLINE);
            case "end" -> {
                var mode = w.nextOf(NodeMode.class);
                yield new Command.EndMode(node(w), mode);
            }
            case "stop-cluster" -> new Command.StopCluster();
            case "start-cluster" -> new Command.StartCluster();
            case "maintenance" -> new Command.SetMode(node(w), NodeMode.MAINTENANCE);
            case "unwatch" -> new Command.SetMonitoring(tag(w), Monitoring.MAINTENANCE);
            case "watch" -> new Command.SetMonitoring(tag(w), Monitoring.ON);
            case "policy" -> new Command.SetPolicy(tag(w), policy(w));
            case "site" -> new Command.SetSite(node(w), w.nextOr(""));
            case "failover" -> new Command.SetFailover(tag(w), failover(w));
            case "colocation" ->
                new Command.SetColocation(tag(w), PolicyText.read(Colocation.class, Colocation.ANY, w));
            case "rename" -> new Command.RenameService(tag(w), tag(w));
            case "approve" -> new Command.AnswerFailover(tag(w), FailoverAnswer.APPROVE);
            case "reject" -> new Command.AnswerFailover(tag(w), FailoverAnswer.REJECT);
            case "parameter" -> parameter(w);
            case "unset" -> {
                var tag = tag(w);
                var names = new TreeSet<>(List.of(w.next()));
                yield new Command.UnsetParameters(tag, w.takes("on") ? node(w) : null, names);
            }
            case "delete" -> new Command.DeleteResource(tag(w));
            case "depend" -> new Command.Depend(tag(w), tag(w));
            case "undepend" -> new Command.Undepend(tag(w), tag(w));
            case "extend" -> extend(w);
            case "unextend" -> new Command.Unextend(tag(w), node(w));
            case "add-voter" -> new Command.AddVoter(node(w), w.isEmpty() ? NodeRole.VOTER : w.nextOf(NodeRole.class));
            case "remove-voter" -> new Command.RemoveVoter(node(w));
            case "set-fencing" ->
                new Command.SetFencing(new FencingSettings(
                        "power",
                        w.nextOf(FencingMode.class),
                        FencingSettings.TIMEOUT_MILLIS,
                        new TreeMap<>(),
                        new TreeMap<>()));
            case "set-timing" -> new Command.SetTiming(Director.timing(w));
            default -> ofNode(verb, w);
        };
    }

    private static @Nullable Command ofNode(String verb, Words w) {
        return switch (verb) {
            case "join" -> {
                var n = living(w);
                yield new Command.Join(n.node, n.incarnation);
            }
            case "begin-leave" -> {
                var n = living(w);
                yield new Command.BeginLeave(n.node, n.incarnation);
            }
            case "leave" -> {
                var n = living(w);
                yield new Command.Leave(n.node, n.incarnation);
            }
            case "leave-running" -> {
                var n = living(w);
                yield new Command.LeaveRunning(n.node, n.incarnation);
            }
            case "adopt" -> {
                var n = living(w);
                yield new Command.Adopt(n.node, n.incarnation);
            }
            case "suspect" -> {
                var author = living(w);
                var target = living(w);
                yield new Command.Suspect(author.node, author.incarnation, target.node, target.incarnation, number(w));
            }
            case "clear" -> {
                var author = living(w);
                var target = living(w);
                yield new Command.ClearSuspicion(
                        author.node, author.incarnation, target.node, target.incarnation, number(w));
            }
            case "confirm-lost" -> {
                var n = living(w);
                w.expect("by");
                yield new Command.ConfirmLost(n.node, n.incarnation, w.next());
            }
            case "report-death" -> {
                var n = living(w);
                yield new Command.ReportDeath(n.node, n.incarnation);
            }
            case "has-vote" -> new Command.HasVote(node(w), "store", number(w));
            case "gives-vote" -> new Command.GivesVote(node(w), "store", number(w));
            case "confirm-released" -> {
                var n = living(w);
                yield new Command.ConfirmReleased(n.node, n.incarnation, new TreeSet<>(List.of(tag(w))));
            }
            case "confirm-voters" -> {
                var n = living(w);
                yield new Command.ConfirmVoters(n.node, n.incarnation, number(w));
            }
            case "answer-timing" -> {
                var n = living(w);
                yield new Command.AnswerTiming(n.node, n.incarnation, Director.timing(w), w.nextOr(""));
            }
            default -> ofOwner(verb, w);
        };
    }

    private static @Nullable Command ofOwner(String verb, Words w) {
        return switch (verb) {
            case "report-kits" -> {
                var n = living(w);
                yield new Command.ReportKits(n.node, n.incarnation, kits(w));
            }
            case "report" -> {
                var n = living(w);
                yield new Command.Report(
                        n.node, n.incarnation, epoch(w), tag(w), w.nextOf(ResourceState.class), w.nextOr(""));
            }
            case "give-up" -> {
                var n = living(w);
                yield new Command.GiveUp(n.node, n.incarnation, epoch(w), tag(w), action(w), w.next());
            }
            case "report-blocked" -> {
                var n = living(w);
                yield new Command.ReportBlocked(n.node, n.incarnation, epoch(w), tag(w), w.next());
            }
            case "released" -> {
                var n = living(w);
                yield new Command.Released(n.node, n.incarnation, epoch(w), tag(w));
            }
            case "stable" -> {
                var n = living(w);
                yield new Command.Stable(n.node, n.incarnation, epoch(w), tag(w));
            }
            case "switchover-due" -> {
                var n = living(w);
                yield new Command.SwitchoverDue(n.node, n.incarnation, tag(w), number(w), w.nextMillis());
            }
            case "report-health" -> {
                var n = living(w);
                yield new Command.ReportHealth(n.node, n.incarnation, number(w), verdict(w));
            }
            case "report-kit-host" -> {
                var n = living(w);
                var down = Diagnostic.error(Message.of(MessageId.KIT_HOST_DOWN), Message.EMPTY, Message.EMPTY);
                yield new Command.ReportNode(n.node, n.incarnation, w.takes("down") ? List.of(down) : List.of());
            }
            case "report-strays" -> {
                var n = living(w);
                yield new Command.ReportNode(
                        n.node, n.incarnation, List.of(), new TreeSet<>(List.of(tag(w))), new TreeSet<>());
            }
            case "report-preflight" -> {
                var n = living(w);
                yield new Command.ReportPreflight(
                        n.node,
                        n.incarnation,
                        tag(w),
                        w.isEmpty()
                                ? List.of()
                                : List.of(Diagnostic.error(
                                        Message.unstructured(w.next()), Message.EMPTY, Message.EMPTY)));
            }
            case "countdown-over" -> {
                var n = living(w);
                yield new Command.CountdownOver(n.node, n.incarnation, tag(w), number(w));
            }
            case "try-again" -> {
                var n = living(w);
                yield new Command.TryAgain(n.node, n.incarnation, epoch(w), tag(w), Math.toIntExact(number(w)));
            }
            default -> ReplicationText.read(verb, w);
        };
    }

    /** {@code TAG [on a:1 b:2] [KEY=VALUE ...]}, up to {@code needs} or the end. */
    static Resource resource(Words w) {
        var tag = tag(w);
        var priorities = new TreeMap<NodeId, Integer>();
        if (w.takes("on")) {
            while (w.peek().contains(":")) {
                var at = w.next().split(":", -1);
                priorities.put(new NodeId(at[0]), Integer.valueOf(at[1]));
            }
        }
        return Resource.of(tag, tag.value(), tag.value(), new TreeMap<>())
                .withPriorities(priorities)
                .withPolicy(policy(w));
    }

    /** {@code KEY=VALUE ...}; keys that are not named have their default. */
    private static Policy policy(Words w) {
        return PolicyText.read(Policy.class, Policy.DEFAULT, w);
    }

    /** {@code TAG CASE ... [timeout 5s] [at 5s window 10s]}. */
    static DrillPlan drill(Words w) {
        var tag = tag(w);
        var cases = new ArrayList<DrillCase>();
        while (!w.isEmpty() && !List.of("to", "timeout", "at").contains(w.peek())) {
            cases.add(w.constant(DrillCase.class, w.next().replace('-', '_')));
        }
        var to = w.takes("to") ? node(w) : null;
        var timeout = w.takes("timeout") ? w.nextMillis() : 60_000;
        var at = w.takes("at") ? w.nextMillis() : 0;
        var window = w.takes("window") ? w.nextMillis() : 0;
        return new DrillPlan(tag, cases, to, Probe.NONE, null, timeout, at, window, DrillPlan.NodeWarnings.REFUSE);
    }

    /** {@code ask [KEY=VALUE ...]}. */
    private static FailoverPolicy failover(Words w) {
        return PolicyText.read(FailoverPolicy.class, FailoverPolicy.DEFAULT.withFailover(w.nextOf(Failover.class)), w);
    }

    private static Command switchover(Words w) {
        var tag = tag(w);
        w.expect("to");
        var to = node(w);
        var kitOverride = kitOverride(w);
        return new Command.Switchover(tag, to, w.nextOr(""), kitOverride);
    }

    private static Command schedule(Words w) {
        var tag = tag(w);
        w.expect("to");
        return new Command.ScheduleSwitchover(tag, node(w), 0, "02:00", "", kitOverride(w));
    }

    static HealthVerdict verdict(Words w) {
        var grade = w.nextOf(HealthVerdict.Grade.class);
        return grade == HealthVerdict.Grade.HEALTHY
                ? HealthVerdict.HEALTHY
                : new HealthVerdict(grade, "check", w.nextOr("bad"), 0);
    }

    private static KitOverride kitOverride(Words w) {
        return w.takes("--force") ? KitOverride.KITS : KitOverride.NOTHING;
    }

    /** {@code [--windows] KIT=VERSION/HASH[:OWN-HASH][/LIVE-PARAMETER...][+TRAIT...] ...}, or nothing for a node without kits. */
    static KitReport kits(Words w) {
        var system = w.takes("--windows") ? OperatingSystem.WINDOWS : OperatingSystem.LINUX;
        var kits = new TreeMap<String, KitVersion>();
        var live = new TreeMap<String, SortedSet<String>>();
        var traits = new TreeMap<String, SortedSet<KitTrait>>();
        while (w.peek().contains("=")) {
            var pair = w.next().split("=", -1);
            var parts = List.of(pair[1].split("\\+", -1));
            for (var trait : parts.subList(1, parts.size())) {
                traits.computeIfAbsent(pair[0], _ -> new TreeSet<>()).add(KitTrait.valueOf(trait));
            }
            var at = parts.getFirst().split("/", -1);
            var hashes = at[1].split(":", -1);
            kits.put(pair[0], new KitVersion(at[0], hashes[0], hashes.length > 1 ? hashes[1] : ""));
            if (at.length > 2) {
                live.put(pair[0], new TreeSet<>(List.of(at).subList(2, at.length)));
            }
        }
        return new KitReport(kits, new TreeMap<>(), system, live, traits);
    }

    private static Command extend(Words w) {
        var tag = tag(w);
        var at = w.next().split(":", -1);
        return new Command.Extend(tag, new NodeId(at[0]), Integer.parseInt(at[1]));
    }

    private static Command parameter(Words w) {
        var tag = tag(w);
        var parameters = pair(w);
        return w.takes("on")
                ? new Command.SetNodeParameters(tag, node(w), parameters)
                : new Command.SetParameters(tag, parameters);
    }

    private static SortedMap<String, String> pair(Words w) {
        var one = new TreeMap<String, String>();
        var pair = w.next().split("=", -1);
        var repeated = pair[1].split("\\*", -1);
        one.put(pair[0], repeated.length == 2 ? repeated[0].repeat(Integer.parseInt(repeated[1])) : pair[1]);
        return one;
    }

    static Tag tag(Words w) {
        return new Tag(w.next());
    }

    static NodeId node(Words w) {
        return new NodeId(w.next());
    }

    static Action action(Words w) {
        var word = w.next();
        for (var action : Action.values()) {
            if (action.word().equals(word)) {
                return action;
            }
        }
        throw w.wrong("no action " + word);
    }

    static long epoch(Words w) {
        w.expect("epoch");
        return Long.parseLong(w.next());
    }

    static long number(Words w) {
        return Long.parseLong(w.next().substring(1));
    }

    private static Living living(Words w) {
        var word = w.next();
        var dot = word.lastIndexOf('.');
        return new Living(new NodeId(word.substring(0, dot)), Long.parseLong(word.substring(dot + 1)));
    }

    /** One incarnation of a node. */
    private record Living(NodeId node, long incarnation) {}
}
