package io.genericark.node;

import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import io.genericark.process.Services;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The node as a service of Windows. {@code install.cmd} runs {@link #main}, with the command that starts the node's Java. */
public final class AgentService {
    private static final String DESCRIPTION = "Generic ARK: keeps services running on one node of a cluster.";
    private static final long LARGEST_LOG = 1024 * 1024;

    private AgentService() {}

    /** Connects to the service manager, if that has started this process. A service has no console, so its errors go to a file. */
    static Optional<Services.OwnService> connect() throws IOException {
        var name = System.getProperty(Services.OWN_NAME);
        if (name == null) {
            return Optional.empty();
        }
        var service = services().connect(name);
        var log = home().resolve("service.log").toFile();
        System.setErr(
                new PrintStream(new FileOutputStream(log, log.length() < LARGEST_LOG), true, StandardCharsets.UTF_8));
        System.err.println(Instant.now() + " the service is starting");
        return Optional.of(service);
    }

    /** Installs the service, or updates its command. */
    public static void main(String[] java) {
        try {
            System.out.println(install(List.of(java)));
        } catch (IOException e) {
            System.err.println("ark: the service was not installed: " + e.getMessage());
            System.exit(1);
        }
    }

    private static String install(List<String> java) throws IOException {
        requireProtected(Path.of(Objects.requireNonNull(System.getProperty("ark.home"))));
        requireProtected(Path.of(java.getFirst()));
        var config = home().resolve("ark.conf");
        var command = new ArrayList<>(java);
        command.addAll(List.of(
                "-D" + Services.OWN_NAME + "=" + Services.ARK,
                AgentMain.class.getName(),
                "--config",
                config.toString()));
        var isSetUp = Files.exists(config);
        var type = isSetUp ? Services.StartType.AUTOMATIC : Services.StartType.MANUAL;
        try {
            services().install(Services.ARK, DESCRIPTION, command, type);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + ". Next: run install.cmd as an administrator", e);
        }
        return "The service ark is installed. Next: " + (isSetUp ? "net start ark" : "ark init");
    }

    /** Refuses a program outside Program Files: elsewhere, as in a new directory at the root of a drive, every user could replace it. */
    private static void requireProtected(Path program) throws IOException {
        var protectedPlace = Path.of(Objects.requireNonNullElse(System.getenv("ProgramFiles"), "C:\\Program Files"));
        if (!program.toAbsolutePath().normalize().startsWith(protectedPlace)) {
            throw new IOException(program + " would run as the system, and other users may be able to change it."
                    + " Next: put it into " + protectedPlace);
        }
    }

    /**
     * Creates the configuration directory and restricts it to its owner: any user could otherwise create it and put a
     * configuration there.
     */
    private static Path home() throws IOException {
        var home = Platform.CURRENT.configDirectory();
        FileAccess.CURRENT.createDirectories(home, "rwx------");
        FileAccess.CURRENT.setMode(home, "rwx------");
        return home;
    }

    private static Services services() throws IOException {
        return Services.ofMachine().orElseThrow(() -> new IOException("this is not Windows"));
    }
}
