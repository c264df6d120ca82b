package io.genericark.shell.command;

import io.genericark.admin.Permission;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.Exit;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "ui",
        description = {
            "Serves a page that shows the cluster in the browser, until Ctrl-C.",
            "Prints a link that works once and carries your rights. Any address other than loopback needs TLS."
        })
final class UiCommand extends Subcommand implements Callable<Integer> {
    private static final int HIGHEST_PORT = 65_535;

    @Option(names = "--listen", paramLabel = "ADDRESS", description = "the address to listen on; default: 127.0.0.1")
    private String listen = "127.0.0.1";

    @Option(names = "--port", paramLabel = "PORT", description = "0 for any free one; default: 7780")
    private int port = 7780;

    @Option(
            names = "--name",
            paramLabel = "HOST",
            description = "the name that browsers use for this machine; default: the address")
    private @Nullable String name;

    @Option(names = "--tls-cert", paramLabel = "FILE", description = "the certificate and its chain, as PEM")
    private @Nullable Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "its private key, as PEM")
    private @Nullable Path key;

    @Option(names = "--read-only", description = "the page changes nothing, whatever your rights are")
    private boolean readOnly;

    @Option(
            names = "--service",
            description = "serve all users of the node, each with their own name and rights; see ark-ui.service")
    private boolean service;

    @Option(names = "--link", description = "print a link that logs you in to the service, and exit")
    private boolean link;

    @Override
    public Integer call() {
        if (link && (service || readOnly)) {
            throw Exit.USAGE.failure("--link cannot be combined with --service or --read-only");
        }
        var page = ServiceLoader.load(WebPage.class, WebPage.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("this build lacks the module shell-web"));
        if (link) {
            page.printLink(ark());
        } else {
            page.serve(ark(), options());
        }
        return Exit.OK.code();
    }

    private WebPage.Options options() {
        if (port < 0 || port > HIGHEST_PORT) {
            throw Exit.USAGE.failure("--port must be from 0 to {}, not {}", HIGHEST_PORT, port);
        }
        var socket = new InetSocketAddress(listen, port);
        var address = socket.getAddress();
        if (address == null) {
            throw Exit.USAGE.failure("--listen: {} is no address, or not a known name", listen);
        }
        if ((certificate == null) != (key == null)) {
            throw Exit.USAGE.failure("TLS needs both --tls-cert FILE and --tls-key FILE");
        }
        if (certificate == null && !address.isLoopbackAddress()) {
            throw Exit.USAGE.failure(
                    "on {}, others could read the link and use your rights. Next: add --tls-cert FILE --tls-key FILE,"
                            + " or use a tunnel: ssh -L {}:127.0.0.1:{} HOST",
                    listen,
                    port,
                    port);
        }
        return new WebPage.Options(
                socket, host(address), certificate, key, readOnly ? Permission.READ : Permission.CHANGE, service);
    }

    private String host(InetAddress address) {
        if (name == null && address.isAnyLocalAddress()) {
            throw Exit.USAGE.failure("a link cannot point to {}. Next: add --name HOST, as in the certificate", listen);
        }
        var host = name == null ? listen : name;
        if (host.matches("[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*")) {
            return "[" + host + "]";
        }
        if (!host.matches("[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+\\]")) {
            throw Exit.USAGE.failure("--name: '{}' is not a host name; leave out scheme and port", host);
        }
        return host;
    }
}
