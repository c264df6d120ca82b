package io.genericark.nlbhealth;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.Pause;
import io.genericark.nlbhealth.NlbHealthSettings.Reply;
import java.io.IOException;
import java.net.BindException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Opens ports, and explains why one cannot be opened. */
final class PortBinding {

    private static final Duration AGAIN_AFTER = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private PortBinding() {}

    /**
     * Checks the gate and opens the port. If the port is in use, this retries for some seconds: a replaced kit-host may end shortly
     * after its successor has started. Blocks.
     */
    static ProbeListener open(KitContext ctx, Reply reply, Optional<Tls> tls, Supplier<Role> role, Pause pause)
            throws KitException {
        for (Duration waited = Duration.ZERO; ; waited = waited.plus(AGAIN_AFTER)) {
            Optional<KitException> obstacle = obstacle(reply);
            if (obstacle.isEmpty()) {
                return opened(ctx, reply, tls, role);
            }
            boolean mayPass = obstacle.get().kind() == Kind.TRANSIENT && waited.compareTo(PATIENCE) < 0;
            if (!mayPass || ctx.timeLeft().compareTo(AGAIN_AFTER) <= 0) {
                throw obstacle.get();
            }
            sleep(pause, reply);
        }
    }

    private static ProbeListener opened(KitContext ctx, Reply reply, Optional<Tls> tls, Supplier<Role> role)
            throws KitException {
        ctx.gate().check();
        try {
            return ProbeListener.open(reply, tls, role);
        } catch (IOException e) {
            throw problem(reply, e);
        }
    }

    /** Why the port could not be opened, if it could not. No client can connect to it in the meantime. */
    static Optional<KitException> obstacle(Reply reply) {
        try (Socket trial = new Socket()) {
            trial.setReuseAddress(true);
            trial.bind(reply.place());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(problem(reply, e));
        }
    }

    private static KitException problem(Reply reply, IOException e) {
        if (reply.address().isPresent() && !reply.address().get().mayBeHere()) {
            return told(
                    reply,
                    Kind.BROKEN,
                    "this node does not have the address " + reply.address().get(),
                    "make this resource depend on the one that adds the address, or remove the parameter address",
                    e);
        }
        String said = String.valueOf(e.getMessage());
        if (!(e instanceof BindException) || said.contains("ermission")) {
            return told(
                    reply,
                    Kind.DENIED,
                    "the operating system refused it (" + said + ")",
                    "choose a port above 1023, or allow lower ones with the sysctl net.ipv4.ip_unprivileged_port_start",
                    e);
        }
        return told(
                reply,
                Kind.TRANSIENT,
                "it is in use by " + PortHolder.of(reply.port()).orElse("another process that this user cannot see"),
                "stop that process, or choose another port with `ark resource set TAG port=N`",
                e);
    }

    private static KitException told(Reply reply, Kind kind, String why, String next, IOException e) {
        return new KitException(kind, reply + " was not opened", why, next, e);
    }

    private static void sleep(Pause pause, Reply reply) throws KitException {
        try {
            pause.sleep(AGAIN_AFTER);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KitException(Kind.TRANSIENT, reply + " was not opened", "the action was cancelled", "", e);
        }
    }
}
