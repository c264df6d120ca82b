package io.genericark.kithost.calls;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;
import io.genericark.kithost.child.ActionProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The functions that a script can call during one action: a name and JSON in, JSON out ({@code {"value": ...}} or
 * {@code {"error": {"kind", "message", "health", "code"}}}). Calls that the kit does not declare are refused, a dry run changes nothing, and no
 * answer contains a secret that the action has used. Called on the guest's thread; every call returns when it is interrupted.
 */
public final class HostFunctions {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Set<String> UNTRACED = Set.of("log", "timeLeft", "millis", "timer");

    private final KitContext ctx;
    private final Needs needs;
    private final Map<String, HostCall> calls = new HashMap<>();
    private final CallHistory history = new CallHistory();
    private final CallTrace trace;
    private final FetchCalls fetches;
    private volatile boolean hasAskedElsewhere;

    /** The functions for one action of a kit. */
    public HostFunctions(KitContext ctx, ActionProcesses processes, Needs needs) {
        this.ctx = ctx;
        this.needs = needs;
        this.trace = new CallTrace(ctx);
        this.fetches = new FetchCalls(trace);
        forTheAction();
        forTheEventLoop();
        forTheMachine(processes);
        StateCalls state = new StateCalls(ctx);
        calls.put("state.get", state::get);
        calls.put("state.set", changing("state.set", state::set));
        calls.put("state.remove", changing("state.remove", state::remove));
    }

    private void forTheAction() {
        calls.put("gate", arguments -> {
            ctx.gate().check();
            return null;
        });
        calls.put("log", this::log);
        calls.put("timeLeft", arguments -> ctx.timeLeft().toMillis());
        calls.put("warn", arguments -> {
            ctx.warn(Arguments.text(arguments, "message"));
            return null;
        });
        calls.put("sleep", arguments -> {
            Thread.sleep(Times.pause("the time", arguments.path("millis")));
            return null;
        });
        needing(Need.EXEC, "letGo", changing("letGo", this::addReleaseStep));
    }

    private void forTheEventLoop() {
        calls.put("millis", arguments -> Times.pause("a time", arguments.path("delay")));
        calls.put("timer", arguments -> {
            long began = System.nanoTime() - (long) (arguments.path("waited").asDouble() * 1e6);
            trace.write(
                    Arguments.text(arguments, "name"), arguments.path("delay").toString(), "fired", began);
            return null;
        });
        calls.put("fetch", arguments -> {
            needs.require(Need.NETWORK, "fetch");
            return fetches.start(arguments);
        });
        calls.put("fetch.read", fetches::read);
        calls.put("fetch.cancel", fetches::cancel);
        calls.put("fetch.next", fetches::next);
    }

    private void forTheMachine(ActionProcesses processes) {
        ExecCalls programs = new ExecCalls(ctx, processes, needs, history);
        needing(Need.EXEC, "exec", programs::exec);
        needing(Need.EXEC, "spawn", changing("spawn", programs::spawn));
        ProcessCalls seen = new ProcessCalls();
        needing(Need.PROCESSES, "processes", seen::find);
        needing(Need.PROCESSES, "kill", changing("kill", arguments -> seen.kill(arguments, ctx)));
        FileCalls files = new FileCalls(ctx);
        needing(Need.FILES, "readFile", files::read);
        needing(Need.FILES, "exists", files::exists);
        needing(Need.FILES, "listDir", files::list);
        needing(Need.FILES, "fileAge", files::age);
        needing(Need.FILES, "writeFile", changing("writeFile", files::write));
        needing(Need.FILES, "removeFile", changing("removeFile", files::remove));
        ProbeCalls probes = new ProbeCalls(ctx, history);
        needing(Need.NETWORK, "tcpConnect", probes::tcpConnect);
        needing(Need.NETWORK, "tcpRequest", new TcpCalls(ctx)::request);
        needing(Need.NETWORK, "dns", probes::dns);
        needing(Need.NETWORK, "http", new HttpCalls(ctx)::http);
        LibraryCalls libraries = new LibraryCalls(ctx);
        calls.put("library", arguments -> {
            needs.require(Need.NETWORK, "ctx." + Arguments.text(arguments, "library"));
            hasAskedElsewhere = true;
            return libraries.call(arguments);
        });
    }

