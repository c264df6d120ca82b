package io.genericark.shell.command.page;

import io.genericark.core.Message;
import io.genericark.shell.command.WebPage;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.session.Exit;
import io.genericark.shell.ui.PageApi;
import io.genericark.shell.ui.PageServer;
import io.genericark.shell.ui.PageUser;
import io.genericark.shell.ui.PemFiles;
import io.genericark.shell.ui.ServiceAddress;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;

/** Starts the server of the page for {@code ark ui}, and prints its links. */
public final class ServedPage implements WebPage {
    @Override
    public void printLink(Ark ark) {
        var token = ark.node().issueToken();
        try {
            var page = ServiceAddress.find(ark.node().socket())
                    .orElseThrow(() -> Exit.UNREACHABLE.failure(
                            "the web UI does not run as a service here. Next: systemctl enable --now ark-ui, or for"
                                    + " yourself alone: ark ui"));
            announce(ark, PageServer.link(page, token));
        } catch (IOException e) {
            throw Exit.FAILED.failure("cannot read the address of the service: {}", e);
        }
    }

    @Override
    public void serve(Ark ark, Options options) {
        try (var server = start(ark, options)) {
            if (options.isService()) {
                publish(ark, server.page());
            } else {
                ark.printErr(
                        "The link works once and carries your rights; the next one appears when it is used. Ctrl-C ends the"
                                + " page.");
                new CountDownLatch(1).await();
            }
        } catch (InterruptedException ctrlC) {
            ark.printErr("the page is no longer served");
        }
    }

    private static PageServer start(Ark ark, Options options) {
        var certificate = options.certificate();
        var key = options.key();
        var tls = certificate == null || key == null
                ? Optional.<SSLContext>empty()
                : Optional.of(PemFiles.serverContext(certificate, key));
        var address = new PageServer.Address(options.socket(), options.host(), tls);
        var node = ark.node();
        node.snapshot(); // a wrong socket is reported here, not in the browser
        var time = ark.console().time();
        var api = new PageApi(new PageCommands(), Optional.empty(), time);
        var limit = options.limit();
        try {
            return options.isService()
                    ? PageServer.startService(address, api, time, node, limit)
                    : PageServer.start(
                            address, api, time, PageUser.ofThisProcess(limit, () -> node), link -> announce(ark, link));
        } catch (IOException e) {
            throw Exit.FAILED.failure(
                    "cannot listen on {}, port {}: {}. Next: ark ui --port 0, or if the service runs: ark ui --link",
                    options.socket().getHostString(),
                    options.socket().getPort(),
                    Message.of(e));
        }
    }

    /** Publishes the page's address, and blocks until this process is stopped. */
    private static void publish(Ark ark, URI page) throws InterruptedException {
        try (var _ = ServiceAddress.publish(ark.node().socket(), page)) {
            ark.printErr("serving {}. Each user gets a link with: ark ui --link", page);
            new CountDownLatch(1).await();
        } catch (IOException e) {
            throw Exit.FAILED.failure(
                    "cannot write the address of the service: {}. Next: run it as root, or as the user of the node", e);
        }
    }

    private static void announce(Ark ark, URI link) {
        ark.console().out().println(link);
        ark.console().out().flush();
    }
}
