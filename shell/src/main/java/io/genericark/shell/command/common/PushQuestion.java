package io.genericark.shell.command.common;

import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.TreeSet;

/** Asks before a push replaces what was changed on another node. */
record PushQuestion(Ark ark) {

    /** @throws CommandFailure if the answer is no, or there is neither a terminal nor {@code --yes} */
    void ask(AdminRequest.PushKit push) {
        var found = ark.node().review(new AdminRequest.ReviewPush(push, new TreeSet<>()));
        var nodes = new TreeSet<>(found.files().keySet());
        nodes.addAll(found.unknown().keySet());
        if (nodes.isEmpty()) {
            return;
        }
        found.files()
                .forEach((node, files) -> ark.printErr(
                        "warning: {} has changes that this node lacks, in {}. The push replaces them, and keeps a copy in .replaced in the"
                                + " scripts directory. To keep them in use, run ark kit push {} there instead",
                        node,
                        String.join(", ", files),
                        push.name()));
        found.unknown()
                .forEach((node, why) -> ark.printErr(
                        "warning: {} may have changes that the push would replace: {}",
                        node,
                        Message.unstructured(why)));
        if (!ark.hasYes() && !ark.console().confirms("Continue?")) {
            throw Exit.FAILED.failure("nothing was done");
        }
        var _ = ark.node().review(new AdminRequest.ReviewPush(push, nodes));
    }
}