    private void needing(Need need, String name, HostCall call) {
        calls.put(name, arguments -> {
            needs.require(need, "ctx." + name);
            return call.answer(arguments);
        });
    }

    private HostCall changing(String name, HostCall call) {
        return arguments -> {
            DryRun.refuse(ctx, name);
            return call.answer(arguments);
        };
    }

    /** Runs a call and returns its answer. */
    public String call(String name, String json) {
        long began = System.nanoTime();
        boolean isOfFetch = name.startsWith("fetch"); // FetchCalls traces a request when it has a result
        String result = isOfFetch ? "" : "was stopped";
        try {
            JsonNode arguments = JSON.readTree(json);
            history.began(name);
            JsonNode answer = masked(JSON.valueToTree(answer(name, arguments)));
            history.answered(name, arguments, answer);
            result = trace.isOn() && !isOfFetch ? "= " + answer : "";
            return JSON.writeValueAsString(JSON.createObjectNode().set("value", answer));
        } catch (KitException | IOException | UncheckedIOException | IllegalArgumentException e) {
            CallError error = error(name, e);
            result = error.traced();
            return JSON.writeValueAsString(
                    JSON.createObjectNode().set("error", masked(JSON.valueToTree(error.members()))));
        } catch (InterruptedException e) {
            throw new IllegalStateException("stopped", e); // the context is about to be closed
        } finally {
            if (!result.isEmpty() && !UNTRACED.contains(name)) {
                trace.write(isOfFetch ? name : "ctx." + name, json.equals("{}") ? "" : json, result, began);
            }
        }
    }

    /** The method and URL of each request of {@code fetch} that the script waits for. */
    public List<String> awaitedRequests() {
        return fetches.awaited();
    }

    /** Ends the requests of {@code fetch}, and closes their connections. Does not block. */
    public void endRequests() {
        fetches.close();
    }

    public CallHistory history() {
        return history;
    }

    /** Whether the script has called AWS. */
    public boolean hasAskedElsewhere() {
        return hasAskedElsewhere;
    }

    private @Nullable Object answer(String name, JsonNode arguments)
            throws KitException, IOException, InterruptedException {
        HostCall call = calls.get(name);
        if (call == null) {
            throw new IllegalArgumentException("this version has no such function");
        }
        return call.answer(arguments);
    }

    private JsonNode masked(JsonNode answer) {
        return ctx instanceof HostContext host ? host.masking().apply(answer) : answer;
    }

    private static CallError error(String name, Exception thrown) {
        return switch (thrown) {
            case KitException e -> CallError.of(e);
            case CallError e -> e;
            default -> new CallError(KitException.Kind.BROKEN, name + ": " + words(thrown), null, null);
        };
    }

    /** An exception's message. For a file exception it adds the cause, which only the type tells. */
    private static String words(Exception e) {
        return e instanceof FileSystemException
                ? e.getClass().getSimpleName().replace("Exception", "") + ": " + e.getMessage()
                : String.valueOf(e.getMessage());
    }

    private @Nullable Object log(JsonNode arguments) {
        ctx.log()
                .atLevel(Level.valueOf(arguments.path("level").asString()))
                .log(arguments.path("text").asString());
        return null;
    }

    private @Nullable Object addReleaseStep(JsonNode arguments) {
        List<String> argv = Arguments.command(arguments);
        ctx.letGo(new LetGoStep(argv));
        return null;
    }

    /** One call into the host: takes arguments, returns a value that Jackson can write. Blocks, and returns when interrupted. */
    interface HostCall {

        /** Returns the result; null for none. */
        @Nullable
        Object answer(JsonNode arguments) throws KitException, IOException, InterruptedException;
    }
}
