package io.genericark.kithost.adapter;

import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.AgentParameters;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.Children;
import io.genericark.process.FileAccess;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The base of all adapters. Restore and recover check the gate and register their release step before they start anything.
 * Processes that a successful restore or recover has started stay; everything else that an action has started ends with it.
 *
 * <p>Thread-safe; blocks as the adapted program does.
 */
public abstract class AdapterKit implements RecoveryKit {

    private static final Path ROOT = FileAccess.CURRENT.rootDirectory();

    private final KitDescriptor descriptor;
    private final Children children;

    AdapterKit(KitDescriptor descriptor, Children children) {
        this.descriptor = descriptor;
        this.children = children;
    }

    /** The file or unit behind this kit, for display. */
    abstract String source();

    /** The hash of the source; empty when that is not a file. */
    abstract String hash();

    /** The description with what is known only by asking this machine. */
    KitDescriptor describe() throws KitException, InterruptedException {
        return descriptor;
    }

    /** Present if the kit hands its parameters on to an agent. {@code ctx.parameters()} then has only the given ones and the kit's own. */
    public Optional<AgentParameters> agentParameters() {
        return Optional.empty();
    }

    /** What the parameters of an action are checked against, if these are given. */
    public final List<ParameterSpec> enforced(Collection<String> given) {
        List<ParameterSpec> declared = descriptor.parameters();
        return agentParameters().map(agent -> agent.enforced(declared, given)).orElse(declared);
    }

    /** Registers the release step, before anything is put in service. A kit that must first look at the machine does so in its restore. */
    void announce(KitContext ctx) throws KitException {}

    abstract void restore(AdapterRun run) throws KitException;

    abstract void recover(AdapterRun run) throws KitException;

    @Override
    public final KitDescriptor descriptor() {
        return descriptor;
    }

    @Override
    public final void restore(KitContext ctx) throws KitException {
        ctx.gate().check();
        announce(ctx);
        during(KitAction.RESTORE, ctx, run -> {
            restore(run);
            return true;
        });
    }

    @Override
    public final void recover(KitContext ctx) throws KitException {
        ctx.gate().check();
        announce(ctx);
        during(KitAction.RECOVER, ctx, run -> {
            recover(run);
            return true;
        });
    }

    /** The work of an action. */
    interface Body<T> {
        T perform(AdapterRun run) throws KitException;
    }

    /** Runs an action, and kills the processes that it leaves behind unless they are the service. */
    final <T> T during(KitAction action, KitContext ctx, Body<T> body) throws KitException {
        return new ActionProcesses(children, ctx, action, ROOT)
                .during(processes -> body.perform(new AdapterRun(ctx, action, processes)));
    }
}
