package io.genericark.kithost.host;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Observation.ForcedStop;
import io.genericark.kitclient.protocol.Observation.Processes;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kitclient.protocol.ToHost;
import io.genericark.kitclient.protocol.Wire;
import io.genericark.kithost.script.ExecutableKit;
import io.genericark.kithost.script.FunctionKit;
import io.genericark.kithost.supervision.ServiceProcesses;
import io.genericark.release.DefaultStep;
import io.genericark.release.ReleaseFiles;
import io.genericark.release.ReleaseSteps;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives a resource the forced stop that follows from the type of its kit. The guard kills the resource's processes in any case.
 *
 * <pre>
 * the kit                             its release step        may take, unless the kit or a policy declares a time
 * has registered a step               that one                10 s
 * is a daemon, or external            none                    -
 * is managed, or declares no type     its own remove          10 s; 30 s in Python's sandbox
 * </pre>
 *
 * For one action; blocks on the disk.
 */
record ForcedStops(ReleaseFiles files, RecoveryKit kit, ActionRequest request) {
    private static final Duration SCRIPT_STEP = Duration.ofSeconds(10);

    /** The sandbox of Python takes up to 15 s of a slow processor to start, and a late step resets the machine. */
    private static final Duration SLOW_ENGINE_STEP = Duration.ofSeconds(30);

    /**
     * Call it before a restore. A remove may well fail for a start that the guard has cut short, so the start counts as a process.
     * An external kit begins without steps: one that a failed remove has left would outlive the cancelled stop, and reset the machine.
     */
    void beforeStart() throws IOException {
        if (ServiceType.declaredBy(kit.abilities()) == ServiceType.EXTERNAL) {
            files.remove(request.tag());
        }
        register(isUndeclared(), Optional.empty(), ofScript(SCRIPT_STEP)); // the next node may know of no longer time
    }

    /**
     * Call it after each start and regular check, because the kit may be edited, and the policy changed, while the service runs.
     *
     * @param seen empty outside of a cluster
     */
    void update(Optional<Observation> seen) throws IOException {
        boolean hasProcesses = seen.isPresent()
                ? endsWithProcesses(seen.get())
                : isUndeclared() && !ServiceProcesses.of(request.tag()).all().isEmpty();
        register(hasProcesses, seen, ofDefaultStep(hasProcesses));
    }

    /** Makes remove the release step unless the kit has another, and tells the guard the time. */
    private void register(boolean hasProcesses, Optional<Observation> seen, Duration ofDefaultStep) throws IOException {
        String tag = request.tag();
        if (files.hasOwnSteps(tag)) {
            files.declare(tag, millisOfOwnSteps());
        } else if (needsDefaultStep()) {
            var step = new DefaultStep(
                    files.saveRequest(tag, Wire.line(new ToHost.Start(request.asForcedRemove()))),
                    hasProcesses,
                    confirmsStop(seen));
            var steps = new ReleaseSteps(List.of(step.command()), forGuard(ofDefaultStep));
            if (!files.stepsOf(tag).equals(Optional.of(steps))) {
                files.write(tag, steps);
            }
        } else if (files.stepsOf(tag).filter(ReleaseSteps::isDefault).isPresent()) {
            files.remove(tag);
        }
    }

    /** How long the guard may take for the steps that the kit registers. */
    long millisOfOwnSteps() {
        return forGuard(ofOwnSteps());
    }

    /** What the next owner has to wait for. */
    ForcedStop of(Observation seen) {
        boolean isEndedByStep = seen.processes() != Processes.SEEN;
        if (seen.hasReleaseSteps()) {
            return new ForcedStop(
                    ofOwnSteps().toMillis(),
                    isEndedByStep && kit instanceof ExecutableKit executables && executables.isReleasedByRemove());
        }
        return needsDefaultStep()
                ? new ForcedStop(ofDefaultStep(endsWithProcesses(seen)).toMillis(), isEndedByStep)
                : ForcedStop.QUICK;
    }

    private boolean needsDefaultStep() {
        Set<Ability> abilities = kit.abilities();
        return switch (ServiceType.declaredBy(abilities)) {
            case DAEMON, EXTERNAL -> false;
            case MANAGED -> true;
            case UNDECLARED -> !abilities.contains(Ability.NOTHING_TO_RELEASE);
        };
    }

    private Duration ofOwnSteps() {
        return kit.abilities().contains(Ability.QUICK_RELEASE)
                ? kit.descriptor().timeouts().release()
                : ofScript(SCRIPT_STEP);
    }

    /** A service that ends with its processes does not depend on its step being quick. */
    private Duration ofDefaultStep(boolean hasProcesses) {
        boolean isSlow = kit instanceof FunctionKit script && script.loadsSlowly() && !hasProcesses;
        return ofScript(isSlow ? SLOW_ENGINE_STEP : SCRIPT_STEP);
    }

    private Duration ofScript(Duration byDefault) {
        Duration declared = kit.descriptor().timeouts().release();
        return declared.isZero() ? byDefault : declared;
    }

    private boolean endsWithProcesses(Observation seen) {
        return isUndeclared() && (seen.processes() == Processes.SEEN || seen.processes() == Processes.ENDED_EARLY);
    }

    /** A policy replaces the time of the kit. */
    private long forGuard(Duration ofKit) {
        boolean hasPolicy = request.facts()
                .timeouts()
                .map(ActionTimeouts::release)
                .filter(Duration::isPositive)
                .isPresent();
        return hasPolicy ? request.releaseMillis() : Math.max(request.releaseMillis(), ofKit.toMillis());
    }

    /** The processes of a managed kit are only helpers. */
    private boolean isUndeclared() {
        return ServiceType.declaredBy(kit.abilities()) == ServiceType.UNDECLARED;
    }

    /** Any other check may pass for a stopped service, or start it. */
    private boolean confirmsStop(Optional<Observation> seen) {
        CheckFacts.Policy policy = request.facts().check().policy();
        return switch (seen.map(Observation::check).orElse(Observation.Check.declaredBy(kit.abilities()))) {
            case NONE, REPLICATED -> false;
            case DECLARED_ON -> policy != CheckFacts.Policy.OFF;
            case DECLARED_OFF -> policy == CheckFacts.Policy.ON;
            case PROMISED, UNDECLARED ->
                policy == CheckFacts.Policy.AUTO
                        ? seen.map(Observation::whenStopped)
                                        .orElse(request.facts().check().whenStopped())
                                == Observation.Answer.FAILED
                        : policy == CheckFacts.Policy.ON;
        };
    }
}
