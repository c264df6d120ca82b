package com.example.kit;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.RecoveryKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.pf4j.Extension;

/** An example: the resource is in service while a file exists. Replace the file with your service. */
@Extension
public final class @CLASS@ implements RecoveryKit {

    private static final KitDescriptor DESCRIPTOR = new KitDescriptor(
            "@NAME@",
            "0.1.0",
            "keeps a file in place",
            List.of(ParameterSpec.required("file", ParameterType.TEXT, "absolute path of the file")),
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
        ctx.letGo(LetGoStep.of("/bin/rm", "-f", file(ctx).toString())); // before the change that it undoes
        try {
            Files.writeString(file(ctx), ctx.node());
        } catch (IOException e) {
            throw new KitException(
                    KitException.Kind.BROKEN, file(ctx) + " was not written", String.valueOf(e), "check its directory", e);
        }
    }

    @Override
    public void remove(KitContext ctx) throws KitException {
        try {
            Files.deleteIfExists(file(ctx));
        } catch (IOException e) {
            throw new KitException(
                    KitException.Kind.BROKEN, file(ctx) + " was not deleted", String.valueOf(e), "delete it", e);
        }
    }

    /** An exception means unknown, which moves nothing. If the service refuses a connection, return {@code Health.failed}. */
    @Override
    public Health quickCheck(KitContext ctx) {
        return Files.exists(file(ctx)) ? Health.healthy() : Health.failed(file(ctx) + " does not exist");
    }

    @Override
    public void recover(KitContext ctx) throws KitException {
        restore(ctx);
    }

    private static Path file(KitContext ctx) {
        return Path.of(ctx.parameters().text("file"));
    }
}
