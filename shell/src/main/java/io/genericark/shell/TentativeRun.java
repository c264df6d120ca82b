package io.genericark.shell;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Printed;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.CommandRunner.Caller;
import io.genericark.admin.Permission;
import io.genericark.admin.ProtectionCache;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.StateSize;
import io.genericark.messages.Language;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntBiFunction;

/**
 * One command inside a node. Its output is held back until it ends or submits a change. Until then it is abandoned, and left to the client,
 * as soon as it asks the user, waits, or needs anything that is costly for a node. So a command takes effect in one of the two, never in both.
 */
final class TentativeRun implements Time, NodeAccess.Transport {
    /** The most resources for which a node runs a command itself, because its heap is small. */
    static final int MOST_RESOURCES = 500;

    /** The most bytes of text in the state, or in records, for which a node runs a command itself: the output may hold several copies of them. */
    static final int MOST_BYTES = 512 * 1024;

    /** What a line of a log or of the audit trail takes in addition to its text, in the heap and in the output. */
    private static final int BYTES_OF_RECORD = 100;

    /** How long a command may be tentative. Its last request may take 30 s more, and the client gives up after a minute. */
    static final long LONGEST_MILLIS = 20_000;

    private enum State {
        TENTATIVE,
        BEGUN,
        ABANDONED
    }

    private final AdminRequest.Run command;
    private final Caller caller;
    private final ProtectionCache verdicts;
    private final Time clock;
    private final long beganMillis;
    private final AtomicLong recordBytes = new AtomicLong();
    private final List<Printed> held = new ArrayList<>();
    private State state = State.TENTATIVE;

    /** Whether the last request was a probe. Every start waits for some, and would otherwise need a client's JVM. */
    private volatile boolean isProbing;

    TentativeRun(AdminRequest.Run command, Caller caller, ProtectionCache verdicts, Time clock) {
        this.clock = clock;
        beganMillis = clock.nowMillis();
        this.verdicts = verdicts;
        this.command = command;
        this.caller = caller;
    }

    /** @param body returns the exit code */
    OptionalInt run(ToIntBiFunction<NodeAccess, Console> body) {
        var language = Language.valueOf(command.language());
        var page = new Page(command.width(), Paint.valueOf(command.paint()), Branches.valueOf(command.branches()));
        var person = command.hasTerminal() ? (Console.Person) this::askUser : Console.Person.NOBODY;
        var console = new Console(
                writer(Printed.Destination.OUT), writer(Printed.Destination.ERR), () -> page, person, this, language);
        var code = body.applyAsInt(new NodeAccess(this, this, verdicts), console);
        console.out().flush();
        console.err().flush();
        // a newer client may know the option, and has a socket to follow events on
        if (code == Exit.USAGE.code() || code == Exit.UNREACHABLE.code()) {
            abandon();
        }
        return begin() ? OptionalInt.of(code) : OptionalInt.empty();
    }

    private PrintWriter writer(Printed.Destination stream) {
        return new PrintWriter(new StringWriter() {
            @Override
            public void flush() {
                print(new Printed(stream, toString()));
                getBuffer().setLength(0);
            }
        });
    }

    private synchronized void print(Printed output) {
        if (output.text().isEmpty()) {
            return;
        }
        if (state == State.BEGUN) {
            caller.print(output);
        } else {
            held.add(output);
        }
    }

    /** Commits the node to running the command, and tells the client even if there is no output yet. False if the run was abandoned. */
    private synchronized boolean begin() {
        if (state == State.TENTATIVE) {
            state = State.BEGUN;
            (held.isEmpty() ? List.of(new Printed(Printed.Destination.ERR, "")) : joined(held)).forEach(caller::print);
        }
        return state == State.BEGUN;
    }

    /** The client reads a reply whole before it prints it. With one for each line, a pager would hold up the node's thread. */
    private static List<Printed> joined(List<Printed> outputs) {
        var all = new ArrayList<Printed>();
        var text = new StringBuilder();
        for (var i = 0; i < outputs.size(); i++) {
            var stream = outputs.get(i).stream();
            text.append(outputs.get(i).text());
            if (i + 1 == outputs.size() || outputs.get(i + 1).stream() != stream) {
                all.add(new Printed(stream, text.toString()));
                text.setLength(0);
            }
        }
        return all;
    }

