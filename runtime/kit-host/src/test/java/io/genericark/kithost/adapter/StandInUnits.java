package io.genericark.kithost.adapter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Units of the stand-in for systemd, next to the {@code systemctl} of a test's machine. */
record StandInUnits(Path directory) implements Units {

    /** Installs the stand-in for {@code systemctl} on the machine. */
    static StandInUnits of(Machine machine) throws IOException {
        Path source = Path.of(String.valueOf(System.getProperty("ark.root", "..")))
                .resolve("runtime/kit-host/src/test/resources/systemd/systemctl");
        Machine.executable(machine.directory().resolve("systemctl"), Files.readString(source));
        return new StandInUnits(machine.directory());
    }

    @Override
    public Path systemctl() {
        return directory.resolve("systemctl");
    }

    @Override
    public void install(String name, String... lines) throws IOException {
        write("units", name, String.join("\n", lines) + "\n");
    }

    @Override
    public void uninstall(String name) throws IOException {
        Files.delete(directory.resolve("units").resolve(name));
    }

    @Override
    public void mask(String name) throws IOException {
        write("units", name, "");
    }

    @Override
    public void enable(String name) throws IOException {
        write("enabled", name, "");
    }

    @Override
    public void disable(String name) throws IOException {
        Files.delete(directory.resolve("enabled").resolve(name));
    }

    @Override
    public void mountDataAtBoot() throws IOException {
        install("srv-data.mount", "[Mount]", "What=tmpfs");
        write("enabled", "srv-data.mount", "generated");
    }

    @Override
    public void create(Path file) throws IOException {
        Files.createFile(file);
    }

    @Override
    public void connect(String socket) throws IOException {
        write("clients", socket, "");
    }

    @Override
    public boolean isAlive(long pid) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
    }

    @Override
    public void removeAll() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(systemctl().toString(), "stop", "--"));
        for (String name :
                Objects.requireNonNull(directory.resolve("units").toFile().list())) {
            Files.deleteIfExists(directory.resolve("clients").resolve(name)); // it would have the unit started again
            command.add(name);
        }
        Machine.run(command.toArray(String[]::new));
    }

    private void write(String kind, String name, String text) throws IOException {
        Path file = Files.createDirectories(directory.resolve(kind)).resolve(name);
        Files.writeString(file, text);
    }
}
