package io.genericark.testbed;

import io.genericark.core.NodeId;
import io.genericark.process.linux.ControlGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The kit of a service whose processes have no mark in their environment, a wrapper unit, and what both leave on each node. Every
 * node has a network namespace and a stand-in for systemd of its own, which {@link #removeAll} removes.
 */
final class EscapingService {
    static final String KIT = "escaping";

    /** Runs no process itself, as Debian's {@code postgresql.service}; its part runs the service. */
    static final String UNIT = "wrapper.service";

    /** What a node in service has of both. */
    static final List<String> TRACES = List.of(
            "plain", "cleared", "su", "sudo", "runuser", "login", "titled", "able", "nginx", "unit", "address",
            "mount");

    /** What all its files begin with: where this node's traces are, and how to see them. */
    private static final String NODE = """
            home=$(cd "$(dirname "$0")/../.." && pwd); node=$(basename "$home"); root=$(dirname "$home")
            born() { sed 's/.*) //' "/proc/$1/stat" 2>/dev/null | cut -d' ' -f1,20; } # state, and when it was started
            alive() { # the process of this file, and no later one of the same number
              read -r pid start <"$1" || [ "$pid" ] || return 1
              set -- $(born "$pid")
              case ${1:-X} in Z|X) return 1;; esac
              [ -z "$start" ] || [ "$start" = "$2" ]
            }
            traces() { # of a node, one a line
              for file in "$root/$1"/run.d/*; do [ -e "$file" ] && alive "$file" && basename "$file"; done
              ip -n "$(cat "$root/$1/namespace")" addr show | grep -q 10.92.0.7 && echo address
              grep -q " $root/$1/mnt " /proc/mounts && echo mount
              true
            }
            """;

    private static final Map<String, String> FILES =
            Map.of("restore", """
            for other in "$root"/node-*; do
              [ "$other" = "$home" ] || traces "$(basename "$other")" | sed "s/^/$node: $(basename "$other") still has /" >>"$root/clashes"
            done
            echo "$node" >>"$root/restores"
            mkdir -p "$home/run.d" "$home/mnt"; cd "$home"
            d='sleep 86400'
            $d >/dev/null 2>&1 & echo $! >run.d/plain
            env -i setsid $d >/dev/null 2>&1 & echo $! >run.d/cleared
            su - nobody -s /bin/sh -c "setsid $d >/dev/null 2>&1 & echo \\$!" >run.d/su 2>/dev/null
            sudo -n -u nobody env -i sh -c "setsid $d >/dev/null 2>&1 & echo \\$!" >run.d/sudo 2>/dev/null
            runuser -u nobody -- env -i sh -c "setsid $d >/dev/null 2>&1 & echo \\$!" >run.d/runuser
            sh "$home/scripts/escaping/login" >run.d/login
            setsid perl -e '$0 = "x" x 100_000; sleep 86400' >/dev/null 2>&1 & echo $! >run.d/titled
            [ -e able ] || { cp "$(command -v sleep)" able; setcap cap_net_bind_service=ep able; }
            env -i setsid setpriv --reuid 65534 --clear-groups ./able 86400 >/dev/null 2>&1 & echo $! >run.d/able
            echo "daemon on; pid $home/run.d/nginx; error_log $home/nginx.log; events {}" >nginx.conf
            nginx -c "$home/nginx.conf" 2>/dev/null
            for file in run.d/*; do
              read -r pid start <"$file"; set -- $(born "$pid"); echo "$pid $2" >"$file"
            done
            ip -n "$(cat namespace)" addr replace 10.92.0.7/24 dev lo
            grep -q " $home/mnt " /proc/mounts || mount -t tmpfs none mnt
            """, "login", """
            # What pam_systemd does where systemd runs: the login and what it starts are moved to the group of a session.
            session="$(cat "$home/sessions")/session-$node-$$.scope"
            mkdir -p "$session" && echo $$ >"$session/cgroup.procs"
            env -i setsid sleep 86400 >/dev/null 2>&1 & echo $!
            until grep -q ARK_TAG "/proc/$!/cgroup"; do sleep 0.01; done # a login lasts as long as its command
            rmdir "$session"
            """, "remove", """
            for file in "$home"/run.d/*; do [ -e "$file" ] && alive "$file" && kill "$pid" 2>/dev/null; done
            . "$(dirname "$0")/letgo"
            """, "letgo", """
            ip -n "$(cat "$home/namespace")" addr del 10.92.0.7/24 dev lo 2>/dev/null
            grep -q " $home/mnt " /proc/mounts && umount "$home/mnt"
            true
            """, "unit", """
            set -- $(born $$); echo "$$ $2" >"$home/run.d/unit"; exec sleep 86400
            """, "traces", "traces \"$1\"\n");

    private final Path root;
    private final Path sessions;
    private final List<String> namespaces = new ArrayList<>();

    private EscapingService(Path root, Path sessions) {
        this.root = root;
        this.sessions = sessions;
    }

    static EscapingService install(Path root, ScriptCluster cluster) throws IOException, InterruptedException {
        var sessions = Files.createDirectories(groups().resolve("user.slice/user-65534.slice"));
        var service = new EscapingService(root, sessions);
        for (var node : ScriptCluster.NODES) {
            var namespace = "ark-escape-" + ProcessHandle.current().pid() + "-" + node;
            Debian.must(List.of("ip", "netns", "add", namespace));
            service.namespaces.add(namespace);
            var home = root.resolve(node.value());
            Files.writeString(home.resolve("namespace"), namespace);
            Files.writeString(home.resolve("sessions"), sessions.toString());
            for (var file : FILES.entrySet()) {
                executable(service.program(node, file.getKey()), "#!/bin/sh\n" + NODE + file.getValue());
            }
            service.installUnits(node, cluster.node(node).systemctl());
        }
        return service;
    }

    private void installUnits(NodeId node, Path systemctl) throws IOException {
        var standIn = Path.of(
                Objects.requireNonNullElse(System.getProperty("ark.root"), ".."),
                "runtime/kit-host/src/test/resources/systemd/systemctl");
        executable(systemctl, Files.readString(standIn));
        var units = Files.createDirectories(systemctl.resolveSibling("units"));
        Files.writeString(units.resolve(UNIT), """
                ExecStart=/bin/true
                Type=oneshot
                RemainAfterExit=yes
                Wants=wrapper@main.service
                """);
        Files.writeString(
                units.resolve("wrapper@main.service"),
                "ExecStart=%s%nPartOf=%s%n".formatted(program(node, "unit"), UNIT));
    }

    private static void executable(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling("."));
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Where the control groups of this machine are. */
    private static Path groups() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .filter(line -> line.contains(" cgroup2 "))
                .map(line -> Path.of(line.split(" ", -1)[1]))
                .findFirst()
                .orElseThrow();
    }

    /** What this machine lacks for it; empty when nothing. */
    static String missing() {
        return ControlGroups.areUsable()
                ? ""
                : "control groups (cgroup v2) cannot be made here, and a process that clears its environment is found by nothing else";
    }

    /** What runs or is there on a node now. */
    List<String> traces(NodeId node) throws IOException, InterruptedException {
        return Debian.must(List.of(program(node, "traces").toString(), node.value()))
                .lines()
                .toList();
    }

    private Path program(NodeId node, String name) {
        return root.resolve(node.value()).resolve("scripts").resolve(KIT).resolve(name);
    }

    /** How often some node has begun to restore it. */
    long restores() throws IOException {
        return lines("restores").size();
    }

    /** What a node found on another one when it began to restore. */
    List<String> clashes() throws IOException {
        return lines("clashes");
    }

    private List<String> lines(String file) throws IOException {
        try {
            return Files.readAllLines(root.resolve(file));
        } catch (NoSuchFileException nothingYet) {
            return List.of();
        }
    }

    /** Removes what the service has left. Call it once all nodes have ended. */
    void removeAll(ScriptCluster cluster) throws IOException, InterruptedException {
        for (var node : ScriptCluster.NODES) {
            Debian.must(List.of(cluster.node(node).systemctl().toString(), "stop", "--", UNIT));
            Debian.must(List.of(program(node, "letgo").toString()));
        }
        for (var namespace : namespaces) {
            Debian.must(List.of("ip", "netns", "del", namespace));
        }
        var _ = sessions.toFile().delete(); // unless somebody else has one there
    }
}
