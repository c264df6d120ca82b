package io.genericark.process.linux;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The connections that the kernel has completed and no process has accepted yet. Source: proc_net(5). Blocks while it reads all sockets. */
final class AcceptQueues {
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));

    /** ESTABLISHED and CLOSE_WAIT. In the later states, a socket without an inode is one that its process has closed. */
    private static final Set<String> OPEN = Set.of("01", "08");

    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int STATE = 3;
    private static final int INODE = 9;

    private AcceptQueues() {}

    /** Whether the server's end of this connection is among them. It gets its inode when it is accepted. */
    static boolean contain(Socket client) throws IOException {
        String serverPort = ":%04X".formatted(client.getPort());
        String clientPort = ":%04X".formatted(client.getLocalPort());
        for (Path table : TABLES.stream().filter(Files::exists).toList()) {
            try (var lines = Files.lines(table)) {
                if (lines.filter(line -> line.contains(clientPort))
                        .map(line -> line.strip().split(" +", -1))
                        .anyMatch(row -> row[LOCAL].endsWith(serverPort)
                                && row[REMOTE].endsWith(clientPort)
                                && OPEN.contains(row[STATE])
                                && row[INODE].equals("0"))) {
                    return true;
                }
            }
        }
        return false;
    }
}
