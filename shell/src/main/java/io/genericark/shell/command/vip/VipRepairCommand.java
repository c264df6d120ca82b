package io.genericark.shell.command.vip;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.admin.NodeReport;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.state.NodeMode;
import io.genericark.rehearsal.RehearsalFindings;
import io.genericark.rehearsal.RehearsedResource;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.NodeRehearsals;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.render.StatusText;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.ProblemRow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "repair",
        description = {
            "Corrects the missing or wrong routes of a VIP, without interrupting the service.",
            "Names what is left for you to fix. Exit code 3 if something is."
        })
final class VipRepairCommand extends Subcommand implements Callable<Integer> {
    /**
     * The most attempts in a row without progress. A node ignores the request while it checks the resource, and one recover
     * writes only for some seconds.
     */
    private static final int ATTEMPTS = 4;

    private static final long ASK_EVERY_MILLIS = 250;
    private static final Duration LONGEST = Duration.ofMinutes(5);

    /**
     * The result.
     *
     * @param remaining what is still wrong
     * @param unchecked what could not be read, and so may be wrong
     */
    private record Repair(
            Tag tag,
            NodeId owner,
            int changes,
            List<String> plan,
            List<Diagnostic> remaining,
            List<Diagnostic> unchecked) {}

    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Option(names = "--plan", description = "only show what would happen; exit code 10 if anything would change")
    private boolean plan;

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        var owner = owner(snapshot);
        var rehearsals = new NodeRehearsals(ark(), LONGEST);
        var before = observe(rehearsals, owner);
        if (plan) {
            print(
                    snapshot,
                    new Repair(tag, owner, before.changes(), before.plan(), problems(before), before.unchecked()));
            if (before.changes() > 0) {
                return Exit.HAS_CHANGES.code();
            }
            return (before.unchecked().isEmpty() ? Exit.OK : Exit.DEGRADED).code();
        }
        var after = before;
        if (before.changes() == 0
                && !before.unchecked().isEmpty()
                && refusal(snapshot, owner).isEmpty()) {
            recover(owner); // it may know more, from reads that took longer than a rehearsal waits
            after = observe(rehearsals, owner);
        }
        var fewest = after.changes();
        var attempt = 0;
        while (after.changes() > 0) {
            requireRepairable(snapshot(), owner, attempt);
            recover(owner);
            after = observe(rehearsals, owner);
            attempt = after.changes() < fewest ? 0 : attempt + 1;
            fewest = Math.min(fewest, after.changes());
        }
        print(snapshot, new Repair(tag, owner, before.changes(), before.plan(), problems(after), after.unchecked()));
        return (problems(after).isEmpty() && after.unchecked().isEmpty() ? Exit.OK : Exit.DEGRADED).code();
    }

    /** All problems of a rehearsal, including those of the baseline, which this very rehearsal may have set. */
    private static List<Diagnostic> problems(RehearsedResource found) {
        return Stream.concat(found.worse().stream(), found.known().stream()).toList();
    }

    private NodeId owner(ClusterSnapshot snapshot) {
        Plans.requireQuorum(snapshot);
        var kit = Lookup.resource(snapshot, tag).kit();
        KitCheck.requireAbility(
                KitCheck.find(ark().node().kitsToUse(kit), kit), Inspection.TRACE.name(), tag, "route a VIP");
        var owner = snapshot.state().placementOf(tag).owner();
        if (owner == null || !snapshot.stateOf(tag).inService()) {
            throw Exit.REFUSED.failure(
                    "{} is not in service, so there is nothing to repair. Next: ark why {}", tag, tag);
        }
        return owner;
    }

    /** Rehearses on the owner. Fails if the kit could make no plan, because that would look like nothing to repair. */
    private RehearsedResource observe(NodeRehearsals rehearsals, NodeId owner) {
        var found = rehearsals.run(owner, new TreeSet<>(Set.of(tag))).stream().findFirst();
        var unplanned = found.flatMap(result -> result.unchecked().stream()
                .filter(each -> each.title().equals(RehearsalFindings.PLAN))
                .findFirst());
        if (found.isEmpty() || unplanned.isPresent()) {
            throw Exit.FAILED.failure(
                    "{} could not read the routes of {}: {}. Next: ark doctor {} --deep",
                    owner,
                    tag,
                    unplanned.map(Diagnostic::reason).orElse(Message.of("it has restarted")),
                    tag);
        }
        return found.get();
    }

    private void requireRepairable(ClusterSnapshot snapshot, NodeId owner, int attempt) {
        var refusal = refusal(snapshot, owner);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        if (attempt == ATTEMPTS) {
            throw Exit.FAILED.failure(
                    "{} could not write all routes of {}. Next: ark logs --node {} --tag {}", owner, tag, owner, tag);
        }
    }

    /** Why the owner would ignore the request. */
    private Optional<CommandFailure> refusal(ClusterSnapshot snapshot, NodeId owner) {
        var resource = Lookup.resource(snapshot, tag);
        if (resource.monitoring() != Monitoring.ON
                || Lookup.node(snapshot, owner).mode() == NodeMode.MAINTENANCE) {
            return Optional.of(Exit.REFUSED.failure(
                    "{} or {} is in maintenance, so nothing is repaired. Next: end the maintenance", tag, owner));
        }
        if (resource.policy().localRecovery() != LocalRecovery.ON) {
            return Optional.of(Exit.REFUSED.failure(
                    "the policy of {} forbids repairs. Next: ark resource set {} --policy local-recovery=on",
                    tag,
                    tag));
        }
        return Optional.empty();
    }

    /** Returns when the owner runs no action of the resource. Each has a timeout. */
    private void recover(NodeId owner) throws InterruptedException {
        ark().node().order(new AdminRequest.Repair(owner, tag), AdminReply.Checked.class);
        NodeReport.LocalReport local;
        do {
            ark().console().time().pause(ASK_EVERY_MILLIS);
            local = ark().node()
                    .order(new AdminRequest.Checks(owner), AdminReply.Checked.class)
                    .resources()
                    .get(tag);
        } while (local != null && local.running().equals(Action.RECOVER.word()));
    }

    private void print(ClusterSnapshot snapshot, Repair repair) {
        print(() -> text(repair), () -> Json.document("ark.vip-repair/1", snapshot, "repair", repair), repair::plan);
    }

    private String text(Repair repair) {
        var nothing = repair.unchecked().isEmpty()
                ? Message.of("{} on {}: no route has to change", tag, repair.owner())
                : Message.of("{} on {}: some routes may be wrong", tag, repair.owner());
        var made = repair.unchecked().isEmpty()
                ? Message.of("{} on {}: changes made: {}", tag, repair.owner(), repair.changes())
                : Message.of("{} on {}: changes tried, but not confirmed: {}", tag, repair.owner(), repair.changes());
        var changes = plan ? Message.of("{} on {}: changes to make: {}", tag, repair.owner(), repair.changes()) : made;
        var heading = repair.changes() == 0 ? nothing : changes;

        var text = new StringBuilder(translate(heading)).append('\n');
        repair.plan().forEach(line -> text.append("  ").append(line).append('\n'));
        repair.remaining()
                .forEach(problem -> text.append(StatusText.problem(ProblemRow.of(tag.value(), problem), page())));
        repair.unchecked()
                .forEach(part -> text.append(
                                translate(Message.of("{} could not be checked: {}", part.title(), part.reason())))
                        .append('\n'));
        if (!repair.unchecked().isEmpty()) {
            text.append(translate(Message.of("Next: ark status, which shows whether the repair goes on")))
                    .append('\n');
        }
        return text.toString();
    }
}
