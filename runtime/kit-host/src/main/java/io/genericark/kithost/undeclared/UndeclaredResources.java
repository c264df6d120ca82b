package io.genericark.kithost.undeclared;

import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.calls.LocalCheck;
import io.genericark.kithost.supervision.Supervision;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/** What a kit-host has learnt about the resources of undeclared kits, and what it has guessed from their code. Thread-safe. */
public final class UndeclaredResources {

    /** The installed kits. */
    public interface Kits {
        /** The name without its ending. */
        String nameOf(ActionRequest request);

        /** Differs for each version of a script or jar; empty for other kits, and while the kit cannot be read. */
        String versionOf(ActionRequest request);

        /** The file or directory of a user's script. */
        Optional<Path> scriptOf(RecoveryKit kit);
    }

    private final HostSettings settings;
    private final Kits kits;
    private final Map<String, TrackedResource> tracked = new ConcurrentHashMap<>();
    private final Map<RecoveryKit, Check> checks = Collections.synchronizedMap(new WeakHashMap<>());
    private final Map<RecoveryKit, Boolean> homes = Collections.synchronizedMap(new WeakHashMap<>());

    public UndeclaredResources(HostSettings settings, Kits kits) {
        this.settings = settings;
        this.kits = kits;
    }

    /** The supervision of one action. */
    public Supervision supervision(ActionRequest request, HostContext ctx) {
        return new UndeclaredSupervision(request, ctx, this);
    }

    TrackedResource of(ActionRequest request) {
        String kit = kits.nameOf(request);
        TrackedResource known = tracked.get(request.tag());
        if (known == null || !known.isOf(kit)) {
            known = new TrackedResource(settings, request.tag(), kit);
            tracked.put(request.tag(), known);
        }
        return known;
    }

    String version(ActionRequest request) {
        return kits.versionOf(request);
    }

    /** What the kit says about calling its check for a stopped service. Reads the code of a kit that says nothing. */
    Check declaredBy(RecoveryKit kit, ActionRequest request) {
        if (request.facts().replication().isPresent()) {
            return Check.REPLICATED;
        }
        Check known = checks.get(kit);
        Check declared = known == null ? declaredBy(kit) : known;
        checks.put(kit, declared);
        return declared;
    }

    private Check declaredBy(RecoveryKit kit) {
        Check declared = Check.declaredBy(kit.abilities());
        if (declared != Check.UNDECLARED) {
            return declared;
        } else if (kit instanceof LocalCheck check && check.promisesToNoticeAStop()) {
            return Check.PROMISED;
        }
        Optional<Path> script = kits.scriptOf(kit);
        var guess = script.isPresent()
                ? UndeclaredKits.guess(script.get())
                : UndeclaredKits.guess(kit, kit.descriptor().name());
        return guess.isPresent() ? Check.PRESUMED_OFF : Check.UNDECLARED;
    }

    /** Whether the kit's code changes the user, and not {@code HOME}. A start that fails may leave no process to look at. */
    boolean leavesHomeAlone(RecoveryKit kit) {
        Boolean known = homes.get(kit);
        boolean leaves = known != null
                ? known
                : kits.scriptOf(kit).filter(UndeclaredKits::leavesHomeAlone).isPresent();
        homes.put(kit, leaves);
        return leaves;
    }
}
