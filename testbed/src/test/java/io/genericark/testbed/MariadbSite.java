package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A reporting replica, an archiver of binary logs and a pool of idle sessions next to MariaDB, and tables of every kind in it. */
final class MariadbSite implements DatabaseSite {
    private static final NodeId REPORTING = new NodeId("reporting");
    private static final String PASSWORD = "Reports-2027";
    private static final int POOL_SIZE = 3;

    private static final String TABLES = """
            create sequence if not exists shop.ids maxvalue 5 cache 2 cycle;
            create table if not exists shop.prices (n int primary key, price float) with system versioning;
            create table if not exists shop.kinds (n int primary key, a tinyint, b smallint, c mediumint, d bigint unsigned,
              e decimal(30, 10), f float, g double, h bit(9), i date, j time(6), k datetime(6), l timestamp(6), m year, o char(3),
              p varchar(9) charset utf8mb4, q binary(3), r varbinary(9), s blob, t text, u enum('x', 'y'), v set('x', 'y'), w json,
              x point, y inet4, z inet6, id uuid, hidden int invisible default 7, twice int as (n * 2) stored)""";

    private final MariadbServers servers;
    private final List<Process> clients = new ArrayList<>();
    private final List<Process> reportingServer = new ArrayList<>();

    MariadbSite(MariadbServers servers) {
        this.servers = servers;
    }

    /** Creates the account for reports; the rest of the hardening is in the option files. */
    @Override
    public void harden(NodeId primary) throws IOException, InterruptedException {
        servers.must(
                primary,
                "create user reports identified by '%s'; grant replication slave on *.* to reports"
                        .formatted(PASSWORD));
    }

    @Override
    public void connectNeighbours(NodeId primary) throws IOException, InterruptedException {
        end(clients);
        var home = servers.home(REPORTING);
        var port = servers.port(primary);
        if (reportingServer.isEmpty()) {
            startReportingServer(home);
        }
        var position = servers.must(primary, "select @@gtid_binlog_pos");
        // It has none of the tables, so it only receives.
        servers.must(REPORTING, """
                stop slave; set global gtid_slave_pos = '%s';
                change master to master_host = '127.0.0.1', master_port = %d, master_user = 'reports', master_password = '%s',
                  master_use_gtid = slave_pos, master_connect_retry = 1;
                start slave io_thread""".formatted(position, port, PASSWORD));
        var log = servers.must(primary, "show master status").split("\t", -1)[0];
        var account = List.of(
                "--no-defaults", "--host=127.0.0.1", "--port=" + port, "--user=reports", "--password=" + PASSWORD);
        clients.add(start(home, "mariadb-binlog", account, "--read-from-remote-server", "--raw", "--stop-never", log));
        for (var i = 0; i < POOL_SIZE; i++) {
            clients.add(start(home, "mariadb", account));
        }
    }

    private void startReportingServer(Path home) throws IOException, InterruptedException {
        servers.configure(REPORTING);
        servers.initialise(REPORTING);
        reportingServer.add(start(
                home,
                "/usr/sbin/mariadbd",
                List.of("--defaults-file=" + servers.optionFile(REPORTING), "--datadir=" + servers.data(REPORTING)),
                "--user=mysql",
                "--socket=" + home + "/socket",
                "--skip-networking",
                "--server-id=77"));
        eventually().until(() -> servers.must(REPORTING, "select 1").equals("1"));
    }

    private static Process start(Path home, String program, List<String> options, String... more) throws IOException {
        var command = new ArrayList<>(List.of(program));
        command.addAll(options);
        command.addAll(List.of(more));
        return new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolve("neighbours.log").toFile()))
                .start();
    }

    /** With an odd {@code ark.faultSeed}, such as the default, it first restores a dump from before the last fault. */
    @Override
    public void writeEveryType(NodeId primary, int round) throws IOException, InterruptedException {
        if (Long.getLong("ark.faultSeed", 1) % 2 != 0) {
            servers.restoreDump(primary);
        }
        servers.must(primary, TABLES + ";" + rows(round));
    }

    /** The checksum of a versioned table includes its history. */
    @Override
    public Map<String, String> checksums(NodeId node) throws IOException, InterruptedException {
        var sums = new TreeMap<String, String>();
        for (var table : List.of("shop.t", "shop.kinds", "shop.prices")) {
            sums.put(table, servers.must(node, "checksum table " + table + " extended"));
        }
        sums.put(
                "history",
                servers.must(
                        node, "select *, row_start, row_end from shop.prices for system_time all order by n, row_end"));
        sums.put("shop.ids", servers.must(node, "select * from shop.ids"));
        return sums;
    }

    private static void end(List<Process> processes) {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        processes.clear();
    }

    @Override
    public void close() {
        end(clients);
        end(reportingServer);
    }

    private static String rows(int round) {
        return """
            insert into shop.kinds values (%1$d, -128, 2, 3, 18446744073709551615, 1 / 3, 1234567, rand(), b'101010101', curdate(),
              curtime(6), now(6), now(6), 2027, 'abc', _utf8mb4 x'f09f9880', x'00ff', x'5c27', random_bytes(99), 'text', 'y', 'x,y',
              '{"a": 1}', point(rand(), 2), '192.0.2.1', '2001:db8::1', uuid(), default);
            insert into shop.prices values (%1$d, nextval(shop.ids));
            update shop.prices set price = price + 1234567 / 7; delete from shop.prices where n = %1$d - 2""".formatted(round);
    }
}
