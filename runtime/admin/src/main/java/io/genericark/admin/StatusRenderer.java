package io.genericark.admin;

import java.util.function.Function;

/** Writes the text of {@code ark status} inside a node. The shell provides it as a service. Thread-safe. */
public interface StatusRenderer {
    /**
     * Returns {@link AdminReply.Rendered}, or a failure if the client has to write the text itself.
     *
     * @param node answers what a client with read-only access may ask
     */
    AdminReply render(AdminRequest.Status request, Function<AdminRequest, AdminReply> node);
}
