package io.genericark.kithost.lifekeeper;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.ScriptFault;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds scripts that did not start because this machine lacks what LifeKeeper installs in fixed places: {@code /opt/LifeKeeper} and
 * {@code /etc/default/LifeKeeper.pl}. Links to the runtime's own files take their place.
 */
public final class LifeKeeperPaths {

    private static final Path INSTALLED = Path.of("/opt/LifeKeeper");
    private static final String DEFINITIONS = "/etc/default/LifeKeeper.pl";

    private LifeKeeperPaths() {}

    /**
     * Finds out why a script did not start. Blocks on the file system.
     *
     * @param script its absolute path
     * @param result how it ended
     * @return the exception for its action; empty if it did start
     */
    public static Optional<KitException> unstarted(
            KitContext ctx, KitAction action, String script, ChildResult result) {
        Path root = ctx instanceof HostContext host ? LifeKeeperCommands.root(host) : Path.of("STATE-DIR/lifekeeper");
        return fault(root, script, result).map(fault -> fault.exception(action));
    }

    static Optional<ScriptFault> fault(Path root, String script, ChildResult result) {
        if (!result.succeeded() && result.err().contains("Can't locate " + DEFINITIONS)) {
            return Optional.of(new ScriptFault(
                    script + " needs " + DEFINITIONS,
                    "run ln -s " + root.resolve("LifeKeeper.pl") + " " + DEFINITIONS + " on this node",
                    Optional.empty()));
        }
        return ScriptFault.of(script, result)
                .map(fault -> fault.interpreter()
                        .filter(interpreter -> interpreter.startsWith(INSTALLED))
                        .map(interpreter -> fault.withNext("run ln -s " + root + " " + INSTALLED + " on this node"))
                        .orElse(fault));
    }
}
