package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.FreePorts;
import io.genericark.process.Signals;
import io.genericark.process.Signals.Signal;
import io.genericark.testing.HardenedPostgresql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The PostgreSQL servers of some nodes, looked at from outside: files, processes and SQL, never the cluster. */
final class PostgresServers implements DatabaseServers {
    /** The kit's {@code bin-directory}: empty, unless {@code -Dark.postgresql=DIRECTORY} chooses other programs than Debian's. */
    static final String CHOSEN_PROGRAMS = Objects.requireNonNullElse(System.getProperty("ark.postgresql"), "");

    static final Path PROGRAMS = Path.of(CHOSEN_PROGRAMS.isEmpty() ? "/usr/lib/postgresql/15/bin" : CHOSEN_PROGRAMS);
    private static final String USER = "postgres";

    private final Path root;
    private final TreeMap<NodeId, Integer> ports = new TreeMap<>();

    /** Makes a directory for each node; all are empty. */
    PostgresServers(Path root, List<NodeId> nodes) throws IOException {
        this.root = root;
        var owner = root.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER);
        Files.setOwner(Files.createDirectories(sockets()), owner);
        var freePorts = new FreePorts();
        for (var node : nodes) {
            Files.setOwner(Files.createDirectories(data(node).resolveSibling(".")), owner);
            ports.put(node, freePorts.next());
        }
    }

    /** Writes a configuration that adds hardening and a WAL archive to the one in the node's data directory. */
    Path configWithArchive(NodeId node) throws IOException {
        Files.setOwner(Files.createDirectories(root.resolve("archive")), Files.getOwner(sockets()));
        showArchive();
        return Files.writeString(
                data(node).resolveSibling("archive.conf"),
                HardenedPostgresql.SETTINGS
                        + """
                include '@DATA@/postgresql.conf'
                wal_level = logical
                archive_mode = on
                archive_command = 'test ! -f @ROOT@/archive/%f && cp %p @ROOT@/archive/new.$$ && mv @ROOT@/archive/new.$$ @ROOT@/archive/%f'
                restore_command = 'cp @ROOT@/restore/%f %p 2>/dev/null'
                """.replace("@DATA@", data(node).toString()).replace("@ROOT@", root.toString()));
    }

    /** Hides the archive from all servers until {@link #showArchive}. */
    void hideArchive() throws IOException {
        Files.deleteIfExists(root.resolve("restore"));
    }

    void emptyArchive() throws IOException, InterruptedException {
        Debian.must(List.of("find", root.resolve("archive").toString(), "-type", "f", "-delete"));
    }

    void showArchive() throws IOException {
        if (!Files.isSymbolicLink(root.resolve("restore"))) {
            Files.createSymbolicLink(root.resolve("restore"), root.resolve("archive"));
        }
    }

    @Override
    public void archive(NodeId primary) throws IOException, InterruptedException {
        must(primary, "select pg_switch_wal()");
    }

    @Override
    public AutoCloseable holdReplay(NodeId node) throws IOException, InterruptedException {
        must(node, "select pg_wal_replay_pause()");
        return () -> must(node, "select pg_wal_replay_resume()");
    }

    @Override
    public void backUp(NodeId node) throws IOException, InterruptedException {
        var program = PROGRAMS.resolve("pg_basebackup").toString();
        Debian.must(List.of(
                "setpriv",
                "--reuid",
                USER,
                "--",
                program,
                "-d",
                place(node),
                "-t",
                "blackhole",
                "-X",
                "none",
                "-c",
                "fast"));
    }

    @Override
    public void doRoutineWork(NodeId node) throws IOException, InterruptedException {
        must(node, "checkpoint; select pg_reload_conf(), pg_stat_reset(), pg_database_size('postgres')");
    }

    /** How a program on its machine connects to a server. */
    String place(NodeId node) {
        return "host=%s port=%d user=%s dbname=postgres".formatted(sockets(), port(node), USER);
    }

    Path sockets() {
        return root.resolve("sockets");
    }

    @Override
    public Path data(NodeId node) {
        return root.resolve(node.value()).resolve("data");
    }

    @Override
    public int port(NodeId node) {
        return Objects.requireNonNull(ports.get(node));
    }

    /** The servers' addresses, as the kit's parameter takes them. */
    String members() {
        return ports.entrySet().stream()
                .map(each -> each.getKey() + "=127.0.0.1:" + each.getValue())
                .collect(Collectors.joining(","));
    }

    @Override
    public void initialise(NodeId node) throws IOException, InterruptedException {
        var data = data(node).toString();
        Debian.must(List.of(
                "setpriv",
                "--reuid",
                USER,
                "--regid",
                USER,
                "--init-groups",
                "--",
                PROGRAMS.resolve("initdb").toString(),
                "-D",
                data,
                "-U",
                USER,
                "-A",
                "trust",
                "--no-sync"));
        Files.writeString(
                data(node).resolve("postgresql.conf"),
                "shared_buffers = 16MB\n",
                java.nio.file.StandardOpenOption.APPEND);
    }

    // ---- SQL ------------------------------------------------------------------------------------------------------

    /** Runs a statement on the server of a node, with a timeout in seconds. */
    Debian.Said sql(int seconds, NodeId node, String statement) throws IOException, InterruptedException {
        return psql(seconds, "host=" + sockets() + " port=" + ports.get(node), statement);
    }

    String must(NodeId node, String statement) throws IOException, InterruptedException {
        var said = sql(20, node, statement);
        if (!said.ok()) {
            throw new IOException(node + ": " + said.text());
        }
        return said.text();
    }

    /** Runs a statement on whichever server takes writes, as a client that knows all of them. */
    Debian.Said sqlOnPrimary(int seconds, String statement) throws IOException, InterruptedException {
        var all = ports.values().stream().map(String::valueOf).collect(Collectors.joining(","));
        var hosts = ports.values().stream().map(port -> sockets().toString()).collect(Collectors.joining(","));
        return psql(seconds, "host=" + hosts + " port=" + all + " target_session_attrs=read-write", statement);
    }

    private static Debian.Said psql(int seconds, String place, String statement)
            throws IOException, InterruptedException {
        var program = PROGRAMS.resolve("psql").toString();
        var target = place + " user=" + USER + " dbname=postgres connect_timeout=2 options='"
                + HardenedPostgresql.SESSION + "'";
        return Debian.run(
                seconds,
                List.of(
                        "setpriv",
                        "--reuid",
                        USER,
                        "--",
                        program,
                        "-XAtqd",
                        target,
                        "-v",
                        "ON_ERROR_STOP=1",
                        "-c",
                        statement));
    }

    @Override
    public void createTable(NodeId primary) throws IOException, InterruptedException {
        must(primary, "create table t (n int primary key)");
    }

    @Override
    public boolean insert(int number) throws IOException, InterruptedException {
        return sqlOnPrimary(5, "insert into t values (" + number + ")").ok();
    }

    @Override
    public boolean isStreaming(NodeId primary, Set<NodeId> standbys) throws IOException, InterruptedException {
        return sql(
                        20,
                        primary,
                        "select count(*) from pg_stat_replication where state = 'streaming' and usename = 'ark_replicator'")
                .text()
                .equals(Integer.toString(standbys.size()));
    }

    @Override
    public Set<Integer> rows(NodeId node) throws IOException, InterruptedException {
        return must(node, "select n from t")
                .lines()
                .map(Integer::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Waits until this many standbys stream from the primary, and have on disk all that it has. */
    void awaitFollowing(NodeId primary, int standbys) {
        var question = "select count(*) from pg_stat_replication"
                + " where state = 'streaming' and flush_lsn >= pg_current_wal_flush_lsn()";
        eventually().until(() -> must(primary, question).equals(Integer.toString(standbys)));
    }

    // ---- processes ------------------------------------------------------------------------------------------------

    long postmaster(NodeId node) throws IOException {
        var lines = Files.readAllLines(data(node).resolve("postmaster.pid"));
        return Long.parseLong(lines.getFirst().strip());
    }

    /** Stops the primary's WAL senders, so that nothing that it writes leaves it. */
    void freezeReplication(NodeId primary) throws IOException {
        processes(primary).stream()
                .filter(pid -> ProcFiles.commandLine(pid).contains("walsender"))
                .forEach(pid -> Signals.process(pid, Signal.STOP));
    }

    /** The postmaster first, so that it starts no others. */
    @Override
    public List<Long> processes(NodeId node) throws IOException {
        if (!Files.exists(data(node).resolve("postmaster.pid"))) {
            return List.of();
        }
        var pids = new ArrayList<Long>();
        var postmaster = postmaster(node);
        if (ProcFiles.commandLine(postmaster).contains(data(node).toString())) {
            pids.add(postmaster);
            ProcessHandle.of(postmaster).stream()
                    .flatMap(ProcessHandle::children)
                    .map(ProcessHandle::pid)
                    .forEach(pids::add);
        }
        return pids;
    }

    @Override
    public void kill(NodeId node) throws IOException {
        processes(node).forEach(pid -> Signals.process(pid, Signal.KILL));
    }

    @Override
    public String log(NodeId node) {
        try (Stream<String> lines = Files.lines(Path.of(data(node) + ".ark", "server.log"))) {
            return lines.filter(line -> !line.matches(
                            ".*(could not connect|LOCATION:|connection (received|auth)|disconnection:).*"))
                    .collect(Collectors.joining("\n"));
        } catch (IOException none) {
            return "";
        }
    }

    @Override
    public void close() throws IOException {
        for (var node : ports.keySet()) {
            kill(node);
        }
    }
}
