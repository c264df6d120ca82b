package io.genericark.testbed;

import io.genericark.process.Signals;
import io.genericark.process.Signals.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * A kit whose service no mark leads to and whose release takes its time. What happens is in one journal for all nodes; a start
 * that finds the service running elsewhere writes {@code clash}.
 */
final class SlowOwner implements AutoCloseable {
    static final String KIT = "owner";

    private static final String START = """
            #!/bin/sh
            cd '@DIR@' || exit 1
            for other in pid.*; do
                [ "$other" = "pid.$1" ] || { [ -s "$other" ] && kill -0 "$(cat "$other")" && echo "clash $1" >> journal; }
            done 2>/dev/null
            [ -s "pid.$1" ] && kill -0 "$(cat "pid.$1")" 2>/dev/null && exit 0
            setsid env -i /bin/sleep 100000 > /dev/null 2>&1 &
            echo $! > "pid.$1"
            echo "start $1" >> journal
            """;
    private static final String STOP = """
            #!/bin/sh
            cd '@DIR@' || exit 1
            echo "stopping $1" >> journal
            sleep "$2"
            [ -s "pid.$1" ] && kill -9 "$(cat "pid.$1")"
            rm -f "pid.$1"
            echo "stopped $1" >> journal
            """;
    private static final String SCRIPT = """
            export const kit = { summary: 'a database that needs its time to end', needs: ['exec'] };
            export function restore(ctx) {
              ctx.letGo(['@DIR@/stop.sh', ctx.node, '@SECONDS@']);
              ctx.exec(['@DIR@/start.sh', ctx.node]);
            }
            export function remove(ctx) { ctx.exec(['@DIR@/stop.sh', ctx.node, '0']); }
            export function quickCheck(ctx) {
              return ctx.exec(['sh', '-c', `kill -0 $(cat @DIR@/pid.${ctx.node})`]).ok;
            }
            """;

    private final Path directory;
    private final TextFile journal;

    SlowOwner(Path directory, String seconds) throws IOException {
        this.directory = directory;
        journal = new TextFile(directory.resolve("journal"));
        executable("start.sh", START);
        executable("stop.sh", STOP);
        Files.createDirectories(scripts());
        Files.writeString(
                scripts().resolve(KIT + ".js"),
                SCRIPT.replace("@DIR@", directory.toString()).replace("@SECONDS@", seconds));
    }

    private void executable(String name, String text) throws IOException {
        var file = Files.writeString(directory.resolve(name), text.replace("@DIR@", directory.toString()));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    Path scripts() {
        return directory.resolve("scripts");
    }

    List<String> journal() {
        return journal.lines();
    }

    /** Kills the service's processes by their pid files, because nothing else finds them. */
    @Override
    public void close() throws IOException {
        try (var files = Files.newDirectoryStream(directory, "pid.*")) {
            for (var file : files) {
                Signals.process(Long.parseLong(Files.readString(file).strip()), Signal.KILL);
            }
        }
    }
}
