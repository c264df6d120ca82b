package com.example.kit;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.RecoveryKit;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.pf4j.Extension;

/** An example: the resource is in service while a program runs. Replace the program with your service. */
@Extension
public final class @CLASS@ implements RecoveryKit {

    private static final List<String> COMMAND = List.of("@PROGRAM@", @QUOTED_ARGUMENTS@);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private static final KitDescriptor DESCRIPTOR = new KitDescriptor(
            "@NAME@",
            "0.1.0",
            "keeps a program running",
            List.of(ParameterSpec.required("file", ParameterType.TEXT, "absolute path of the pid file")),
            new ActionTimeouts(
                    Duration.ofSeconds(30), Duration.ofSeconds(15), Duration.ofSeconds(5), Duration.ofSeconds(30)));

    @Override
    public KitDescriptor descriptor() {
        return DESCRIPTOR;
    }

    /** A remove has failed if quickCheck stays healthy. */
    @Override
    public Set<Ability> abilities() {
        return Ability.of(this, Ability.CHECK_AFTER_REMOVE);
    }

    @Override
    public void restore(KitContext ctx) throws KitException {
        ctx.gate().check(); // before each change: does this node still hold its lease?
        try {
            if (service(ctx).isEmpty()) {
                start(ctx);
            }
        } catch (IOException | InterruptedException e) {
            throw failure("the service was not started", e);
        }
    }

    private static void start(KitContext ctx) throws IOException, InterruptedException {
        // Unlike new ProcessBuilder, this marks the process, so that the runtime can end it if remove cannot.
        // What it cannot mark, such as a container, needs a release step: ctx.letGo.
        Process process = ctx.processBuilder(COMMAND)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD) // or a file, but no pipe: the service outlives this kit's process
                .start();
        try {
            Files.writeString(file(ctx), Long.toString(process.pid()));
            while (service(ctx).isEmpty()) { // the action's timeout interrupts this
                if (process.waitFor(PAUSE)) {
                    throw new IOException(COMMAND.getFirst() + " ended with exit code " + process.exitValue());
                }
            }
        } catch (IOException | InterruptedException e) {
            process.destroyForcibly().onExit().join();
            throw e;
        }
    }

    @Override
    public void remove(KitContext ctx) throws KitException {
        try {
            service(ctx).ifPresent(ProcessHandle::destroy);
            while (service(ctx).isPresent()) {
                Thread.sleep(PAUSE);
            }
            Files.deleteIfExists(file(ctx));
        } catch (IOException | InterruptedException e) {
            throw failure("the service was not stopped", e);
        }
    }

    /** Better ask the service itself. An exception means unknown, which moves nothing; for a refused connection, return {@code Health.failed}. */
    @Override
    public Health quickCheck(KitContext ctx) throws KitException {
        try {
            return service(ctx).isPresent() ? Health.healthy() : Health.failed(COMMAND.getFirst() + " does not run");
        } catch (IOException e) {
            throw failure("the service was not checked", e);
        }
    }

    @Override
    public void recover(KitContext ctx) throws KitException {
        restore(ctx);
    }

    /** The process of the pid file, if it runs the program. After a reboot, another one may have its id. */
    private static Optional<ProcessHandle> service(KitContext ctx) throws IOException {
        try {
            Optional<ProcessHandle> process = ProcessHandle.of(Long.parseLong(Files.readString(file(ctx)).strip()));
            Path program = Path.of(COMMAND.getFirst()).toRealPath();
            return process.filter(each -> each.info().command().map(Path::of).equals(Optional.of(program)));
        } catch (NoSuchFileException | NumberFormatException notStarted) {
            return Optional.empty();
        }
    }

    private static Path file(KitContext ctx) {
        return Path.of(ctx.parameters().text("file"));
    }

    private static KitException failure(String what, Exception cause) {
        return new KitException(KitException.Kind.BROKEN, what, cause.toString(), "check the program and the pid file", cause);
    }
}
