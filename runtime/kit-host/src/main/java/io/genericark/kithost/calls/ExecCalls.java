package io.genericark.kithost.calls;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.kitclient.secrets.SecretFiles;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.ExecRequest;
import io.genericark.kithost.child.ProgramSetup;
import io.genericark.process.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Runs programs for a script. */
record ExecCalls(KitContext ctx, ActionProcesses processes, Needs needs, CallHistory history) {
    private static final int MAX_INPUT = 1024 * 1024;

    Object exec(JsonNode arguments) throws KitException, InterruptedException {
        ExecRequest request = request(arguments);
        if (!history.hasTouchedMachine() && isInstalled(request)) {
            history.touchesMachine();
        }
        ChildResult result = processes.run(request);
        if (result.ending() == ChildResult.Ending.TIMED_OUT && ctx.timeLeft().isZero()) {
            throw new KitException( // not a result for the script, whose own time is over, too
                    KitException.Kind.INDETERMINATE,
                    request.argv().getFirst() + " was stopped",
                    "the action timed out",
                    "");
        }
        if (result.ending() == ChildResult.Ending.TIMED_OUT) {
            history.timedOut("ctx.exec", arguments, ctx.log());
        }
        return Map.of(
                "ok", result.succeeded(),
                "exitCode", result.exitCode(),
                "timedOut", result.ending() == ChildResult.Ending.TIMED_OUT,
                "stdout", result.longOut(),
                "stderr", result.err());
    }

    /** Returns the process id. */
    Object spawn(JsonNode arguments) throws KitException, InterruptedException {
        ExecRequest request = request(arguments);
        requireProgram(request);
        Optional<Path> logFile = logFile(Arguments.text(arguments, "log", ""));
        ctx.gate().check();
        history.touchesMachine();
        return processes.spawn(request, logFile);
    }

    private boolean isInstalled(ExecRequest request) {
        Path directory = request.directory().orElse(processes.directory());
        String inherited = Objects.requireNonNullElse(System.getenv("PATH"), "/bin:/usr/bin");
        String path = request.environment()
                .getOrDefault("PATH", ProgramSetup.of(ctx).variables().getOrDefault("PATH", inherited));
        return Processes.CURRENT.isInstalled(request.argv().getFirst(), directory, path);
    }

    /** Fails if the program is not installed, because no exit code would report that. */
    private void requireProgram(ExecRequest request) throws KitException {
        if (!isInstalled(request)) {
            throw denied(
                    "cannot start " + request.argv().getFirst(),
                    "there is no such executable file",
                    "install it, or correct its path");
        }
    }

    /** The node's user opens it, so a link in a directory of the service could lead to any file. */
    private static Optional<Path> logFile(String name) throws KitException {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Path file = Path.of(name);
        if (!file.isAbsolute() || Files.isSymbolicLink(file) || !Files.isDirectory(file.resolveSibling("."))) {
            throw denied(
                    "cannot log to " + file,
                    "it must be an absolute path in an existing directory, and no symbolic link",
                    "correct `log`");
        }
        return Optional.of(file);
    }

    private ExecRequest request(JsonNode arguments) throws KitException, InterruptedException {
        List<String> argv = Arguments.command(arguments);
        String input = Arguments.text(arguments, "input", "");
        if (input.length() > MAX_INPUT) {
            throw new IllegalArgumentException("input is longer than " + MAX_INPUT + " characters; use a file");
        }
        return new ExecRequest(
                argv,
                Times.of(arguments, "timeout", ctx.timeLeft()),
                Accounts.toRunAs(Arguments.text(arguments, "user", "")),
                directory(Arguments.text(arguments, "cwd", "")),
                Arguments.map(arguments, "env"),
                secrets(Arguments.map(arguments, "secretEnv")),
                input,
                arguments.path("shared").asBoolean(false) ? ExecRequest.Owner.NODE : ExecRequest.Owner.RESOURCE);
    }

    private static Optional<Path> directory(String cwd) throws KitException {
        if (cwd.isEmpty()) {
            return Optional.empty();
        }
        if (!Files.isDirectory(Path.of(cwd))) {
            throw denied("cannot run a program in " + cwd, "there is no such directory", "create it, or correct `cwd`");
        }
        return Optional.of(Path.of(cwd));
    }

    private Map<String, String> secrets(Map<String, String> names) throws KitException {
        Map<String, String> values = new LinkedHashMap<>();
        if (names.isEmpty()) {
            return values;
        }
        needs.require(Need.SECRETS, "ctx.exec with secretEnv");
        if (!(ctx instanceof HostContext host)) {
            throw denied("secrets are not available", "the kit does not run in a kit-host", "run it on a node");
        }
        for (Map.Entry<String, String> entry : names.entrySet()) {
            String value = new SecretFiles(host.secrets()).read(entry.getValue());
            host.masking().add(value);
            values.put(entry.getKey(), value);
        }
        return values;
    }

    private static KitException denied(String what, String why, String next) {
        return new KitException(KitException.Kind.DENIED, what, why, next);
    }
}
