package io.genericark.kithost.supervision;

import io.genericark.api.DaemonKit;
import io.genericark.api.DaemonKit.StopSignal;
import io.genericark.api.KitContext;
import io.genericark.api.ParameterSpec;
import io.genericark.api.RecoveryKit;
import io.genericark.api.Surroundings;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kithost.child.Placeholders;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a kit says about its service.
 *
 * @param signal the name of its stop signal, or a placeholder
 * @param user as whom its programs run
 * @param dataParameter the parameter of a script that names its data directory
 * @param actions those of {@link #OPTIONAL} that it has itself
 */
public record Declaration(
        ServiceType type,
        String signal,
        Optional<String> user,
        Surroundings surroundings,
        Optional<String> dataParameter,
        Set<KitAction> actions) {
    /** The actions that ark can do for a kit. */
    public static final Set<KitAction> OPTIONAL = Set.of(KitAction.REMOVE, KitAction.QUICK_CHECK, KitAction.RECOVER);

    /** A kit that is no Java class of its own. */
    public interface Source {
        Declaration declaration();
    }

    public static Declaration of(RecoveryKit kit) {
        return switch (kit) {
            case Source script -> script.declaration();
            case DaemonKit daemon ->
                new Declaration(
                        ServiceType.DAEMON,
                        daemon.stopSignal().name(),
                        daemon.user(),
                        daemon.surroundings(),
                        Optional.empty(),
                        OPTIONAL.stream()
                                .filter(action -> overrides(daemon, action))
                                .collect(Collectors.toUnmodifiableSet()));
            default ->
                new Declaration(
                        ServiceType.declaredBy(kit.abilities()),
                        StopSignal.TERM.name(),
                        Optional.empty(),
                        Surroundings.NONE,
                        Optional.empty(),
                        OPTIONAL);
        };
    }

    /**
     * For one resource. It needs no secret and refuses no value, because a daemon must be stopped even if its parameters cannot be read.
     *
     * @param given the resource's parameters, without their defaults
     */
    public static Declaration of(RecoveryKit kit, Map<String, String> given) {
        Declaration declared = of(kit);
        if (declared.type != ServiceType.DAEMON) {
            return declared;
        }
        Map<String, String> parameters = new HashMap<>(given);
        for (ParameterSpec spec : kit.descriptor().parameters()) {
            spec.defaultText().ifPresent(value -> parameters.putIfAbsent(spec.name(), value));
        }
        return declared.filledWith(parameters);
    }

    private Declaration filledWith(Map<String, String> parameters) {
        return new Declaration(
                type,
                Placeholders.fill(signal, parameters),
                user.map(name -> Placeholders.fill(name, parameters)),
                surroundings,
                dataParameter,
                actions);
    }

    private static boolean overrides(DaemonKit kit, KitAction action) {
        try {
            return kit.getClass().getMethod(action.word(), KitContext.class).getDeclaringClass() != DaemonKit.class;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("every kit has " + action.word(), e);
        }
    }

    /** With or without {@code SIG}, in any case. */
    public static Optional<StopSignal> signalNamed(String name) {
        return Arrays.stream(StopSignal.values())
                .filter(signal -> name.equalsIgnoreCase(signal.name()) || name.equalsIgnoreCase("SIG" + signal))
                .findFirst();
    }

    /** SIGTERM if a parameter names no signal: that fails each start, but must not prevent a stop. */
    public StopSignal stopSignal() {
        return signalNamed(signal).orElse(StopSignal.TERM);
    }

    /** Empty as long as it depends on the parameters of a resource. */
    @Override
    public Optional<String> user() {
        return user.filter(name -> Placeholders.namesIn(name).isEmpty());
    }

    /** The actions that ark does in the kit's place. */
    public List<KitAction> leftToArk() {
        return OPTIONAL.stream()
                .filter(action -> !has(action))
                .filter(action ->
                        type == ServiceType.DAEMON || (type == ServiceType.EXTERNAL && action == KitAction.REMOVE))
                .sorted()
                .toList();
    }

    public boolean has(KitAction action) {
        return !OPTIONAL.contains(action) || actions.contains(action);
    }
}
