package io.genericark.kithost.supervision;

import io.genericark.api.DaemonKit;
import io.genericark.api.DaemonKit.StopSignal;
import io.genericark.api.KitContext;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a kit says about its service.
 *
 * @param user as whom its programs run
 * @param actions those of {@link #OPTIONAL} that it has itself
 */
public record Declaration(ServiceType type, StopSignal stopSignal, Optional<String> user, Set<KitAction> actions) {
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
                        daemon.stopSignal(),
                        daemon.user(),
                        OPTIONAL.stream()
                                .filter(action -> overrides(daemon, action))
                                .collect(Collectors.toUnmodifiableSet()));
            default ->
                new Declaration(ServiceType.declaredBy(kit.abilities()), StopSignal.TERM, Optional.empty(), OPTIONAL);
        };
    }

    private static boolean overrides(DaemonKit kit, KitAction action) {
        try {
            return kit.getClass().getMethod(action.word(), KitContext.class).getDeclaringClass() != DaemonKit.class;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("every kit has " + action.word(), e);
        }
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
