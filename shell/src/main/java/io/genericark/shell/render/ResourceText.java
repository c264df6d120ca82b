package io.genericark.shell.render;

import io.genericark.admin.AdminReply.Parameter;
import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.placement.Failover;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.StopContract;
import io.genericark.core.resource.Tracking;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.stop.StopContracts;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Names;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One resource in full, as {@code name value} lines. */
public final class ResourceText {
    private static final int NAME_COLUMNS = 18;

    /** The policies that this page puts into sentences. Any other is shown as it is typed, unless it has its default. */
    private static final Set<String> IN_SENTENCES = Set.of(
            "check-interval",
            "failures",
            "unanswered",
            "restore-timeout",
            "remove-timeout",
            "check-after-remove",
            "check-timeout",
            "recover-timeout",
            "local-recovery",
            "switchback",
            "kit-mismatch",
            "release",
            "deep-check-interval",
            "failover",
            "failover-timeout",
            "failover-default",
            "switchback-delay",
            "rto",
            "avoid",
            "never-with",
            "only-with",
            "replication",
            "synchronous-copies",
            "accept-loss");

    private final Page layout;
    private final StringBuilder text = new StringBuilder();

    private ResourceText(Page layout) {
        this.layout = layout;
    }

    /**
     * @param known the parameters of its kit, for their defaults
     * @param policies the policies that do not have their default, by name
     */
    public static String of(
            ClusterSnapshot snapshot,
            Resource resource,
            List<Parameter> known,
            Map<String, String> policies,
            Page layout) {
        var page = new ResourceText(layout);
        page.definition(resource);
        page.parameters(snapshot, resource, known);
        page.surroundings(snapshot, resource);
        page.states(snapshot, resource);
        page.stop(snapshot.state().trackingOf(resource.tag()), resource.policy().checkAfterRemove());
        page.policy(resource, snapshot.state().trackingOf(resource.tag()));
        page.failover(snapshot, resource);
        page.colocation(snapshot, resource);
        page.replication(snapshot.state().replicationOf(resource.tag()).policy());
        policies.forEach((name, value) -> {
            if (!IN_SENTENCES.contains(name)) {
                page.line(name, value);
            }
        });
        return page.text.toString();
    }

    private void definition(Resource resource) {
        line("tag", resource.tag());
        line("kit", resource.kit());
        line("id", resource.id());
        line("wanted", Message.of(resource.wanted() ? "in service" : "out of service"));
        line("watched", resource.monitoring());
    }

    /** The configured parameters, and those that a running resource was restored with. */
    private void parameters(ClusterSnapshot snapshot, Resource resource, List<Parameter> known) {
        var values = new TreeMap<>(resource.parameters());
        known.stream()
                .filter(each -> !each.defaultText().isEmpty())
                .forEach(each -> values.putIfAbsent(
                        each.name(),
                        each.advisory()
                                ? layout.translate("{} (documented default)", each.defaultText())
                                : layout.translate("{} (default)", each.defaultText())));
        values.forEach((name, value) -> lines(Message.of("parameter {}", name), value));
        resource.nodeParameters()
                .forEach((node, own) ->
                        own.forEach((name, value) -> lines(Message.of("parameter {} on {}", name, node), value)));
        var placement = snapshot.state().placementOf(resource.tag());
        var owner = placement.owner();
        if (owner == null || !placement.restoredWith().containsKey(resource.tag())) {
            return;
        }
        var inForce = placement.parametersOn(owner, resource);
        placement
                .pendingParameters(resource)
                .forEach(name -> line(
                        Message.of("in force on {}", owner),
                        Message.of(
                                "{} = {}, until the next restore",
                                name,
                                inForce.getOrDefault(name, layout.translate("(not set)")))));
        line("to apply now", "ark resource set " + resource.tag() + " --now");
    }

    private void surroundings(ClusterSnapshot snapshot, Resource resource) {
        var state = snapshot.state();
        line("needed by", list(Hierarchies.parents(state, resource.tag())));
        line("needs", list(Hierarchies.children(state, resource.tag())));
        var placement = state.placementOf(resource.tag());
        line(
                "placed",
                placement.owner() == null
                        ? Message.of("nowhere: {}", placement.cause())
                        : Message.of("on {}, epoch {}: {}", placement.owner(), placement.epoch(), placement.cause()));
        placement.failedOn().forEach((node, why) -> line(Message.of("failed on {}", node), why));
        var millis = snapshot.millisToRetry(Hierarchies.of(state, resource.tag()));
        if (millis >= 0) {
            line(
                    "next retry",
                    Message.of(
                            "{}, {} retries so far; to retry at once: ark resource clear {}",
                            DurationText.in(millis),
                            placement.retries(),
                            resource.tag()));
        }
    }

    private void states(ClusterSnapshot snapshot, Resource resource) {
        resource.priorities().forEach((node, priority) -> {
            var status = snapshot.state().statusOf(resource.tag(), node);
            var since = status.sinceMillis() > 0
                    ? layout.translate(", since {}", DurationText.text(snapshot.millisSince(status.sinceMillis())))
                    : "";
            var note = status.note().isEmpty() ? "" : ", " + layout.relay(status.note());
            line(
                    Message.of("on {}", node),
                    StateWords.of(status.state(), layout) + ", " + layout.translate("priority {}", priority) + since
                            + note);
        });
    }

    /** Adds the lines about how the resource stops, as observed by the node on which it was last in service. */
    private void stop(Tracking tracking, CheckAfterRemove policy) {
        var contract = StopContracts.of(policy, tracking);
        line("forced stop", forcedStop(contract, tracking));
        line("stop check", tracking.isKnown() ? Message.of("{}: {}", word(policy), stopCheck(contract)) : policy);
    }

