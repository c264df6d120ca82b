package io.genericark.process;

import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What differs between operating systems. {@code linux.Linux} and {@code windows.Windows} implement it; code outside this package reaches
 * {@code /proc}, signals, POSIX modes and Win32 only through it. Thread-safe.
 */
public interface Platform {
    /** The platform that this process runs on. */
    Platform CURRENT = load(isWindows() ? "windows.Windows" : "linux.Linux");

    /** Whether this is Windows. Use it only for features that one system lacks. */
    public static boolean isWindows() {
        return File.separatorChar == '\\';
    }

    /** Loads a platform by name, so that neither system loads the classes of the other. */
    private static Platform load(String name) {
        try {
            return Class.forName("io.genericark.process." + name)
                    .asSubclass(Platform.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this build lacks its classes for this system: " + name, e);
        }
    }

    /** The nanoseconds since the machine booted, including the time that it was suspended; see {@link Boottime}. */
    long bootNanos();

    /** A file name that is the same for all processes until the machine boots again, and never afterwards. */
    String bootId() throws IOException;

    /** The id that the system gave itself when it was installed; empty if it is unknown. */
    String machineId();

    String hostName() throws IOException;

    /** The arguments of a main class as they were typed. On Windows, Java expands wildcards in them, and drops what the code page lacks. */
    String[] arguments(Class<?> main, String[] given);

    /** Where an installed node has its configuration. */
    Path configDirectory();

    /** Where an installed node has its state. */
    Path stateDirectory();

    /** The admin socket of an installed node. */
    Path adminSocket();

    /** What a person types to restart the node of this machine. All advice names this one way. */
    String restartCommand();

    /** Whether a server of this machine has yet to accept this connection, which the kernel has answered for it. False if that is unknown. */
    boolean isAwaitingAccept(Socket client) throws IOException;

    FileAccess files();

    Processes processes();

    ProcessGroups groups();

    LocalSockets sockets();

    /** The service manager of Windows; empty on Linux, where systemd is reached through its own programs. */
    Optional<Services> services();

    /** The network adapters of Windows; empty on Linux, where addresses are changed through iproute2. */
    Optional<NetworkAdapters> adapters();
}
