package io.genericark.testbed;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A kit whose service answers with its node's name, and a client that asks all the time. All nodes serve at the same address, so the service
 * cannot start while it runs elsewhere.
 */
final class AnsweringService implements AutoCloseable {
    static final String KIT = "answering";
    /** Stands in place of a node's name when no node answers. */
    static final String NOBODY = "nobody";

    private static final int EVERY_MILLIS = 20;
    private static final int LONGEST_MILLIS = 60_000;

    private static final String SERVER = """
            import os, socket, sys
            address, port, node = sys.argv[1:]
            server = socket.create_server((address, int(port)))
            with open('new.' + node, 'w') as file:
                file.write(str(os.getpid()))
            os.rename('new.' + node, 'pid.' + node)
            while True:
                client, _ = server.accept()
                try:
                    client.sendall(node.encode())
                except OSError:
                    pass
                client.close()
            """;
    private static final String HEAD = """
            #!/bin/sh
            cd '@DIR@' || exit 1
            alive() { kill -0 "$(cat "pid.$ARK_NODE" 2>/dev/null)" 2>/dev/null; }
            """;
    private static final String RESTORE = """
            alive && exit 0
            rm -f "pid.$ARK_NODE"
            python3 server.py @ADDRESS@ @PORT@ "$ARK_NODE" > "log.$ARK_NODE" 2>&1 &
            until [ -s "pid.$ARK_NODE" ]; do
                kill -0 $! 2>/dev/null || { tail -n 1 "log.$ARK_NODE" >&2; exit 1; }
                sleep 0.02
            done
            """;
    private static final String REMOVE = """
            alive && kill -9 "$(cat "pid.$ARK_NODE")"
            while alive; do sleep 0.02; done
            rm -f "pid.$ARK_NODE"
            """;

    private final Path directory;
    private final InetSocketAddress address;
    private final List<String> answers = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService client = new ScheduledThreadPoolExecutor(1);

    AnsweringService(Path directory, InetSocketAddress address) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.address = address;
        Files.writeString(directory.resolve("server.py"), SERVER);
        script("restore", HEAD + RESTORE);
        script("remove", HEAD + REMOVE);
        script("quickCheck", HEAD + "alive\n");
    }

    private void script(String name, String text) throws IOException {
        var file = Files.createDirectories(scripts().resolve(KIT)).resolve(name);
        Files.writeString(
                file,
                text.replace("@DIR@", directory.toString())
                        .replace("@ADDRESS@", address.getHostString())
                        .replace("@PORT@", String.valueOf(address.getPort())));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    Path scripts() {
        return directory.resolve("scripts");
    }

    /** The client begins. */
    void ask() {
        var _ = client.scheduleWithFixedDelay(this::askOnce, 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void askOnce() {
        var answer = answer();
        if (answers.isEmpty() || !answers.getLast().equals(answer)) {
            answers.add(answer);
        }
    }

    private String answer() {
        try (var socket = new Socket()) {
            socket.setSoTimeout(LONGEST_MILLIS);
            socket.connect(address, LONGEST_MILLIS);
            var answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return answer.isEmpty() ? NOBODY : answer;
        } catch (IOException refused) {
            return NOBODY;
        }
    }

    /** Who has answered, one after the other; each time without an answer is {@link #NOBODY}. */
    List<String> answers() {
        return List.copyOf(answers);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
