package io.genericark.shell.command.history;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.ProtectionPeriod;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.Operation;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.render.ReportText;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.FilledHistory;
import io.genericark.shell.view.MonthReport;
import io.genericark.shell.view.OperationRow;
import io.genericark.shell.view.QuorumView;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "report", description = "Prints the failovers, downtime and rehearsals of a month.")
final class ReportCommand extends Subcommand implements Callable<Integer> {
    @Option(
            names = "--month",
            arity = "0..1",
            paramLabel = "MONTH",
            description = "such as 2026-11, or last; default: this month")
    private String month = "";

    @Option(names = "--html", description = "as a page for the browser, to print or to send")
    private boolean html;

    @Override
    public Integer call() throws InterruptedException {
        refuseArgumentsOfParent();
        var zone = zone();
        var snapshot = snapshot();
        var asked =
                month(YearMonth.from(Instant.ofEpochMilli(snapshot.nowMillis()).atZone(zone)));
        var own = ark().node()
                .history(new AdminRequest.Operations(
                        "", "", Math.max(0, MonthReport.begin(asked, zone)), HistoryCommand.MOST));
        var nodes = snapshot.state().nodes().values().stream()
                .filter(node -> node.role() != NodeRole.WITNESS)
                .map(ClusterNode::id)
                .toList();
        var days = EachNode.ask(
                nodes,
                node -> ark().node()
                        .ofNode(new AdminRequest.Rehearsals(node), AdminReply.Rehearsed.class)
                        .days());
        var others = new TreeSet<>(days.answers().keySet());
        others.remove(snapshot.report().node());
        var ofOthers = new HashMap<HistoryGap, Collection<AdminReply.History>>();
        for (var gap : own.gaps()) {
            ofOthers.put(gap, recorded(others, gap));
        }
        var history = FilledHistory.of(own, ofOthers);
        var caveats = caveats(snapshot, history, MonthReport.begin(asked.plusMonths(1), zone));
        if (beginsAfter(history, MonthReport.begin(asked.plusMonths(1), zone))) {
            caveats.add(Message.of(
                    "The history of {} begins after this month.",
                    snapshot.report().node()));
        }
        days.missing()
                .forEach((node, why) ->
                        caveats.add(Message.of("The rehearsals of {} are missing: {}", node, why.message())));
        var protection = EachNode.ask(
                days.answers().keySet(), // a node that is away would delay the report a second time
                node -> periods(node, MonthReport.begin(asked, zone), MonthReport.begin(asked.plusMonths(1), zone)));
        protection
                .missing()
                .forEach((node, why) ->
                        caveats.add(Message.of("The record of protection of {} is missing: {}", node, why.message())));
        if (snapshot.state().nodes().size() == 1) {
            caveats.add(Message.of(
                    "A single server restarts its services in place. That does not count as time without protection."));
        }
        var periods =
                protection.answers().values().stream().flatMap(List::stream).toList();
        var report = MonthReport.of(snapshot, asked, zone, known(history), days.answers(), periods, caveats);
        var text = new ReportText(report, page(), zone);
        print(
                html ? text::html : text::text,
                () -> Json.document("ark.report/1", report),
                () -> report.interruptions().stream().map(OperationRow::id).toList());
        return Exit.OK.code();
    }

    /** A history is incomplete before the oldest operation of a full answer, and in its gaps. */
    private static MonthReport.KnownHistory known(AdminReply.History history) {
        var operations = history.operations();
        var cutOff = operations.size() < HistoryCommand.MOST
                ? 0
                : operations.stream().mapToLong(Operation::endMillis).min().orElse(0);
        return new MonthReport.KnownHistory(operations, cutOff, history.gaps());
    }

    /** A node that does not answer leaves the gap open, which the report says. */
    private Collection<AdminReply.History> recorded(Collection<NodeId> nodes, HistoryGap gap)
            throws InterruptedException {
        return EachNode.ask(
                        nodes,
                        node -> ark().node()
                                .ofNode(
                                        new AdminRequest.OperationsBetween(node, gap.fromMillis(), gap.untilMillis()),
                                        AdminReply.History.class))
                .answers()
                .values()
                .stream()
                .filter(answer -> answer.operations().size() < HistoryCommand.MOST)
                .toList();
    }

    private List<ProtectionPeriod> periods(NodeId node, long fromMillis, long untilMillis) {
        var periods = new ArrayList<ProtectionPeriod>();
        AdminReply.RecordedProtection answer;
        do {
            var request = new AdminRequest.ProtectionPeriods(node, fromMillis, untilMillis, periods.size());
            answer = ark().node().ofNode(request, AdminReply.RecordedProtection.class);
            periods.addAll(answer.periods());
        } while (answer.more());
        return periods;
    }

    /** Whether the history begins only after the month. A month without operations was quiet only if there are earlier ones. */
    private boolean beginsAfter(AdminReply.History sinceMonth, long endMillis) {
        return isAllLater(sinceMonth, endMillis)
                && isAllLater(
                        ark().node().history(new AdminRequest.Operations("", "", 0, HistoryCommand.MOST)), endMillis);
    }

    private static boolean isAllLater(AdminReply.History history, long millis) {
        var operations = history.operations();
        return !operations.isEmpty()
                && operations.size() < HistoryCommand.MOST
                && operations.stream().allMatch(each -> each.atMillis() >= millis);
    }

    private static List<Message> caveats(ClusterSnapshot snapshot, AdminReply.History history, long endMillis) {
        var caveats = new ArrayList<Message>();
        if (!snapshot.hasQuorum()) {
            caveats.add(QuorumView.of(snapshot).warning());
        }
        if (history.operations().size() >= HistoryCommand.MOST) {
            caveats.add(Message.of(
                    "Only the latest {} operations were read; earlier ones are missing.", HistoryCommand.MOST));
        }
        history.gaps().stream()
                .filter(gap -> gap.fromMillis() < endMillis)
                .map(HistoryGap::why)
                .distinct()
                .forEach(why -> caveats.add(Message.of(
                        "Operations may be missing on {}: {}", snapshot.report().node(), Message.unstructured(why))));
        return caveats;
    }

    private YearMonth month(YearMonth present) {
        if (month.isEmpty() || month.equals("last")) {
            return month.isEmpty() ? present : present.minusMonths(1);
        }
        if (!month.matches("[0-9]{4}-(0[1-9]|1[0-2])")) {
            throw Exit.USAGE.failure("'{}' is not a month. Next: ark history report --month {}", month, present);
        }
        var asked = YearMonth.parse(month);
        if (asked.isAfter(present)) {
            throw Exit.USAGE.failure("{} has not begun. Next: ark history report --month {}", month, present);
        }
        return asked;
    }
}
