package io.genericark.kithost.calls;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;

/** Refuses calls that would change something in a dry run. */
final class DryRun {

    private DryRun() {}

    /** Throws if this is a dry run. */
    static void refuse(KitContext ctx, String call) throws KitException {
        if (ctx instanceof HostContext host && host.dryRun()) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "ctx." + call + " was refused",
                    "a dry run must not change anything",
                    "test ctx.dryRun before this call");
        }
    }
}
