package io.genericark.kithost;

import io.genericark.api.Ability;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/** A shipped daemon together with what a real kit-host and the core do for it. Without that, it has no stop, no restart and no wait for its check. */
public final class SupervisedKit implements RecoveryKit, AutoCloseable {
    private static final Duration LONGEST = Duration.ofMinutes(2);

    private final RecoveryKit kit;
    private final HostUnderTest host;

    /** Starts a kit-host in this directory. */
    public SupervisedKit(RecoveryKit kit, Path directory) throws IOException {
        this.kit = kit;
        this.host = new HostUnderTest(directory, SampleKits.DIRECTORY, Python.SYSTEM);
    }

    @Override
    public KitDescriptor descriptor() {
        return kit.descriptor();
    }

    @Override
    public Set<Ability> abilities() {
        var abilities = EnumSet.of(Ability.RECOVER);
        abilities.addAll(kit.abilities());
        return abilities;
    }

    @Override
    public void restore(KitContext ctx) throws KitException {
        change(KitAction.RESTORE, ctx);
    }

    @Override
    public void recover(KitContext ctx) throws KitException {
        ctx.gate().check();
        remove(ctx);
        restore(ctx);
    }

    @Override
    public void remove(KitContext ctx) throws KitException {
        change(KitAction.REMOVE, ctx);
    }

    @Override
    public Health quickCheck(KitContext ctx) {
        var checked = run(KitAction.QUICK_CHECK, ctx);
        return switch (checked.outcome()) {
            case HEALTHY -> Health.healthy();
            case FAILED -> Health.failed(checked.reason());
            default -> Health.unknown(checked.reason());
        };
    }

    /** A closed gate is a lease that has ended. */
    private void change(KitAction action, KitContext ctx) throws KitException {
        host.lease(isOpen(ctx) ? LONGEST : Duration.ZERO);
        var finished = run(action, ctx);
        host.lease(LONGEST);
        if (finished.outcome() != Outcome.OK) {
            var kind = finished.outcome() == Outcome.DENIED ? KitException.Kind.DENIED : KitException.Kind.BROKEN;
            throw new KitException(kind, action.word() + " is " + finished.outcome(), finished.reason(), "");
        }
    }

    private static boolean isOpen(KitContext ctx) {
        try {
            ctx.gate().check();
            return true;
        } catch (KitException closed) {
            return false;
        }
    }

    private FromHost.Finished run(KitAction action, KitContext ctx) {
        return host.run(
                descriptor().name(), action, ctx.tag(), ctx.parameters().asTexts(), ctx.epoch(), LONGEST.toMillis());
    }

    @Override
    public void close() {
        host.close();
    }
}
