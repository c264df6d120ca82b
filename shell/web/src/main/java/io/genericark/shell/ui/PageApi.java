package io.genericark.shell.ui;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.Permission;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.FailoverQuestions;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.Retention;
import io.genericark.messages.Language;
import io.genericark.shell.render.Folding;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.ProtectionReader;
import io.genericark.shell.session.Time;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.EventRow;
import io.genericark.shell.view.OperationRow;
import io.genericark.shell.view.ProblemRow;
import io.genericark.shell.view.ProtectionLines;
import io.genericark.shell.view.ProtectionView;
import io.genericark.shell.view.ResourceFilter;
import io.genericark.shell.view.ResourceRow;
import io.genericark.shell.view.StatusView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** What the page asks for. Holds no rights of its own: each request reaches the node as its user. Thread-safe; blocks. */
public final class PageApi {
    private static final Logger LOG = LoggerFactory.getLogger(PageApi.class);
    private static final Duration CHECK_WITHIN = Duration.ofSeconds(3);
    private static final Duration CHECKS_EVERY = Duration.ofSeconds(2);
    private static final Duration KITS_EVERY = Duration.ofSeconds(10);
    private static final int EVENTS = 60;
    private static final int OPERATIONS_READ = 200;
    private static final int OPERATIONS = 20;

    /**
     * All that the page polls for.
     *
     * @param asking the hierarchies that wait for an answer to whether they may fail over
     * @param notes those of the resources, as messages so that they are translated
     */
    record Overview(
            StatusView status,
            List<ProblemRow> foldedProblems,
            List<ProblemRow> protectionNotes,
            List<ProblemRow> foldedNotes,
            @Nullable StoreRow store,
            Map<String, ServiceRow> services,
            ResourceFilter.Selection selection,
            String user,
            Permission permission,
            List<Tag> asking,
            Map<String, Map<String, String>> parameters,
            Map<String, Message> notes,
            List<EventRow> events,
            List<VipDiagram> vips,
            Demo.@Nullable State demo) {}

    record History(List<OperationRow> operations, @Nullable Timeline timeline) {}

    /** @param facts the evidence and the risks; empty if the service should not run */
    record Protection(List<Message> facts) {}

    record Examined(NodeId node, List<AdminReply.Examination> examinations) {}

    record KitChoice(String name, String summary) {}

    record Kits(List<KitChoice> kits, List<AdminReply.KitFamily> families) {}

    record Done(String text) {}

    private final Commands commands;
    private final Optional<Demo> demo;
    private final VipObserver vips;
    private final Refreshed<Map<Tag, Long>> checks;
    private final Refreshed<Map<String, String>> addressParameters;

    public PageApi(Commands commands, Optional<Demo> demo, Time time) {
        this.commands = commands;
        this.demo = demo;
        vips = new VipObserver(commands, time);
        checks = new Refreshed<>(time, CHECKS_EVERY);
        addressParameters = new Refreshed<>(time, KITS_EVERY);
    }

    Overview overview(PageUser user, String filter, Language language) {
        var access = user.node();
        var seen = access.within(CHECK_WITHIN).snapshot();
        var snapshot =
                seen.withChecks(checks.get(() -> checksElsewhere(access, seen)).orElse(Map.of()));
        var status = StatusView.of(snapshot);
        var folding = Folding.of(status);
        var protection = ProtectionLines.of(status);
        return new Overview(
                status,
                withWays(folding.problems(protection.problems()), language),
                withWays(folding.problems(protection.notes()), language),
                withWays(folding.problems(status.notes()), language),
                StoreRow.of(snapshot).orElse(null),
                ServiceRow.all(
                        snapshot,
                        addressParameters.get(() -> addressParameters(access)).orElse(Map.of()),
                        commands::shown),
                ResourceFilter.select(status, filter),
                user.name(),
                user.permission(),
                Hierarchies.all(snapshot.state()).stream()
                        .filter(hierarchy -> FailoverQuestions.isOpen(snapshot.state(), hierarchy))
                        .map(Hierarchy::name)
                        .toList(),
                snapshot.state().resources().values().stream()
                        .collect(Collectors.toMap(resource -> resource.tag().value(), this::parameters)),
                status.resources().stream()
                        .filter(row -> !row.note().isEmpty())
                        .collect(Collectors.toMap(
                                ResourceRow::tag, row -> Message.of("{}", Message.unstructured(row.note())))),
                Retention.newest(snapshot.state().events(), EVENTS, snapshot.state()).stream()
                        .map(EventRow::of)
                        .toList(),
                user.mayRunKits() ? vips.diagrams(access, snapshot) : List.of(),
                demo.map(Demo::state).orElse(null));
    }

