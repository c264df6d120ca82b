package io.genericark.kithost.script;

import static org.awaitility.Awaitility.await;

import io.genericark.testing.HardenedMariadb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The files of a small, hardened MariaDB that listens on loopback, and its clients. The kit starts it. */
final class MariadbServer {

    /** Each of these takes a GTID, also on a replica. */
    static final String ROUTINE = """
            flush privileges; flush tables; flush status; flush hosts;
            /* nightly */ analyze table mysql.ark_terms; use mysql; OPTIMIZE TABLE servers""";

    private static final String USER = "mysql";

    private final Path home;

    /** The kit's parameter. */
    String program = "";

    /** Creates the directory and the option file, but no data. */
    MariadbServer(Path directory) throws IOException {
        Services.need(Services.MARIADB, "mariadb-server");
        Services.needRoot();
        home = Services.directoryOf(USER, directory);
        Files.writeString(config(), """
                [mariadbd]
                bind-address = 127.0.0.1
                skip-name-resolve
                innodb_buffer_pool_size = 16M
                innodb_log_file_size = 8M
                aria_pagecache_buffer_size = 1M
                key_buffer_size = 1M
                max_connections = 20
                tmpdir = %s
                """.formatted(home) + HardenedMariadb.settings(home));
    }

    Path config() {
        return home.resolve("my.cnf");
    }

    Path data() {
        return home.resolve("data");
    }

    Path pidFile() {
        return home.resolve("data.ark/server.pid");
    }

    Path socket() {
        return home.resolve("socket");
    }

    Map<String, String> parameters() {
        return Map.of(
                "data-directory", data().toString(), "config-file", config().toString(), "socket", socket().toString());
    }

    /** Creates the system tables, and runs these statements, one per line. */
    void install(String statements) throws Exception {
        Path extra = Files.writeString(home.resolve("install.sql"), """
                flush privileges;
                create database shop;
                create table shop.numbers (n int primary key);
                """ + statements);
        Services.run(
                USER,
                List.of(
                        "mariadb-install-db",
                        "--defaults-file=" + config(),
                        "--datadir=" + data(),
                        "--auth-root-socket-user=" + USER,
                        "--skip-test-db",
                        "--autocommit=1",
                        "--extra-file=" + extra));
    }

    /** Takes the files of a server that does not run, which is much faster than an installation. */
    void copy(MariadbServer original) throws Exception {
        Services.run("root", List.of("cp", "-a", original.data().toString(), data().toString()));
    }

    /** Leaves only the settings that make it small, as released kits need it. */
    void soften() throws IOException {
        Files.writeString(config(), Files.readString(config()).replace(HardenedMariadb.settings(home), ""));
    }

    void configure(String lines) throws IOException {
        Files.writeString(config(), lines + "\n", StandardOpenOption.APPEND);
    }

    /** Starts the server without the kit, and returns when it answers. */
    Process startAlone(String... options) throws IOException {
        ProcessBuilder server = new ProcessBuilder(
                        Services.MARIADB.toString(),
                        "--defaults-file=" + config(),
                        "--user=" + USER,
                        "--datadir=" + data(),
                        "--socket=" + socket(),
                        "--skip-networking")
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("alone.log").toFile());
        server.command().addAll(List.of(options));
        Process process = server.start();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> !process.isAlive() || !ask("select 1").isEmpty());
        return process;
    }

    /** A client program, as root. */
    ProcessBuilder client() {
        return new ProcessBuilder(
                "mariadb",
                "--no-defaults",
                "--socket=" + socket(),
                HardenedMariadb.CLIENT_OPTION,
                "--batch",
                "--skip-column-names",
                "--unbuffered",
                "--skip-reconnect");
    }

    List<String> ask(String sql) throws Exception {
        ProcessBuilder client = client();
        client.command().add("--execute=" + sql);
        return Services.run("root", client.command()).lines().toList();
    }

    /** A session that runs until its statements end, or the server ends it. */
    Process begin(String sql) throws IOException {
        ProcessBuilder client = client();
        client.command().add("--execute=" + sql);
        return client.start();
    }

    /** Writes a dump of all databases, and returns its file. */
    Path dump() throws Exception {
        Path file = home.resolve("all.sql");
        Services.run(
                "root",
                List.of(
                        "mariadb-dump",
                        "--no-defaults",
                        "--socket=" + socket(),
                        "--all-databases",
                        "--single-transaction",
                        "--result-file=" + file));
        return file;
    }

    void restore(Path dump) throws Exception {
        ProcessBuilder client = client();
        client.command().addAll(0, List.of("sh", "-c", "exec \"$@\" < \"$0\"", dump.toString()));
        Services.run("root", client.command());
    }

    Load.Client inserts() throws IOException {
        return Load.session(
                client(), number -> "insert into shop.numbers values (" + number + "); select 'done';", "done");
    }

    List<String> numbers() throws Exception {
        return ask("select n from shop.numbers");
    }
}
