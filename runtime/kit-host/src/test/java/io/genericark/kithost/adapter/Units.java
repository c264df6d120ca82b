package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The units of a test's machine: managed by systemd, or by a stand-in that the same tests keep honest. */
interface Units {

    /** The program that manages them. */
    Path systemctl();

    /** Writes a unit file; replaces an earlier one. */
    void install(String name, String... lines) throws IOException, InterruptedException;

    /** Deletes the unit file. */
    void uninstall(String name) throws IOException, InterruptedException;

    void mask(String name) throws IOException, InterruptedException;

    void enable(String name) throws IOException, InterruptedException;

    void disable(String name) throws IOException, InterruptedException;

    /** Adds {@code srv-data.mount} to {@code /etc/fstab}. */
    void mountDataAtBoot() throws IOException, InterruptedException;

    /** Makes an empty file where the units find it. */
    void create(Path file) throws IOException, InterruptedException;

    /** Connects a client to a socket at {@code /run/NAME}; nobody ever answers it. */
    void connect(String socket) throws IOException, InterruptedException;

    boolean isAlive(long pid) throws IOException, InterruptedException;

    /** Stops and uninstalls all of them. */
    void removeAll() throws IOException, InterruptedException;

    default void start(String name) throws IOException, InterruptedException {
        call("start", name);
    }

    /** SIGKILL to all of its processes. */
    default void kill(String name) throws IOException, InterruptedException {
        call("kill", "-s", "KILL", name);
    }

    private void call(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(systemctl().toString()));
        command.addAll(List.of(words));
        ProcessBuilder call = new ProcessBuilder(command);
        assertThat(call.inheritIO().start().waitFor()).isZero(); // the stand-in's supervisor would keep a pipe open
    }

    /** The id of a unit's main process; 0 without one. */
    default long mainPid(String name) throws IOException, InterruptedException {
        return Long.parseLong(property("MainPID", name));
    }

    default String property(String property, String name) throws IOException, InterruptedException {
        return Machine.run(systemctl().toString(), "show", "-p", property, "--value", "--", name)
                .strip();
    }
}