    /** Puts each way that an advice offers on a line of its own. */
    private static List<ProblemRow> withWays(List<ProblemRow> rows, Language language) {
        return rows.stream()
                .map(row -> new ProblemRow(
                        row.severity(),
                        row.subject(),
                        row.text(),
                        Message.literal(String.join("\n", language.ways(row.next()))),
                        row.commands(),
                        row.number(),
                        row.cause()))
                .toList();
    }

    private static Map<String, String> addressParameters(NodeAccess access) {
        try {
            return ServiceRow.addressParameters(
                    access.within(CHECK_WITHIN).kits().kits());
        } catch (CommandFailure e) {
            LOG.debug("the page shows no addresses until the node lists its kits", e);
            return Map.of();
        }
    }

    private static Map<Tag, Long> checksElsewhere(NodeAccess access, ClusterSnapshot snapshot) {
        try {
            return access.checksElsewhere(snapshot);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
    }

    private Map<String, String> parameters(Resource resource) {
        var shown = new TreeMap<String, String>();
        resource.parameters().forEach((name, value) -> shown.put(name, commands.shown(name, value)));
        resource.nodeParameters()
                .forEach((on, own) ->
                        own.forEach((name, value) -> shown.put(on + "/" + name, commands.shown(name, value))));
        return shown;
    }

    /** The latest operations of services, and the steps of this one; of the latest, if it is not among them. */
    History history(PageUser user, String id, long nowMillis) {
        var access = user.node().within(CHECK_WITHIN);
        var latest = access.history(new AdminRequest.Operations("", "", 0, OPERATIONS_READ)).operations().stream()
                .filter(operation -> operation.kind() != OperationKind.CHANGE
                        && operation.kind() != OperationKind.DRILL
                        && !operation.tags().isEmpty())
                .sorted(Comparator.comparingLong(Operation::atMillis).reversed())
                .limit(OPERATIONS)
                .toList();
        var timeline = latest.stream()
                .filter(operation -> operation.id().toString().equals(id))
                .findFirst()
                .or(() -> latest.stream().findFirst())
                .map(chosen -> Timeline.of(
                        access.operation(chosen.id()).operations().getLast(),
                        access.snapshot().state().events(),
                        nowMillis));
        return new History(
                latest.stream()
                        .map(operation -> OperationRow.of(operation, nowMillis))
                        .toList(),
                timeline.orElse(null));
    }

    Protection protection(PageUser user, String name) {
        var access = user.node().within(CHECK_WITHIN);
        var snapshot = access.bareSnapshot();
        var tag = snapshot.state().resources().keySet().stream()
                .filter(each -> each.value().equals(name))
                .findFirst()
                .orElseThrow(() -> Exit.NOT_FOUND.failure("there is no resource {}. Next: ark resource list", name));
        try {
            return new Protection(new ProtectionReader(access)
                    .read(snapshot, tag)
                    .map(ProtectionView::facts)
                    .orElse(List.of()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Exit.INTERRUPTED.failure("interrupted");
        }
    }

    LogExcerpt logs(PageUser user, String node, Level level, String tag) {
        try {
            return LogExcerpt.read(user.node().within(CHECK_WITHIN), node, level, tag);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Exit.INTERRUPTED.failure("interrupted");
        }
    }

    Kits kits(PageUser user) {
        var list = user.node().within(CHECK_WITHIN).kits();
        var loaded = list.kits().stream().map(kit -> new KitChoice(kit.name(), kit.summary()));
        var unloaded = list.unloaded().stream().map(kit -> new KitChoice(kit.name(), kit.summary()));
        return new Kits(
                Stream.concat(loaded, unloaded)
                        .sorted(Comparator.comparing(KitChoice::name))
                        .toList(),
                list.families());
    }

    Form form(PageUser user, String kit) {
        return commands.form(changing(user), kit);
    }

    Form form(PageUser user, Tag tag) {
        return commands.form(changing(user), tag);
    }

    Commands.Plan plan(PageUser user, Change change, Language language) {
        return commands.plan(new Commands.Asker(changing(user), user.permission(), language), change);
    }

    Done apply(PageUser user, Change change, String planId, Language language) {
        return new Done(
                commands.apply(new Commands.Asker(changing(user), user.permission(), language), change, planId));
    }

    Examined doctor(PageUser user) {
        var access = changing(user);
        return new Examined(
                access.within(CHECK_WITHIN).snapshot().report().node(),
                access.examine(new AdminRequest.Examine(AdminRequest.Scope.ALL)).examinations());
    }

    Done press(String command) {
        return new Done(demo.orElseThrow(() -> Exit.NOT_FOUND.failure("this is not a demo"))
                .press(command));
    }

    private static NodeAccess changing(PageUser user) {
        if (user.limit().lesser(user.role()) == Permission.READ) {
            throw Exit.NOT_PERMITTED.failure("this page is read-only for you");
        }
        return user.node();
    }
}
