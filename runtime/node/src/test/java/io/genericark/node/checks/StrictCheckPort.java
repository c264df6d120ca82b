package io.genericark.node.checks;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.FencingSettings;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Fails on every call that a test does not override. */
interface StrictCheckPort extends CheckPort {
    @Override
    default List<KitInfo> kits() {
        throw new AssertionError("unexpected call of kits");
    }

    @Override
    default CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis) {
        throw new AssertionError("unexpected call of inspect");
    }

    @Override
    default CompletableFuture<FromHost.Finished> checkFencing(FencingSettings settings, NodeId target) {
        throw new AssertionError("unexpected call of checkFencing");
    }

    @Override
    default void propose(Command command) {
        throw new AssertionError("unexpected call of propose");
    }

    @Override
    default void report(String source, List<Diagnostic> problems) {
        throw new AssertionError("unexpected call of report");
    }
}
