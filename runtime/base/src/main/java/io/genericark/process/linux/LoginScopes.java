package io.genericark.process.linux;

import io.genericark.process.Platform;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Moves processes back that a login has moved out of a node's control groups. {@code su -} and similar commands open a session; pam_systemd
 * has systemd move the caller to a group of that session, {@code user.slice/user-UID.slice/session-ID.scope}, with all that it starts from
 * then on. Sources: pam_systemd(8), systemd's {@code logind-session.c}.
 *
 * <p>A session's group is made for one login, so all of it is ours when one process of it is. For one thread; a scan reads only a few
 * directories.
 */
public final class LoginScopes {

    private static final List<String> MARKS = List.of("ARK_GUARD", "ARK_TAG", "ARK_SHARED_BY", "ARK_RUN");

    /**
     * After this many checks without a match, a session is not ours; a single check may hit a process that is just
     * ending.
     */
    private static final int CHECKS = 10;

    private final ProcessMarker node;
    private final Map<Path, Integer> foreign = new HashMap<>();

    /** For processes that carry this mark, or were started by a process in its group. */
    public LoginScopes(ProcessMarker node) {
        this.node = node;
    }

    /** Whether sessions have groups on this machine. */
    public static boolean areUsed() {
        return !Platform.isWindows() && users().filter(Files::isDirectory).isPresent() && ControlGroups.areUsable();
    }

    private static Optional<Path> users() {
        return ControlGroupMount.directory("/").map(root -> root.resolve("user.slice"));
    }

    /** Moves the processes of all new sessions that are ours back to the groups that they came from. */
    public void bringBack() {
        List<Path> sessions = users().map(ControlGroups::inside).orElse(List.of()).stream()
                .flatMap(user -> ControlGroups.inside(user).stream())
                .filter(group -> String.valueOf(group.getFileName()).startsWith("session-"))
                .toList();
        foreign.keySet().retainAll(Set.copyOf(sessions));
        for (Path session : sessions) {
            if (foreign.getOrDefault(session, 0) < CHECKS) {
                bringBack(session);
            }
        }
    }

    private void bringBack(Path session) {
        List<Long> pids = ControlGroups.processes(session);
        Optional<Path> origin =
                pids.stream().flatMap(pid -> origin(pid).stream()).findFirst();
        if (origin.isEmpty() && !pids.isEmpty()) {
            foreign.merge(session, 1, Integer::sum);
        }
        while (origin.isPresent() && !pids.isEmpty()) { // they may start others meanwhile
            pids.forEach(pid -> ControlGroups.enter(origin.get(), pid));
            List<Long> before = pids;
            pids = ControlGroups.processes(session);
            if (before.equals(pids)) {
                return; // they cannot be moved; the next check tries again
            }
        }
    }

    /** The group that a process was started in, from its marks, or else from its parent's group. */
    private Optional<Path> origin(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try {
            List<ProcessMarker> marks = marks(Files.readAllBytes(process.resolve("environ")));
            if (marks.contains(node)) {
                return ControlGroups.make(marks);
            }
            Path parent = Path.of("/proc", Long.toString(ProcessStat.of(process).parent()));
            return ControlGroupMount.group(Files.readString(parent.resolve("cgroup")))
                    .filter(group -> ControlGroups.isIn(group, node))
                    .flatMap(ControlGroupMount::directory);
        } catch (IOException e) {
            return Optional.empty(); // it has ended in the meantime
        }
    }

    private static List<ProcessMarker> marks(byte[] environ) {
        List<ProcessMarker> marks = new ArrayList<>();
        for (String name : MARKS) {
            ProcessMarker.in(environ, name).ifPresent(marks::add);
        }
        return marks;
    }
}
