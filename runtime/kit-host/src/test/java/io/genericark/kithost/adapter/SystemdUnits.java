package io.genericark.kithost.adapter;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Units of real systemd in another machine. */
final class SystemdUnits implements Units {

    private final SystemdMachine systemd;
    private final Path systemctl;
    private final List<String> installed = new ArrayList<>();

    /** Puts a {@code systemctl} into the test's machine that runs the real one in the machine with systemd. */
    SystemdUnits(SystemdMachine systemd, Machine machine) throws IOException {
        this.systemd = systemd;
        this.systemctl = machine.directory().resolve("systemctl");
        for (String program : List.of("systemctl", "systemd-analyze", "journalctl")) {
            Machine.executable(
                    systemctl.resolveSibling(program),
                    "#!/bin/sh\nexec " + String.join(" ", systemd.command(program)) + " \"$@\"\n");
        }
    }

    @Override
    public Path systemctl() {
        return systemctl;
    }

    @Override
    public void install(String name, String... lines) throws IOException, InterruptedException {
        write("/etc/systemd/system/" + name, lines);
        installed.add(name);
        reload();
    }

    /** An init script of System V, from which systemd generates a unit. */
    void installInitScript(String name, String... lines) throws IOException, InterruptedException {
        write("/etc/init.d/" + name, lines);
        installed.add(name + ".service");
        systemd.run("chmod +x \"/etc/init.d/$1\"", name);
        reload();
    }

    private void write(String file, String... lines) throws IOException, InterruptedException {
        systemd.run("printf '%s\\n' \"$2\" >\"$1\"", file, String.join("\n", lines));
    }

    private void reload() throws IOException, InterruptedException {
        systemd.run("systemctl daemon-reload");
    }

    @Override
    public void uninstall(String name) throws IOException, InterruptedException {
        systemd.run("rm \"/etc/systemd/system/$1\"", name);
        reload();
    }

    @Override
    public void mask(String name) throws IOException, InterruptedException {
        installed.add(name);
        systemd.run("systemctl --quiet mask \"$1\"", name);
    }

    @Override
    public void enable(String name) throws IOException, InterruptedException {
        systemd.run("systemctl --quiet enable \"$1\"", name);
    }

    @Override
    public void disable(String name) throws IOException, InterruptedException {
        systemd.run("systemctl --quiet disable \"$1\"", name);
    }

    @Override
    public void mountDataAtBoot() throws IOException, InterruptedException {
        write("/etc/fstab", "tmpfs /srv/data tmpfs defaults 0 0");
        installed.add("srv-data.mount");
        reload();
    }

    @Override
    public void create(Path file) throws IOException, InterruptedException {
        systemd.run("mkdir -p \"${1%/*}\"; : >\"$1\"", file.toString());
    }

    @Override
    public void connect(String socket) throws IOException, InterruptedException {
        String client = "import socket, time; s = socket.socket(socket.AF_UNIX); s.connect('/run/" + socket
                + "'); open('/run/connected', 'w'); time.sleep(1000)";
        install("client.service", "[Service]", "ExecStart=/usr/bin/python3 -c \"" + client + "\"");
        start("client.service");
        systemd.run("until [ -e /run/connected ]; do sleep 0.05; done");
    }

    @Override
    public boolean isAlive(long pid) throws IOException, InterruptedException {
        return systemd.run("[ ! -d \"/proc/$1\" ] || echo alive", Long.toString(pid))
                .contains("alive");
    }

    @Override
    public void removeAll() throws IOException, InterruptedException {
        systemd.run(
                """
                systemctl stop -- "$@" 2>/dev/null || : # some may not be loaded
                systemctl --quiet disable -- "$@" 2>/dev/null || :
                for unit; do rm -f "/etc/systemd/system/$unit" "/etc/init.d/${unit%.service}"; done
                : >/etc/fstab
                systemctl daemon-reload
                systemctl reset-failed
                """, installed.reversed().toArray(String[]::new)); // clients before sockets, sockets before services
    }
}
