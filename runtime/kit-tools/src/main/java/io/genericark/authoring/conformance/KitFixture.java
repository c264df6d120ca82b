package io.genericark.authoring.conformance;

import io.genericark.api.Ability;
import io.genericark.authoring.KitChoice;
import io.genericark.authoring.conformance.Conformance.Unusable;
import io.genericark.authoring.conformance.ContractTest.Broken;
import io.genericark.authoring.conformance.ContractTest.NotTried;
import io.genericark.kitclient.TrialHost;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.release.ReleaseFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resource under test and the kit-host that runs its actions. A kit-host that has ended is replaced. Blocks as the kit does.
 * For one thread.
 */
public final class KitFixture implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KitFixture.class);
    private static final Duration SETTLE = Duration.ofSeconds(10);
    private static final Duration AFTER_RECOVER = Duration.ofSeconds(5);
    private static final long BETWEEN_CHECKS_MILLIS = 50;
    private static final String ASK_THE_SERVICE =
            "make quickCheck pass for the service that restore starts; 'ark kit run' shows what each of them does";

    private final Subject subject;
    private final TrialHost.Place place;
    /** The resource under test, and others that a test has added. */
    private final List<TestedResource> resources = new ArrayList<>();

    private final List<FromHost.LogLine> earlierLog = new ArrayList<>();
    private @Nullable TrialHost host;
    private @Nullable KitInfo kit;
    private String restoreProblem = "";
    private boolean outlastsRemove;
    private long actions;
    private long epoch = 1;

    private KitFixture(Subject subject, Path directory) {
        this.subject = subject;
        this.place = TrialHost.Place.of(
                        subject.scripts(), subject.plugins(), subject.secrets(), directory, subject.python())
                .only(Set.of(subject.kit()));
        resources.add(TestedResource.of(subject.id(), subject.parameters()));
    }

    static KitFixture open(Subject subject, Path directory) throws Unusable, IOException, InterruptedException {
        KitFixture fixture = new KitFixture(subject, directory);
        try {
            fixture.kit = find(fixture.host().ready(), subject);
            return fixture;
        } catch (TrialHost.Lost e) {
            fixture.close();
            throw new Unusable("kits could not be loaded: " + e.getMessage());
        } catch (Unusable e) {
            fixture.close();
            throw e;
        }
    }

    private static KitInfo find(FromHost.Ready ready, Subject subject) throws Unusable {
        return KitChoice.find(ready, subject.kit())
                .orElseThrow(() ->
                        new Unusable(KitChoice.whyNot(ready, subject.kit(), subject.scripts(), subject.plugins())));
    }

    // ---- what is tested -------------------------------------------------------------------------------------------

    Subject subject() {
        return subject;
    }

    KitInfo kit() {
        if (kit == null) {
            throw new IllegalStateException("the kit is not known before the bench is open");
        }
        return kit;
    }

    TestedResource first() {
        return resources.getFirst();
    }

    String tag() {
        return first().tag();
    }

    /** Adds another resource of the same kit, which exists until {@link #clear}. */
    TestedResource second(Map<String, String> parameters) {
        TestedResource second = TestedResource.of("", parameters);
        resources.add(second);
        return second;
    }

    TrialHost.Place place() {
        return place;
    }

    boolean can(Ability ability) {
        return kit().abilities().contains(ability);
    }

    void needs(Ability ability, String word) throws NotTried {
        if (!can(ability)) {
            throw new NotTried("the kit has no " + word);
        }
    }

    ServiceType type() {
        return ServiceType.declaredBy(kit().abilities());
    }

    void needsSomethingToEnd() throws NotTried {
        if (type() == ServiceType.EXTERNAL) {
            throw new NotTried("the kit's type is external, so nothing of it runs on this node");
        }
    }

    /** Whether its check has to tell a stopped resource from a running one. */
    boolean isCheckedWhenStopped() {
        return type() == ServiceType.UNDECLARED
                ? can(Ability.QUICK_CHECK)
                : Check.declaredBy(kit().abilities()) == Check.DECLARED_ON;
    }

    // ---- actions --------------------------------------------------------------------------------------------------

    /** The running host; a new one when the last has ended. */
    TrialHost host() throws IOException, TrialHost.Lost, InterruptedException {
        TrialHost running = host;
        if (running == null || running.isDead()) {
            if (running != null) {
                earlierLog.addAll(running.log());
                running.close();
            }
            running = TrialHost.start(place);
            host = running;
            running.ready(); // so that loading kits does not count against an action's timeout
        }
        return running;
    }

    /** Everything that kits have logged since the bench was opened. */
    List<FromHost.LogLine> log() {
        List<FromHost.LogLine> all = new ArrayList<>(earlierLog);
        if (host != null) {
            all.addAll(host.log());
        }
        return all;
    }

    FromHost.Finished act(KitAction action) throws Exception {
        return act(first(), action);
    }

    FromHost.Finished act(KitAction action, Map<String, String> parameters, Duration timeout)
            throws IOException, TrialHost.Lost, InterruptedException {
        return act(first().with(parameters), action, timeout, epoch);
    }

    FromHost.Finished act(TestedResource resource, KitAction action)
            throws IOException, TrialHost.Lost, InterruptedException {
        long end = System.nanoTime() + timeout(action).toNanos();
        FromHost.Finished finished = act(resource, action, timeout(action), epoch);
        if (finished.outcome() != Outcome.OK || type() == ServiceType.UNDECLARED || !can(Ability.QUICK_CHECK)) {
            return finished;
        }
        // A declared kit need not wait for its service, because the node repeats the check.
        if (action == KitAction.RESTORE && type() != ServiceType.DAEMON) {
            repeatCheck(resource, Outcome.FAILED, end);
        } else if (action == KitAction.RECOVER) {
            long time = (type() == ServiceType.DAEMON ? timeout(KitAction.RESTORE) : AFTER_RECOVER).toNanos();
            repeatCheck(resource, Outcome.FAILED, System.nanoTime() + time);
        } else if (action == KitAction.REMOVE
                && type() == ServiceType.MANAGED
                && isCheckedWhenStopped()
                && !outlastsRemove) {
            repeatCheck(resource, Outcome.HEALTHY, end);
            outlastsRemove = System.nanoTime() >= end; // waiting again in each test would only cost time
        }
        return finished;
    }

    /** Repeats the check while it has this outcome or gets no answer, until a time of {@link System#nanoTime}. */
    private void repeatCheck(TestedResource resource, Outcome passing, long end)
            throws IOException, TrialHost.Lost, InterruptedException {
        Set<Outcome> waiting = Set.of(passing, Outcome.UNANSWERED);
        KitAction check = KitAction.QUICK_CHECK;
        long token = passing == Outcome.HEALTHY ? 0 : epoch; // the check of a stop may change nothing
        while (waiting.contains(act(resource, check, timeout(check), token).outcome()) && System.nanoTime() < end) {
            Thread.sleep(BETWEEN_CHECKS_MILLIS);
        }
    }

    private FromHost.Finished act(TestedResource resource, KitAction action, Duration timeout, long token)
            throws IOException, TrialHost.Lost, InterruptedException {
        return host().run(new ActionRequest(
                ++actions,
                resource.tag(),
                resource.id(),
                kit().descriptor().name(),
                action,
                resource.parameters(),
                token,
                1,
                timeout.toMillis()));
    }

    Duration timeout(KitAction action) {
        var timeouts = kit().descriptor().timeouts();
        return switch (action) {
            case RESTORE -> timeouts.restore();
            case REMOVE -> timeouts.remove();
            case RECOVER -> timeouts.recover();
            case DEEP_CHECK -> timeouts.restore();
            default -> timeouts.quickCheck();
        };
    }

    /** Runs the action, which must succeed. */
    void must(KitAction action) throws Exception {
        FromHost.Finished finished = act(action);
        if (finished.outcome() != Outcome.OK) {
            throw new Broken(
                    action.word() + " returned " + describe(finished),
                    kit().leftToArk().contains(action)
                            ? "the kit leaves " + action.word() + " to ark, so follow the reason above"
                            : "fix " + action.word() + "; its output is in the reason above");
        }
        if (!finished.leftovers().isEmpty() && kit().leftToArk().contains(KitAction.REMOVE)) {
            throw new Broken(
                    "these processes did not end at the stop signal: " + String.join(", ", finished.leftovers()),
                    "choose the stopSignal that the service expects, and start it with exec from a wrapper that has a trap");
        }
        if (!finished.leftovers().isEmpty()) {
            throw new Broken(
                    "remove returned OK but left these processes running, which the runtime then stopped: "
                            + String.join(", ", finished.leftovers()),
                    "make remove stop everything that restore started, including child processes");
        }
    }

    /** Puts the resource in service for a test. A broken restore is reported as a failure only once. */
    void inService() throws Exception {
        if (!restoreProblem.isEmpty()) {
            throw new NotTried("restore does not work: " + restoreProblem);
        }
        FromHost.Finished finished = act(KitAction.RESTORE);
        if (finished.outcome() != Outcome.OK) {
            restoreProblem = describe(finished);
            throw new Broken(
                    "restore returned " + restoreProblem,
                    "fix restore, or pass the parameters that it needs with --param NAME=VALUE");
        }
        if (type() != ServiceType.UNDECLARED && can(Ability.QUICK_CHECK)) {
            FromHost.Finished seen = checkUntilAnswered();
            if (seen.outcome() == Outcome.FAILED || seen.outcome() == Outcome.UNANSWERED) {
                restoreProblem = "the service did not come up, and quickCheck returned " + describe(seen);
                throw new Broken(restoreProblem, ASK_THE_SERVICE);
            }
        }
    }

    /** Runs quickCheck: healthy, failed or unknown. */
    FromHost.Finished quickCheck() throws Exception {
        needs(Ability.QUICK_CHECK, "quickCheck");
        return act(KitAction.QUICK_CHECK);
    }

    /** Repeats quickCheck until it has the wanted outcome, for a limited time. Returns the last result. */
    FromHost.Finished checkUntil(Predicate<Outcome> wanted) throws Exception {
        long end = System.nanoTime() + SETTLE.toNanos();
        FromHost.Finished seen = quickCheck();
        while (!wanted.test(seen.outcome()) && System.nanoTime() < end) {
            Thread.sleep(BETWEEN_CHECKS_MILLIS);
            seen = quickCheck();
        }
        return seen;
    }

    /** Repeats quickCheck until it gets an answer, because a node does not act on a single silence either. */
    FromHost.Finished checkUntilAnswered() throws Exception {
        return checkUntil(outcome -> outcome != Outcome.UNANSWERED);
    }

    void mustBeHealthy(String when) throws Exception {
        if (can(Ability.QUICK_CHECK)) {
            FromHost.Finished seen = checkUntilAnswered();
            if (seen.outcome() != Outcome.HEALTHY) {
                throw new Broken(
                        when + " quickCheck returned " + describe(seen),
                        type() == ServiceType.UNDECLARED
                                ? "make restore and recover wait until the service answers"
                                : ASK_THE_SERVICE);
            }
        }
    }

    /** Checks a resource that should be stopped. Without an epoch, the kit of a daemon is asked although no process is left. */
    FromHost.Finished checkStopped() throws Exception {
        KitAction check = KitAction.QUICK_CHECK;
        return act(first(), check, timeout(check), type() == ServiceType.UNDECLARED ? epoch : 0);
    }

    /** @param next the advice, unless the kit is a daemon's and has no process left */
    void mustLookStopped(String when, String next) throws Exception {
        if (isCheckedWhenStopped() && checkStopped().outcome() == Outcome.HEALTHY) {
            throw new Broken(
                    when + " quickCheck returned HEALTHY",
                    type() == ServiceType.DAEMON && processes().isEmpty()
                            ? "no process of it runs, so make quickCheck send a request to this resource's own service; if another"
                                    + " program keeps the service, declare type = managed"
                            : next);
        }
    }

    static String describe(FromHost.Finished finished) {
        return finished.outcome() + (finished.reason().isEmpty() ? "" : " (" + finished.reason() + ")");
    }

    // ---- what it leaves behind ------------------------------------------------------------------------------------

    /** The service's processes that carry the mark of the resource under test. */
    List<Long> processes() {
        return processes(first());
    }

    /** The same, unless the kit declares that they are only helpers. */
    List<Long> ownProcesses() {
        return type() == ServiceType.EXTERNAL ? List.of() : processes();
    }

    List<Long> processes(TestedResource resource) {
        return MarkedProcesses.carrying(marks(resource));
    }

    /** The processes of this trial that belong to no resource under test, among them the kit-host. */
    Set<Long> untaggedProcesses() {
        Set<Long> untagged = new TreeSet<>(MarkedProcesses.carrying(Set.of(place.guard())));
        processes().forEach(untagged::remove);
        MarkedProcesses.carrying(Set.of(place.guard(), MarkedContext.sharedMark(tag())))
                .forEach(untagged::remove);
        MarkedProcesses.carrying(Set.of(place.guard(), MarkedContext.keeperMark()))
                .forEach(untagged::remove);
        return untagged;
    }

    /** The untagged processes that are not among the known ones. Waits briefly, so that short-lived helpers can end by themselves. */
    Set<Long> lastingUntaggedProcesses(Set<Long> known) throws InterruptedException {
        long end = System.nanoTime() + SETTLE.toNanos();
        while (true) {
            Set<Long> untagged = untaggedProcesses();
            untagged.removeAll(known);
            if (untagged.isEmpty() || System.nanoTime() >= end) {
                return untagged;
            }
            Thread.sleep(BETWEEN_CHECKS_MILLIS);
        }
    }

    /** Whether any of these processes still runs. It is normal for some to end by themselves, such as a helper of the start. */
    boolean stillRuns(List<Long> service) {
        return stillRuns(first(), service);
    }

    boolean stillRuns(TestedResource resource, List<Long> service) {
        return service.isEmpty() || !Collections.disjoint(service, processes(resource));
    }

    private Set<ProcessMarker> marks(TestedResource resource) {
        return Set.of(place.guard(), new ProcessMarker("ARK_TAG", resource.tag()));
    }

    /** The release steps that the resource has registered, in that order. */
    List<List<String>> releaseSteps() throws IOException {
        var steps = new ReleaseFiles(place.releaseDir()).read().get(tag());
        return steps == null ? List.of() : steps.commands();
    }

    /** Cleans up after any test: removes the resources and kills what is left. Returns what could not be cleaned up, or "". */
    String clear() throws InterruptedException {
        epoch++;
        List<String> left = new ArrayList<>();
        for (TestedResource each : resources.reversed()) {
            String problem = clear(each);
            if (!problem.isEmpty()) {
                left.add(problem);
            }
        }
        resources.subList(1, resources.size()).clear();
        return String.join("; ", left);
    }

    private String clear(TestedResource resource) throws InterruptedException {
        remove(resource);
        var killed = MarkedProcesses.killAll(marks(resource), SETTLE);
        try {
            new ReleaseFiles(place.releaseDir()).remove(resource.tag());
        } catch (IOException e) {
            return "its release steps could not be deleted: " + e;
        }
        return killed.complete() ? "" : "processes " + killed.left() + " could not be stopped";
    }

    /** Removes a resource after a test, and ignores failures: whether remove works is tested separately. */
    private void remove(TestedResource resource) throws InterruptedException {
        try {
            host().lease(Duration.ofDays(1));
            act(resource, KitAction.REMOVE);
        } catch (IOException | TrialHost.Lost e) {
            LOG.debug("cleaning up after a test", e);
        }
    }

    @Override
    public void close() {
        if (host != null) {
            host.close();
        }
        MarkedProcesses.killAll(place.guard(), SETTLE);
    }
}