    /** Gives up the run in the node. Returns false if it has already begun. */
    private synchronized boolean abandon() {
        if (state == State.TENTATIVE) {
            state = State.ABANDONED;
        }
        return state == State.ABANDONED;
    }

    @Override
    public void requireClient() {
        if (abandon()) {
            throw Exit.INTERRUPTED.failure("interrupted");
        }
    }

    @Override
    public Optional<Permission> permission() {
        return Optional.of(caller.permission());
    }

    @Override
    public AdminReply ask(AdminRequest request) {
        if (isAbandoned() || clock.nowMillis() - beganMillis > LONGEST_MILLIS) {
            requireClient();
        }
        isProbing = request instanceof AdminRequest.Probe;
        if (request instanceof AdminRequest.Submit) {
            if (!begin() || caller.isGone()) {
                throw Exit.INTERRUPTED.failure("interrupted");
            }
        } else if (!isCheap(request) && !isProbing) {
            requireClient();
        }
        var reply = caller.ask(request);
        if ((reply instanceof AdminReply.Snapshot snapshot && isLarge(snapshot.state()))
                || recordBytes.addAndGet(recordBytes(reply)) > MOST_BYTES) {
            requireClient();
        }
        return reply;
    }

    private synchronized boolean isAbandoned() {
        return state == State.ABANDONED;
    }

    /** The size of the records in a reply. A command collects such replies from all nodes, and may ask for more. */
    private static long recordBytes(AdminReply reply) {
        return switch (reply) {
            case AdminReply.LogLines found ->
                found.lines().stream()
                        .mapToLong(line -> BYTES_OF_RECORD
                                + line.text().length()
                                + line.trace().length())
                        .sum();
            case AdminReply.Audited found ->
                found.entries().stream()
                        .mapToLong(entry -> BYTES_OF_RECORD
                                + entry.request().length()
                                + entry.answer().length())
                        .sum();
            default -> 0;
        };
    }

    private static boolean isLarge(ClusterState state) {
        return state.resources().size() > MOST_RESOURCES
                || StateSize.resources(state) + StateSize.reports(state) > MOST_BYTES;
    }

    /** Whether a request runs no action of a kit, and has an answer that is bounded or grows only with the cluster's state. */
    private static boolean isCheap(AdminRequest request) {
        return request instanceof AdminRequest.GetSnapshot
                || request instanceof AdminRequest.Checks
                || request instanceof AdminRequest.Rehearsals
                || request instanceof AdminRequest.PassedPreflights
                || request instanceof AdminRequest.Kits
                || request instanceof AdminRequest.OneKit
                || request instanceof AdminRequest.Plugins
                || request instanceof AdminRequest.Secrets
                || request instanceof AdminRequest.Configuration
                || request instanceof AdminRequest.Logs
                || request instanceof AdminRequest.DaemonOutput
                || request instanceof AdminRequest.Audit
                || request instanceof AdminRequest.Operations
                || request instanceof AdminRequest.OneOperation;
    }

    /** Leaves the command to the client, which can ask the user. After the first change that is too late, and the answer is no. */
    private Optional<String> askUser(String question) {
        requireClient();
        return Optional.empty();
    }

    @Override
    public long nowMillis() {
        return clock.nowMillis();
    }

    @Override
    public ZoneId zone() {
        var zone = TimeZone.getTimeZone(command.zone());
        if (!zone.getID().equals(command.zone())) {
            requireClient(); // the system knows a zone that Java does not
        }
        return zone.toZoneId();
    }

    @Override
    public void pause(long millis) throws InterruptedException {
        if (!isProbing) {
            requireClient();
        }
        if (caller.isGone()) {
            throw new InterruptedException("the client has disconnected");
        }
        clock.pause(millis);
    }

    @Override
    public void pauseUntilEvent(long afterIndex, long leastMillis, long mostMillis) throws InterruptedException {
        pause(leastMillis);
        caller.awaitEvent(afterIndex, mostMillis - leastMillis);
    }
}
