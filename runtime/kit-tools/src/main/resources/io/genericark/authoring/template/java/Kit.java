package com.example.kit;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.DaemonKit;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import java.util.List;
import org.pf4j.Extension;

/**
 * Keeps a program running. ark watches, stops and restarts the processes that {@code restore} leaves. To notice a hang too, override
 * {@code quickCheck} and send the service a request.
 */
@Extension
public final class @CLASS@ implements DaemonKit {

    @Override
    public KitDescriptor descriptor() {
        return new KitDescriptor("@NAME@", "0.1.0", "keeps a program running", List.of(), ActionTimeouts.DEFAULT);
    }

    @Override
    public void restore(KitContext ctx) throws KitException {
        ctx.spawn(List.of("@PROGRAM@", @QUOTED_ARGUMENTS@));
    }
}
