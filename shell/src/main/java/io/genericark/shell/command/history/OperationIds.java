package io.genericark.shell.command.history;

import io.genericark.admin.AdminRequest;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.session.CommandFailure;
import java.util.Iterator;
import java.util.List;

/** The latest operations, for completion; none when the node does not answer. */
final class OperationIds implements Iterable<String> {
    private final Ark ark;

    OperationIds(Ark ark) {
        this.ark = ark;
    }

    @Override
    public Iterator<String> iterator() {
        try {
            var latest = new AdminRequest.Operations("", "", 0, HistoryCommand.SHOWN);
            return ark.node().history(latest).operations().stream()
                    .map(operation -> operation.id().toString())
                    .iterator();
        } catch (CommandFailure unreachable) {
            return List.<String>of().iterator();
        }
    }
}
