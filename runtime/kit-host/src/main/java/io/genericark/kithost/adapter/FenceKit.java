package io.genericark.kithost.adapter;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.Fencing;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.kitclient.protocol.AgentParameters;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kithost.adapter.FenceRun.Power;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.child.Children;
import io.genericark.text.Passwords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A fence agent as a kit, by the FenceAgentAPI of ClusterLabs. It has no resources. Thread-safe; blocks as the agent does.
 *
 * <p>A machine counts as off when {@code off} has succeeded and {@code status} then reports it as off. Neither is enough: some agents do not
 * verify their {@code off}, and the {@code status} of fence_xvm reports a machine that its host does not know as off.
 */
final class FenceKit extends AdapterKit implements Fencing {

    private static final String NO_RESOURCES = "a fence agent only powers nodes off";

    private final Path program;
    private final FenceMetaData metaData;

    FenceKit(String name, Path program, FenceMetaData metaData, Children children) {
        super(
                new KitDescriptor(
                        name,
                        metaData.version(),
                        metaData.summary(),
                        FenceParameters.specs(metaData),
                        ActionTimeouts.DEFAULT),
                children);
        this.program = program;
        this.metaData = metaData;
    }

    @Override
    String source() {
        return program.toString();
    }

    @Override
    String hash() {
        return ContentHash.of(program);
    }

    @Override
    public Optional<AgentParameters> agentParameters() {
        return Optional.of(FenceParameters.OWN);
    }

    @Override
    public Set<Ability> abilities() {
        return Set.of(Ability.FENCE, Ability.FENCE_CHECK);
    }

    @Override
    public void fence(KitContext ctx) throws KitException {
        FenceParameters parameters = parameters(ctx);
        during(KitAction.FENCE, ctx, run -> {
            FenceRun agent = new FenceRun(descriptor().name(), program, parameters, run);
            powerOff(agent);
            ctx.log().info("{} confirms that {} is off", program.getFileName(), ctx.id());
            if (parameters.startsAgain()) {
                powerOn(agent, ctx);
            }
            return true;
        });
    }

    /** A machine that the device has never had may run elsewhere. So {@code missing_as_off} covers only one that vanishes with its power. */
    private void powerOff(FenceRun agent) throws KitException {
        if (agent.parameters().takesMissingAsOff()) {
            var _ = agent.statusOfKnownMachine();
        }
        agent.turn(Power.OFF);
        if (agent.status() == Power.ON) {
            throw new KitException(
                    KitException.Kind.INDETERMINATE,
                    String.valueOf(program.getFileName()),
                    "off has succeeded, but status still reports the machine as on",
                    "");
        }
    }

    /** The machine was off whatever happens here, and a service may be waiting for that answer. */
    private static void powerOn(FenceRun agent, KitContext ctx) {
        try {
            agent.turn(Power.ON);
            ctx.log().info("{} is powered on again", ctx.id());
        } catch (KitException e) {
            ctx.log().warn("{} may stay off: {}", ctx.id(), e.getMessage());
        }
    }

    @Override
    public List<Finding> fenceCheck(KitContext ctx) throws KitException {
        FenceParameters parameters = parameters(ctx);
        return during(KitAction.FENCE_CHECK, ctx, run -> {
            FenceRun agent = new FenceRun(descriptor().name(), program, parameters, run);
            return ctx.id().equals(ctx.node()) ? checkOwn(agent, ctx) : checkOther(agent, ctx);
        });
    }

    /**
     * Asks the agent about this node's own machine, which runs: if it is reported off, the settings name another one. No
     * answer means nothing: many machines cannot reach their own management board.
     */
    private List<Finding> checkOwn(FenceRun agent, KitContext ctx) throws KitException {
        try {
            if (agent.statusOfKnownMachine() == Power.OFF) {
                return List.of(new Finding(
                        Severity.ERROR,
                        String.valueOf(program.getFileName()),
                        "it reports the machine of " + ctx.id() + " as off, although that node runs",
                        correct(ctx)));
            }
        } catch (KitException e) {
            if (e.kind() != KitException.Kind.BROKEN) {
                throw e;
            }
            ctx.log().debug("{} cannot ask for its own power: {}", ctx.id(), e.getMessage());
        }
        return List.of();
    }

    private List<Finding> checkOther(FenceRun agent, KitContext ctx) throws KitException {
        List<Finding> findings = new ArrayList<>(List.of(power(agent, ctx)));
        String set = "ark cluster set fencing " + descriptor().name();
        if (agent.parameters().startsAgain() && !metaData.actions().contains("on")) {
            findings.add(new Finding(
                    Severity.WARNING, "parameter start-again", "the agent has no action on", set + " start-again="));
        }
        return findings;
    }

    /** Asks for the power state of the target. Only "on" proves that the device knows the machine. */
    private Finding power(FenceRun agent, KitContext ctx) throws KitException {
        String what = String.valueOf(program.getFileName());
        return agent.statusOfKnownMachine() == Power.ON
                ? new Finding(Severity.OK, what, "it reports the machine as on", "")
                : new Finding(
                        Severity.UNKNOWN,
                        what,
                        "it reports the machine as off",
                        "if " + ctx.id() + " runs, " + correct(ctx));
    }

    private String correct(KitContext ctx) {
        return "correct the address or plug: ark cluster set fencing "
                + descriptor().name() + " " + ctx.id() + "/NAME=VALUE";
    }

    /** A verbose agent prints passwords, and one that is stored in clear text is not masked as a secret. */
    private FenceParameters parameters(KitContext ctx) throws KitException {
        FenceParameters parameters = FenceParameters.of(ctx, descriptor().name(), metaData);
        if (ctx instanceof HostContext host) {
            parameters.given().forEach((name, value) -> {
                if (Passwords.isPassword(name) && !value.isEmpty()) {
                    host.masking().add(value);
                }
            });
        }
        return parameters;
    }

    // ---- it has no resources --------------------------------------------------------------------------------------

    @Override
    void restore(AdapterRun run) throws KitException {
        throw new KitException(
                KitException.Kind.NOT_STARTED,
                run.ctx().tag() + " was not restored",
                NO_RESOURCES,
                "ark cluster set fencing " + descriptor().name());
    }

    @Override
    void recover(AdapterRun run) throws KitException {
        restore(run);
    }

    @Override
    public void remove(KitContext ctx) {
        // nothing of it ever runs
    }

    @Override
    public Health quickCheck(KitContext ctx) {
        return Health.failed(NO_RESOURCES);
    }
}