    private static Message stopCheck(StopContract contract) {
        return switch (contract.confirmation()) {
            case ALWAYS -> Message.of("the check confirms every stop");
            case AFTER_FAILED_REMOVE -> Message.of("the check confirms a stop whose remove has failed");
            case NEVER ->
                contract.isCheckTrusted()
                        ? Message.of("the check is called only if no process is left to stop")
                        : Message.of("the check confirms no stop");
        };
    }

    private static Message forcedStop(StopContract contract, Tracking tracking) {
        return switch (contract.endedBy()) {
            case UNKNOWN -> Message.of("not known until it has been in service");
            case PROCESSES ->
                tracking.isReleasedByRemove()
                        ? Message.of("by its processes and its remove")
                        : Message.of("by its processes");
            case PROCESSES_AND_STEPS -> Message.of("by its processes and its release steps");
            case RELEASE_STEPS -> Message.of("by its release steps");
            case NOTHING, ONLY_KIT ->
                tracking.isReleasedByRemove()
                        ? Message.of("by its remove")
                        : Message.of("not needed: nothing on its node has to end");
        };
    }

    private void policy(Resource resource, Tracking tracking) {
        var policy = resource.policy();
        var release = policy.releaseMillis() > 0 ? policy.releaseMillis() : tracking.releaseMillis();
        line(
                "check",
                Message.of(
                        policy.unansweredToAct() == 0
                                ? "every {}, acts after {} failures in a row"
                                : "every {}, acts after {} failures in a row, or after {} without an answer",
                        seconds(policy.checkIntervalMillis()),
                        policy.failuresToAct(),
                        seconds(Math.max(policy.silenceMillis(), policy.checkTimeoutMillis()))));
        line(
                "deep check",
                policy.deepCheckMillis() == 0
                        ? Message.of("on request")
                        : Message.of("every {}", seconds(policy.deepCheckMillis())));
        line(
                "timeouts",
                "restore " + seconds(policy.restoreTimeoutMillis()) + ", remove "
                        + seconds(policy.removeTimeoutMillis())
                        + ", check " + seconds(policy.checkTimeoutMillis()) + ", recover "
                        + seconds(policy.recoverTimeoutMillis()));
        line(
                "release",
                release == 0
                        ? Message.of("within the cluster's release time")
                        : Message.of("up to {}; after a failover the next node waits for it", seconds(release)));
        line("local recovery", policy.localRecovery());
        line("switchback", policy.switchback());
        line("kit mismatch", policy.kitMismatch());
    }

    private void failover(ClusterSnapshot snapshot, Resource resource) {
        var hierarchy = Hierarchies.of(snapshot.state(), resource.tag());
        var policy = snapshot.state().policies().rules().failoverOf(resource.tag());
        var own = policy.failover();
        var inForce = FailoverLimits.of(snapshot.state(), hierarchy);
        line(
                "failover",
                own == inForce
                        ? own
                        : Message.of("{}; {} applies, the strictest of its hierarchy", word(own), word(inForce)));
        if (inForce == Failover.ASK) {
            var asking = FailoverLimits.policy(snapshot.state(), hierarchy);
            line(
                    "without an answer",
                    asking.answerMillis() == 0
                            ? Message.of("waits")
                            : Message.of("{} after {}", word(asking.unanswered()), seconds(asking.answerMillis())));
        }
        if (policy.switchbackDelayMillis() > 0) {
            line("switchback delay", seconds(policy.switchbackDelayMillis()));
        }
        if (policy.rtoMillis() > 0) {
            line("rto", seconds(policy.rtoMillis()));
        }
    }

    private void colocation(ClusterSnapshot snapshot, Resource resource) {
        var colocation = snapshot.state().policies().rules().colocationOf(resource.tag());
        neighbours("avoids", colocation.avoid());
        neighbours("never with", colocation.neverWith());
        neighbours("only with", colocation.onlyWith());
    }

    private void replication(ReplicationPolicy policy) {
        switch (policy.mode()) {
            case OFF -> {}
            case ASYNCHRONOUS -> line("replication", "asynchronous; accept-loss " + policy.acceptLoss());
            case SYNCHRONOUS, STRICT ->
                line("replication", word(policy.mode()) + "; synchronous-copies " + policy.copies());
        }
    }

    private void neighbours(String name, Collection<?> others) {
        if (!others.isEmpty()) {
            line(name, list(others));
        }
    }

    static String seconds(long millis) {
        return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
    }

    private static String list(Collection<?> things) {
        return things.isEmpty() ? "-" : Names.of(things);
    }

    /** A constant's name as the user types it. */
    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A value may be the text of a configuration file, in which a comment ends with its line. */
    private void lines(Message name, String value) {
        var indent = Columns.of(layout.label(name, NAME_COLUMNS));
        line(name, value.lines().findFirst().orElse(""));
        value.lines()
                .skip(1)
                .forEach(
                        each -> text.append(" ".repeat(indent)).append(layout.painted(Paint.Tone.PLAIN, each, indent)));
    }

    private void line(String name, Object value) {
        line(Message.dynamic(name), value);
    }

    private void line(Message name, Object value) {
        var label = layout.label(name, NAME_COLUMNS);
        var shown = value instanceof Enum<?> constant ? word(constant) : layout.translate("{}", value);
        text.append(label).append(layout.painted(Paint.Tone.PLAIN, shown, Columns.of(label)));
    }
}
