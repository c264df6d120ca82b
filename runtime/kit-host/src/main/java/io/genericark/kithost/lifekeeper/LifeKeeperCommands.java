package io.genericark.kithost.lifekeeper;

import io.genericark.api.KitContext;
import io.genericark.kitclient.protocol.LifeKeeperLayout;
import io.genericark.kitclient.protocol.LifeKeeperLayout.Group;
import io.genericark.kitclient.protocol.PeerNode;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.child.BundledCommands;
import io.genericark.process.Platform;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The environment that a script of LifeKeeper's Generic ARK expects: its commands in PATH and below LKROOT, the Perl library there, its
 * parameters as variables NAME and NAME_TAG. Thread-safe; blocks on the file system for the first action.
 */
public final class LifeKeeperCommands {

    private static final Set<Path> PUT = ConcurrentHashMap.newKeySet();

    private LifeKeeperCommands() {}

    /**
     * The variables in addition to the {@code ARK_*} variables. A parameter never replaces a variable that this process already
     * has, such as PATH or HOME. Empty outside of a kit-host, which has the directories for commands and flags.
     */
    public static Map<String, String> environment(KitContext ctx) {
        if (!(ctx instanceof HostContext host)) {
            return Map.of();
        }
        String peers = host.peers().stream().map(PeerNode::name).collect(Collectors.joining(" "));
        if (Platform.isWindows()) { // the commands are shell scripts
            return Map.of("ARK_PEERS", peers);
        }
        Path root = root(host);
        Path bin = root.resolve("bin");
        if (PUT.add(root)) {
            install(root);
        }
        Map<String, String> environment = parameters(ctx);
        environment.put("LKROOT", root.toString());
        environment.put("ARK_FLAGS", root.resolve("flags").toString());
        environment.put("ARK_PEERS", peers);
        environment.put("PATH", bin + ":" + System.getenv().getOrDefault("PATH", "/usr/sbin:/usr/bin:/sbin:/bin"));
        return environment;
    }

    private static void install(Path root) {
        Class<?> owner = LifeKeeperCommands.class;
        for (Group group : LifeKeeperLayout.COMMANDS) {
            BundledCommands.oneFile(owner, "commands", group.names()).putInto(root.resolve(group.directory()));
        }
        for (Group group : LifeKeeperLayout.PERL) {
            BundledCommands.files(owner, "perl", group.names()).putInto(root.resolve(group.directory()));
        }
        Group functions = LifeKeeperLayout.SHELL_FUNCTIONS;
        BundledCommands.files(owner, "shell", functions.names()).putInto(root.resolve(functions.directory()));
    }

    /** The directory that takes the place of {@code /opt/LifeKeeper}. */
    static Path root(HostContext host) {
        return host.state().toAbsolutePath().resolveSibling("lifekeeper");
    }

    private static Map<String, String> parameters(KitContext ctx) {
        Map<String, String> variables = new HashMap<>();
        String tag = "_" + ctx.tag().replaceAll("[^A-Za-z0-9]", "_");
        ctx.parameters().asTexts().forEach((name, text) -> {
            String variable = name.toUpperCase(Locale.ROOT).replace('-', '_');
            if (!System.getenv().containsKey(variable) && !variable.startsWith("LD_")) {
                variables.put(variable, text);
                variables.put(variable + tag, text);
            }
        });
        return variables;
    }
}
