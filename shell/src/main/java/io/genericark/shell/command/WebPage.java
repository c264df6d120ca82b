package io.genericark.shell.command;

import io.genericark.admin.Permission;
import io.genericark.shell.command.common.Ark;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What {@code ark ui} needs of the module {@code shell/web}. That module uses the commands, so it is loaded as a service. */
public interface WebPage {
    /**
     * @param host the name in links
     * @param certificate with its key, or both null for plain HTTP
     * @param limit the most that the page may do, whatever the user's rights are
     * @param isService whether it serves all users of the node
     */
    record Options(
            InetSocketAddress socket,
            String host,
            @Nullable Path certificate,
            @Nullable Path key,
            Permission limit,
            boolean isService) {}

    /** Serves the page until the thread is interrupted. */
    void serve(Ark ark, Options options);

    /** Prints a link that logs the user in to the service. */
    void printLink(Ark ark);
}
