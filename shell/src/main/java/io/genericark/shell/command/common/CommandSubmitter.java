package io.genericark.shell.command.common;

import io.genericark.admin.AdminRequest;
import io.genericark.admin.Permission;
import io.genericark.codec.SubmitResult;
import io.genericark.core.ClusterEvent;
import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandValidation;
import io.genericark.core.command.Rejection;
import io.genericark.core.command.Settings;
import io.genericark.shell.dryrun.Impact;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.NodeChangeView;
import io.genericark.shell.view.Progress;
import io.genericark.shell.view.StopWarnings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Submits commands to the cluster and waits for their results. Every command passes through here, and is first reviewed for its
 * {@link Impact} on services, unless its caller has reviewed a whole plan ({@link #afterReview}).
 */
public final class CommandSubmitter {
    public static final long SUBMIT_MILLIS = 15_000;
    public static final String STOPPED_WAITING =
            "stopped waiting; the cluster continues. Next: ark status, ark history events -f";
    private static final long CHECK_EVERY_MILLIS = 200;
    private static final long SHORTEST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 2_000;

    /** The answer of the cluster: the log index and its events, or why nothing had to change. */
    private record Answer(long index, List<ClusterEvent> events, Optional<Message> unchanged) {}

    private record Result(String outcome, Message text, List<ClusterEvent> events) {}

    /** A command that changes some values of a setting, and takes the others from the cluster. */
    public interface Amendment {
        Command of(ClusterSnapshot snapshot);
    }

    private final Ark ark;
    private final boolean reviews;

    public CommandSubmitter(Ark ark) {
        this(ark, true);
    }

    private CommandSubmitter(Ark ark, boolean reviews) {
        this.ark = ark;
        this.reviews = reviews;
    }

    /** A submitter that shows no impact, for a caller that has already shown that of its commands. */
    public static CommandSubmitter afterReview(Ark ark) {
        return new CommandSubmitter(ark, false);
    }

    /**
     * Checks the permission for all commands up front: the node would refuse an operator only after the first ones have
     * stopped or started a service.
     */
    public void requirePermitted(List<Command> commands) {
        var permission = ark.node().permission();
        if (permission == Permission.OPERATE
                && !commands.stream()
                        .allMatch(each -> permission.covers(new AdminRequest.Submit(each, SUBMIT_MILLIS)))) {
            throw Exit.NOT_PERMITTED.failure("only an administrator may create, edit, extend or delete resources");
        }
    }

    /** Submits a command that is done as soon as it is accepted. */
    public int now(Command command) {
        var answer = reviewAndSubmit(command);
        return finish("accepted", answer, sentence(answer));
    }

    /** Submits commands one by one, and prints each answer. They are reviewed as a whole, so that any question comes before the first. */
    public int each(List<Command> commands) {
        review(commands);
        commands.forEach(afterReview(ark)::now);
        return Exit.OK.code();
    }

    /** Submits an amendment that is done as soon as it is accepted. */
    public int now(Amendment amendment) throws InterruptedException {
        return together(List.of(amendment), _ -> true);
    }

    /**
     * Submits changes to the definition of a resource as one entry of the log, so that neither a refusal nor an interruption leaves some
     * of them.
     *
     * @param isShown the events to print
     */
    public int together(List<Amendment> amendments, Predicate<ClusterEvent> isShown) throws InterruptedException {
        var all = amend(amendments);
        var answer =
                new Answer(all.index(), all.events().stream().filter(isShown).toList(), all.unchanged());
        return finish("accepted", answer, sentence(answer));
    }

    /** Submits commands that belong together (see {@link #all}), and are done as soon as they are accepted. */
    public int now(List<Command> commands, Message rest) {
        var answer = submitAll(commands, rest);
        return finish("accepted", answer, sentence(answer));
    }

    /**
     * Submits a command and waits until this node has applied it, because the operator may go on to {@code systemctl stop
     * ark}, for example.
     */
    public int applied(Command command) throws InterruptedException {
        var answer = reviewAndSubmit(command);
        awaitIndex(answer.index());
        return finish("accepted", answer, sentence(answer));
    }

    private void awaitIndex(long index) throws InterruptedException {
        var end = ark.console().time().nowMillis() + SUBMIT_MILLIS;
        while (ark.node().snapshot().state().index() < index
                && ark.console().time().nowMillis() < end) {
            ark.console().time().pause(CHECK_EVERY_MILLIS);
        }
    }

    /** Submits a command that another one completes, and says nothing about it. */
    public void quietly(Command command) {
        reviewAndSubmit(command);
    }

    /** Submits amendments {@link #together} without printing the answer. */
    public void quietly(List<Amendment> amendments) throws InterruptedException {
        amend(amendments);
    }

    /** Submits a command without printing the answer, and waits for the result that later steps build on. */
    public void quietly(Command command, WaitOptions options, Function<ClusterSnapshot, Progress> towards)
            throws InterruptedException {
        await(reviewAndSubmit(command).index(), options, towards);
    }

    /** Pushes a kit of the node without printing the answer, and waits until the joined nodes have written it. */
    public void quietly(AdminRequest.PushKit push, WaitOptions options) throws InterruptedException {
        await(reviewAndPush(push).index(), options, snapshot -> Progress.pushed(snapshot, push.name()));
    }

    /** Installs a kit that the node does not have yet without printing the answer, and waits until the joined nodes have written it. */
    public void quietly(AdminRequest.InstallKit install, WaitOptions options) throws InterruptedException {
        await(
                answer(ark.node().install(install).outcome()).index(),
                options,
                snapshot -> Progress.pushed(snapshot, install.name()));
    }

    /** Returns when the result of earlier commands is there. */
    public void await(WaitOptions options, Function<ClusterSnapshot, Progress> towards) throws InterruptedException {
        await(0, options, towards);
    }

    /** Says that the commands which were submitted quietly have had their result. */
    public int done(Message text) {
        return finish("done", new Answer(0, List.of(), Optional.empty()), text);
    }

    /** Fails if the cluster has refused what the node has submitted for a request. */
    public void requireAccepted(SubmitResult outcome) {
        var _ = answer(outcome);
    }

    /** Says that no command is needed. */
    public int unchanged(String why) {
        var answer = new Answer(0, List.of(), Optional.of(Message.dynamic(why)));
        return finish("unchanged", answer, sentence(answer));
    }

    /** Submits a command that moves resources; waits for the result if the options say so. */
    public int service(Command command, WaitOptions options, Function<ClusterSnapshot, Progress> towards)
            throws InterruptedException {
        return service(reviewAndSubmit(command), options, towards);
    }

    /** Submits an amendment that moves resources; waits for the result if the options say so. */
    public int service(Amendment amendment, WaitOptions options, Function<ClusterSnapshot, Progress> towards)
            throws InterruptedException {
        return service(amend(List.of(amendment)), options, towards);
    }

    /**
     * Submits commands that belong together in their order, and then waits like {@link #service}. They are reviewed as a whole.
     *
     * @param rest what to type if only some of them were carried out
     */
    public int all(
            List<Command> commands, Message rest, WaitOptions options, Function<ClusterSnapshot, Progress> towards)
            throws InterruptedException {
        return service(submitAll(commands, rest), options, towards);
    }

    /** Submits one command, or several unless the cluster would refuse one of them, and then waits like {@link #service}. */
    public int services(List<Command> commands, WaitOptions options, Function<ClusterSnapshot, Progress> towards)
            throws InterruptedException {
        if (commands.size() == 1) {
            return service(commands.getFirst(), options, towards);
        }
        Plans.requirePossible(ark.node().bareSnapshot(), commands);
        return all(commands, Message.of("repeat the command"), options, towards);
    }

    private Answer submitAll(List<Command> commands, Message rest) {
        if (reviews) {
            new Plans(ark).review(ark.node().bareSnapshot(), commands);
        }
        var index = 0L;
        var events = new ArrayList<ClusterEvent>();
        for (var made = 0; made < commands.size(); made++) {
            try {
                var answer = answer(send(commands.get(made)));
                index = answer.index();
                events.addAll(answer.events());
            } catch (CommandFailure e) {
                throw new CommandFailure(
                        e.exit(),
                        Message.of(
                                "{}\n{} of {} changes were made. Next: {}", e.message(), made, commands.size(), rest));
            }
        }
        return new Answer(index, events, Optional.empty());
    }

    /** The progress of a stop. The log shows a resource that is being started as out of service, so its owner is asked too. */
    public Progress stopProgress(ClusterSnapshot snapshot, Tag tag) {
        var progress = Progress.outOfService(snapshot, tag);
        try {
            return progress instanceof Progress.Done && ark.node().isOwnerBusyWith(snapshot, tag)
                    ? new Progress.Going(Message.of(
                            "{} is being stopped on {}",
                            tag,
                            snapshot.state().placementOf(tag).owner()))
                    : progress;
        } catch (CommandFailure e) {
            if (e.exit() != Exit.UNREACHABLE) {
                throw e;
            }
            return new Progress.Going(e.message());
        }
    }

    /** Pushes a kit of the node; waits until all nodes have written it if the options say so. */
    public int push(AdminRequest.PushKit push, WaitOptions options) throws InterruptedException {
        return service(reviewAndPush(push), options, snapshot -> Progress.pushed(snapshot, push.name()));
    }

    private Answer reviewAndPush(AdminRequest.PushKit push) {
        new PushQuestion(ark).ask(push);
        return answer(ark.node().push(push).outcome());
    }

    private int service(Answer answer, WaitOptions options, Function<ClusterSnapshot, Progress> towards)
            throws InterruptedException {
        if (!options.waits()) {
            return finish(
                    "accepted",
                    answer,
                    Message.of("{}; to follow it: ark status, ark history events -f", sentence(answer)));
        }
        try {
            var done = await(answer.index(), options, snapshot -> warned(snapshot, answer, towards.apply(snapshot)));
            return finish("done", answer, done);
        } catch (InterruptedException e) {
            ark.printErr(STOPPED_WAITING);
            throw e;
        }
    }

    private static Progress warned(ClusterSnapshot snapshot, Answer answer, Progress progress) {
        if (!(progress instanceof Progress.Done(Message done))) {
            return progress;
        }
        var text = done;
        for (var event : StopWarnings.since(snapshot.state(), answer.index(), answer.events())) {
            text = Message.of("{}\nwarning: {}", text, event.message());
        }
        return new Progress.Done(text);
    }

    /** Starts again when the cluster refuses because a setting has changed since it was read. */
    private Answer amend(List<Amendment> amendments) throws InterruptedException {
        var entries = conditional(amendments);
        if (entries.size() > 1) {
            ark.node().requireClient();
        }
        var answers = new ArrayList<Answer>();
        while (answers.size() < entries.size()) {
            var entry = entries.get(answers.size());
            var outcome = submit(entry);
            if (outcome instanceof SubmitResult.Refused refused
                    && refused.refusal().kind() == Rejection.Kind.REFUSED
                    && Settings.parts(entry).stream().anyMatch(Command.CompareAndSet.class::isInstance)) {
                awaitIndex(refused.index());
                var again = conditional(amendments);
                if (again.size() == entries.size() && !again.get(answers.size()).equals(entry)) {
                    entries = again;
                    continue;
                }
            }
            answers.add(answer(outcome));
        }
        var last = answers.getLast();
        return new Answer(
                last.index(),
                answers.stream().flatMap(each -> each.events().stream()).toList(),
                last.unchanged()
                        .filter(_ -> answers.stream()
                                .allMatch(each -> each.unchanged().isPresent())));
    }

    private List<Command> conditional(List<Amendment> amendments) {
        var snapshot = ark.node().snapshot();
        return Settings.together(
                snapshot.state(),
                amendments.stream()
                        .map(each -> Settings.basedOn(snapshot.state(), each.of(snapshot)))
                        .toList());
    }

    private Answer reviewAndSubmit(Command command) {
        return answer(submit(command));
    }

    private SubmitResult submit(Command command) {
        // the owner's storage holds back writes until OutdateData is accepted, so nothing may delay it
        if (!(command instanceof Command.OutdateData)) {
            review(List.of(command));
        }
        return send(command);
    }

    private void review(List<Command> commands) {
        if (reviews
                && ark.node().runsServices()
                && commands.stream()
                        .allMatch(each -> CommandValidation.problem(each).isEmpty())) {
            var snapshot = ark.node().bareSnapshot();
            if (snapshot.hasQuorum()) {
                var parts = commands.stream().flatMap(each -> Settings.parts(each).stream());
                new Plans(ark).review(snapshot, parts.toList());
            }
        }
    }

    private SubmitResult send(Command command) {
        return ark.node()
                .submit(new AdminRequest.Submit(command, SUBMIT_MILLIS, ark.reason()))
                .outcome();
    }

    private static Answer answer(SubmitResult outcome) {
        return switch (outcome) {
            case SubmitResult.Accepted(long index, List<ClusterEvent> events) ->
                new Answer(index, events, Optional.empty());
            case SubmitResult.Refused(long index, Rejection refusal) ->
                switch (refusal.kind()) {
                    case STALE -> new Answer(index, List.of(), Optional.of(refusal.message()));
                    case NOT_FOUND -> throw Exit.NOT_FOUND.failure(refusal.message());
                    case REFUSED -> throw Exit.REFUSED.failure(refusal.message());
                };
        };
    }

    private Message await(long index, WaitOptions options, Function<ClusterSnapshot, Progress> towards)
            throws InterruptedException {
        var line = new ProgressLine(ark.console());
        var began = ark.console().time().nowMillis();
        Optional<ClusterSnapshot> last = Optional.empty();
        while (true) {
            var asked = ark.console().time().nowMillis();
            var snapshot = snapshotAfter(last);
            last = Optional.of(snapshot);
            var tookMillis = ark.console().time().nowMillis() - asked;
            var progress = snapshot.state().index() < index
                    ? new Progress.Going("accepted; this node has not applied it yet")
                    : towards.apply(snapshot);
            var now = ark.console().time().nowMillis();
            var waited = now - began;
            switch (progress) {
                case Progress.Done(Message text) -> {
                    line.end();
                    return text;
                }
                case Progress.Failed(Message text) -> {
                    line.end();
                    throw Exit.FAILED.failure(text);
                }
                case Progress.Going(Message text) -> line.show(hedged(snapshot, text), waited);
            }
            if (waited >= options.timeout().toMillis()) {
                line.end();
                throw Exit.WAITED_TOO_LONG.failure(
                        "not done after {}: {}. The cluster continues. Next: ark status, ark history events -f",
                        DurationText.text(waited),
                        hedged(snapshot, progress.message()));
            }
            // the snapshot of a large cluster takes the node's time from the work that this waits for
            var most = Math.clamp(4 * tookMillis, CHECK_EVERY_MILLIS, LONGEST_PAUSE_MILLIS);
            var least = Math.clamp(4 * (now - asked), SHORTEST_PAUSE_MILLIS, most);
            ark.console().time().pauseUntilEvent(snapshot.state().index(), least, most);
        }
    }

    /** Gets the next snapshot, and explains the silence of a node that is being removed: it ends before it could report the result. */
    private ClusterSnapshot snapshotAfter(Optional<ClusterSnapshot> last) {
        try {
            return ark.node().snapshot();
        } catch (CommandFailure e) {
            if (e.exit() == Exit.UNREACHABLE
                    && last.filter(NodeChangeView::removesAnsweringNode).isPresent()) {
                throw Exit.UNREACHABLE.failure(
                        "this node was being removed, and has stopped answering. Next, to see the result, on another node: ark node list");
            }
            throw e;
        }
    }

    private static Message hedged(ClusterSnapshot snapshot, Message text) {
        return snapshot.hasQuorum() ? text : Message.of("NO QUORUM; last known: {}", text);
    }

    private static Message sentence(Answer answer) {
        if (answer.unchanged().isPresent()) {
            return Message.of("nothing to do: {}", answer.unchanged().get());
        }
        var events = answer.events().stream().map(ClusterEvent::message).toList();
        return events.isEmpty()
                ? Message.of("done")
                : new Message(String.join("\n", Collections.nCopies(events.size(), "{}")), events);
    }

    private int finish(String outcome, Answer answer, Message text) {
        var said = answer.unchanged().isEmpty() ? outcome : "unchanged";
        ark.print(
                () -> ark.translate(text) + "\n",
                () -> Json.document("ark.result/1", new Result(said, text, answer.events())),
                List::of);
        return Exit.OK.code();
    }
}
