package io.genericark.shell.render;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.machine.DrillChecks;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Probe;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.view.DrillView;
import io.genericark.text.Printable;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plan of a drill, its report, and the list of drills. */
public final class DrillText {
    private final Page page;
    private final ZoneId zone;

    public DrillText(Page page, ZoneId zone) {
        this.page = page;
        this.zone = zone;
    }

    /** @param plan with its nodes */
    public String plan(ClusterState state, DrillPlan plan) {
        var tag = plan.tag();
        var home = Objects.requireNonNull(state.placementOf(tag).owner());
        var lines = new ArrayList<Message>();
        for (var kind : plan.cases()) {
            lines.add(Message.of("{}. {}: {}", lines.size() + 1, kind.word(), action(plan, kind, home)));
        }
        lines.add(Message.of("Each case may interrupt {}. After each one, it returns to {}.", tag, home));
        var others = DrillChecks.involved(state, plan).stream()
                .filter(hierarchy -> !hierarchy.members().contains(tag))
                .map(Hierarchy::name)
                .toList();
        if (!others.isEmpty()) {
            lines.add(Message.of("It may also stop or move: {}. They return, too.", Message.words(others)));
        }
        lines.add(measurement(plan.probe(), String.valueOf(plan.from())));
        lines.add(objective(DrillChecks.rtoMillis(state, tag)));
        if (plan.isScheduled()) {
            lines.add(window(plan.atMillis(), plan.windowMillis()));
        }
        return lines.stream().map(line -> page.wrapped(page.translate(line), 3)).collect(Collectors.joining());
    }

    private static Message action(DrillPlan plan, DrillCase kind, NodeId home) {
        return switch (kind) {
            case SWITCHOVER, RETURN -> Message.of("move {} from {} to {}", plan.tag(), home, plan.to());
            case FAILED_CHECK -> Message.of("fail the check of {} on {}", plan.tag(), home);
            case KILL_SERVICE -> Message.of("kill the processes of {} on {}", plan.tag(), home);
            case KILL_NODE -> Message.of("kill the node process of {}", home);
            case CUT_HEARTBEATS -> Message.of("drop the heartbeats from and to {} until a node is lost", home);
            case CUT_STORE -> Message.of("cut {} off from the store for longer than its lease", home);
        };
    }

    private static Message measurement(Probe probe, String observer) {
        return probe.exists()
                ? Message.of(
                        "An outage is the longest time between two answers to this probe on {}: {}",
                        observer,
                        probe.target())
                : Message.of(
                        "No probe asks the service, so an outage is the cluster's own view; clients may wait longer.");
    }

    private static Message objective(long rtoMillis) {
        return rtoMillis == 0
                ? Message.of("No policy rto limits the outage.")
                : Message.of("A step fails if its outage is longer than {} (rto).", HistoryText.seconds(rtoMillis));
    }

    private Message window(long atMillis, long millis) {
        return Message.of("Cases begin from {} until {} ({}).", time(atMillis), time(atMillis + millis), zone);
    }

    public String list(List<DrillView> drills) {
        if (drills.isEmpty()) {
            return page.translate("There are no drills. Next: ark drill run TAG") + "\n";
        }
        var table = new Table("ID", "SERVICE", "TIME", "RESULT", "BY", "CASES");
        for (var drill : drills) {
            table.row(Stream.of(
                            Long.toString(drill.id()),
                            drill.service(),
                            time(drill.beganMillis() == 0 ? drill.scheduledMillis() : drill.beganMillis()),
                            word(drill.result()),
                            drill.by(),
                            String.join(",", drill.cases()))
                    .map(Printable::of)
                    .toList());
        }
        return table.text(page);
    }

    public String report(String cluster, DrillView drill) {
        return document(cluster, drill).text();
    }

    public String html(String cluster, DrillView drill) {
        return document(cluster, drill).html();
    }

    private Document document(String cluster, DrillView drill) {
        var notes = new ArrayList<Message>();
        if (!drill.why().text().isEmpty()) {
            notes.add(Message.of("Reason: {}", drill.why()));
        }
        notes.add(Message.of("Requested by {}. Cases: {}.", drill.by(), String.join(", ", drill.cases())));
        if (drill.scheduledMillis() != 0) {
            notes.add(window(drill.scheduledMillis(), drill.windowMillis()));
        }
        if (drill.endedMillis() != 0) {
            notes.add(Message.of(
                    "It ran from {} until {} ({}).", time(drill.beganMillis()), time(drill.endedMillis()), zone));
        }
        if (!drill.steps().isEmpty()) {
            notes.add(measurement(drill.probe(), drill.observer()));
            notes.add(objective(drill.rtoMillis()));
        }
        var sections = Stream.of(
                Document.Section.of(
                        page.translate("Steps"),
                        List.of("TIME", "STEP", "OWNER BEFORE", "OWNER AFTER", "OUTAGE", "RESULT", "NOTE"),
                        drill.steps(),
                        step -> List.of(
                                time(step.atMillis()),
                                step.name(),
                                step.from(),
                                step.to(),
                                step.outageMillis() < 0 ? "-" : HistoryText.seconds(step.outageMillis()),
                                word(step.result()),
                                page.translate(step.note()))),
                Document.Section.of(
                        page.translate("Nodes"),
                        List.of("NODE", "VERSION"),
                        drill.versions().entrySet(),
                        each -> List.of(each.getKey(), each.getValue())),
                Document.Section.of(
                        page.translate("Kits"),
                        List.of("RESOURCE", "KIT"),
                        drill.kits().entrySet(),
                        each -> List.of(each.getKey(), each.getValue())));
        return new Document(
                page.translate(
                        "Cluster {}: drill {} of {} {}",
                        cluster,
                        drill.id(),
                        drill.service(),
                        drill.result().word()),
                notes.stream().map(page::translate).toList(),
                sections.filter(section -> !section.rows().isEmpty()).toList(),
                page);
    }

    private String word(DrillResult result) {
        return page.translate(
                switch (result) {
                    case SCHEDULED -> "scheduled";
                    case RUNNING -> "in progress";
                    case PASSED -> "passed";
                    case FAILED -> "not passed";
                    case REFUSED -> "refused";
                    case ABORTED -> "aborted";
                    case CANCELLED -> "cancelled";
                });
    }

    private String time(long millis) {
        return Document.time(millis, zone);
    }
}
