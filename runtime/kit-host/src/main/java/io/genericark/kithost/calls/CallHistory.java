package io.genericark.kithost.calls;

import io.genericark.process.CommandRun;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import tools.jackson.databind.JsonNode;

/** What a script has done through {@code ctx} in one action. It tells what the script's result means. Thread-safe. */
public final class CallHistory {

    /** The calls that neither see nor change the service; a program counts once it is found. */
    private static final Set<String> WITHOUT_CONTACT =
            Set.of("log", "warn", "gate", "timeLeft", "sleep", "millis", "timer", "fetch.next", "exec", "spawn");

    /** The calls that delete something, and return false if the process or file was already gone. */
    private static final Set<String> DELETING = Set.of("kill", "removeFile");

    private final Set<Long> spawned = ConcurrentHashMap.newKeySet();
    private volatile boolean hasTouchedMachine;
    private volatile boolean wasAlreadyGone;
    private volatile Optional<JsonNode> lastProgram = Optional.empty();
    private volatile Optional<String> lastProgramFailure = Optional.empty();
    private volatile String timeoutHint = "";

    void began(String name) {
        if (!WITHOUT_CONTACT.contains(name)) {
            touchesMachine();
        }
    }

    void touchesMachine() {
        hasTouchedMachine = true;
    }

    /** Notes a call that has timed out, and has said so only in its result. */
    void timedOut(String call, JsonNode arguments, Logger log) {
        String hint = Times.hint(arguments);
        if (!hint.isEmpty()) {
            timeoutHint = " after " + call + " timed out" + hint;
            log.warn("{} timed out{}", call, hint);
        }
    }

    /** What to add to the reason of a failure if a call has timed out whose timeout was probably meant as seconds; else nothing. */
    public String timeoutHint() {
        return timeoutHint;
    }

    void answered(String name, JsonNode arguments, JsonNode answer) {
        if (answer.isBoolean()) {
            wasAlreadyGone = DELETING.contains(name) && !answer.asBoolean();
        }
        if (name.equals("spawn")) {
            spawned.add(answer.asLong());
        } else if (name.equals("exec")) {
            lastProgram = Optional.of(answer);
            if (!answer.path("ok").asBoolean()) {
                lastProgramFailure = Optional.of(Arguments.command(arguments).getFirst() + " " + ending(answer));
            }
        }
    }

    /** How a failed program ended, from a result of {@code ctx.exec}. */
    public static String ending(JsonNode result) {
        String said = CommandRun.lastLines(result.path("stderr").asString(""));
        return (result.path("timedOut").asBoolean(false)
                        ? "timed out"
                        : "ended with exit code " + result.path("exitCode"))
                + (said.isEmpty() ? "" : ": " + said);
    }

    /** Whether any call could have seen, started or changed the service. */
    public boolean hasTouchedMachine() {
        return hasTouchedMachine;
    }

    /** Whether the last true or false came from a call that found its process or file gone. */
    public boolean wasAlreadyGone() {
        return wasAlreadyGone;
    }

    public boolean hasSpawned(long pid) {
        return spawned.contains(pid);
    }

    /** The result of the last {@code ctx.exec}. */
    public Optional<JsonNode> lastProgram() {
        return lastProgram;
    }

    /** The last program that failed, and its error. */
    public Optional<String> lastProgramFailure() {
        return lastProgramFailure;
    }
}
