package io.genericark.kithost.child;

import io.genericark.process.Account;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program that an action runs.
 *
 * @param argv program and arguments, without a shell
 * @param timeout when to kill it; limited by the time that the action has left
 * @param account the user that it runs as; empty for the runtime's own user
 * @param directory its working directory; empty for the kit's own directory
 * @param environment added to the action's own variables
 * @param secretEnvironment also added, with secret values: the output is not kept on disk
 * @param input its standard input; may be empty
 * @param owner determines when processes that it leaves running are stopped
 */
public record ExecRequest(
        List<String> argv,
        Duration timeout,
        Optional<Account> account,
        Optional<Path> directory,
        Map<String, String> environment,
        Map<String, String> secretEnvironment,
        String input,
        Owner owner) {

    /** The owner of a process that outlives its action. */
    public enum Owner {
        /** The resource: the process is killed after its remove. */
        RESOURCE,
        /** The node, because other resources use it, too: it runs until a remove stops it, or the node releases all resources. */
        NODE
    }

    /** A program that belongs to its resource. */
    public ExecRequest(
            List<String> argv,
            Duration timeout,
            Optional<Account> account,
            Optional<Path> directory,
            Map<String, String> environment,
            Map<String, String> secretEnvironment,
            String input) {
        this(argv, timeout, account, directory, environment, secretEnvironment, input, Owner.RESOURCE);
    }

    /** Copies. */
    public ExecRequest {
        argv = List.copyOf(argv);
        environment = Map.copyOf(environment);
        secretEnvironment = Map.copyOf(secretEnvironment);
        if (argv.isEmpty() || argv.getFirst().isEmpty()) {
            throw new IllegalArgumentException("argv is empty; it needs a program and its arguments");
        }
    }

    /** A program with defaults for everything else. */
    public static ExecRequest of(List<String> argv, Duration timeout) {
        return new ExecRequest(argv, timeout, Optional.empty(), Optional.empty(), Map.of(), Map.of(), "");
    }

    /** The same as another user, in that directory unless it names one. */
    ExecRequest as(Account user, List<String> program, Path otherwiseIn) {
        return new ExecRequest(
                program,
                timeout,
                Optional.of(user),
                directory.or(() -> Optional.of(otherwiseIn)),
                environment,
                secretEnvironment,
                input,
                owner);
    }

    /** Contains no values, which may be secret. */
    @Override
    public String toString() {
        return "exec of " + argv.getFirst();
    }
}
