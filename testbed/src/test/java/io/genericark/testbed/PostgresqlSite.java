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
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Hardened PostgreSQL next to a reporting replica, a WAL receiver, a logical subscriber and a pooler. The first two go by the names of nodes.
 * All reach the primary through its socket, so a broken link between the nodes does not cut them off.
 */
final class PostgresqlSite implements DatabaseSite {
    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");

    /** A standby sees a sequence at the end of the values that the primary has reserved. */
    private static final String CHECKSUMS = """
            select 't', md5(string_agg(n::text, ' ' order by n)) from t
            union all select 'every_type', md5(string_agg(e::text, ' ' order by id)) from every_type as e
            union all select 'large objects', md5(string_agg(o::text, ' ' order by loid, pageno)) from pg_largeobject as o
            union all select 'sequence', (last_value + log_cnt)::text from every_type_id_seq""";

    private final PostgresServers servers;
    private final Path home;
    private final int poolerPort = new FreePorts().next();
    private final List<Process> neighbours = new ArrayList<>();

    PostgresqlSite(PostgresServers servers) {
        this.servers = servers;
        home = servers.sockets().resolve("neighbours");
    }

    @Override
    public void harden(NodeId primary) throws IOException, InterruptedException {
        servers.must(primary, HardenedPostgresql.POLICIES);
    }

    /** Each begins afresh, because it may have received writes that a failover has undone. */
    @Override
    public void connectNeighbours(NodeId primary) throws IOException, InterruptedException {
        Debian.need(PGBOUNCER, "pgbouncer");
        close();
        var source = servers.place(primary);
        var names = ScriptCluster.NODES.stream()
                .filter(node -> !node.equals(primary))
                .toList();
        Debian.must(asPostgres("sh", "-ec", "rm -rf \"$0\"; mkdir -p \"$0/wal\"", home.toString()));

        var replica = home.resolve("replica").toString();
        Debian.must(asPostgres(program("pg_basebackup"), "-d", source, "-D", replica, "-c", "fast", "-N"));
        Files.createFile(Path.of(replica, "standby.signal"));
        var conninfo = "--primary_conninfo=" + source + " application_name=" + names.getFirst();
        start(program("postgres"), "-D", replica, "-h", "", "-k", home.toString(), "-F", "-B", "4MB", conninfo);

        var receiver = source + " application_name=" + names.getLast();
        start(
                program("pg_receivewal"),
                "--synchronous",
                "-D",
                home.resolve("wal").toString(),
                "-d",
                receiver);

        servers.must(
                primary,
                "select pg_create_logical_replication_slot('cdc', 'test_decoding')"
                        + " where not exists (select from pg_replication_slots where slot_name = 'cdc')");
        start(
                program("pg_recvlogical"),
                "--start",
                "-S",
                "cdc",
                "-f",
                home.resolve("changes").toString(),
                "-d",
                source);

        var pooler = Files.writeString(home.resolve("pgbouncer.ini"), """
                [databases]
                postgres = host=%s port=%d user=postgres connect_query='set default_transaction_read_only = off; set search_path = public'
                [pgbouncer]
                unix_socket_dir = %s
                listen_port = %d
                auth_type = any
                pool_mode = transaction
                min_pool_size = 3
                """.formatted(
                        servers.sockets(), servers.port(primary), home, poolerPort));
        start(PGBOUNCER.toString(), pooler.toString());

        var outsiders = "select count(*) from pg_stat_replication where usename = 'postgres' and state = 'streaming'";
        eventually()
                .until(() -> servers.must(primary, outsiders).equals("3")
                        && Debian.run(20, throughPooler("select 1")).ok());
    }

    @Override
    public void writeEveryType(NodeId primary, int round) throws IOException, InterruptedException {
        Debian.must(throughPooler(everyType(round)));
    }

    @Override
    public Map<String, String> checksums(NodeId node) throws IOException, InterruptedException {
        return servers.must(node, CHECKSUMS)
                .lines()
                .map(line -> line.split("\\|", -1))
                .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1]));
    }

    private List<String> throughPooler(String sql) {
        return asPostgres(
                program("psql"), "-XAtqd", "host=%s port=%d dbname=postgres".formatted(home, poolerPort), "-c", sql);
    }

    private void start(String... command) throws IOException {
        neighbours.add(new ProcessBuilder(asPostgres(command))
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()))
                .start());
    }

    private static String program(String name) {
        return PostgresServers.PROGRAMS.resolve(name).toString();
    }

    private static List<String> asPostgres(String... command) {
        var all = new ArrayList<>(
                List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "env", "-C", "/"));
        all.addAll(List.of(command));
        return all;
    }

    /** Ends the neighbouring servers by SIGQUIT, with which PostgreSQL ends its children too, and frees its shared memory. */
    @Override
    public void close() {
        for (var process : neighbours) {
            if (process.isAlive()) {
                Signals.process(process.pid(), process.descendants().findAny().isPresent() ? Signal.QUIT : Signal.KILL);
            }
        }
        eventually().until(() -> neighbours.stream().noneMatch(Process::isAlive));
        neighbours.clear();
    }

    private static String everyType(int round) {
        return """
            do $$ begin create type mood as enum ('calm', 'busy'); create type pair as (a int, b text); create domain positive as int check (value > 0);
              exception when duplicate_object then end $$;
            create table if not exists every_type (id bigint generated always as identity, round int, twice int generated always as (2 * round) stored,
              c01 bool default true, c02 int2 default -32768, c03 int8 default 9223372036854775807, c04 float4 default 1234567,
              c05 float8 default random(), c06 numeric default 1 / 3.0, c07 money default 12.34, c08 char(3) default 'a', c09 varchar(9) default 'b',
              c10 text default chr(26085) || chr(128512), c11 bytea default '\\x00ff', c12 date default 'infinity', c13 time default localtime,
              c14 timetz default current_time, c15 timestamp default localtimestamp, c16 timestamptz default now(), c17 interval default '1 mon 1 us',
              c18 uuid default gen_random_uuid(), c19 json default '{"b": 1,  "a": 2}', c20 jsonb default '[1.10]', c21 jsonpath default '$.a',
              c22 xml default '<a/>', c23 inet default '::1', c24 cidr default '10/8', c25 macaddr default '08:00:2b:01:02:03',
              c26 macaddr8 default '08:00:2b:01:02:03', c27 bit(3) default '101', c28 varbit default '1', c29 point default '(1,2)',
              c30 line default '{1,2,3}', c31 lseg default '(0,0,1,1)', c32 box default '(0,0,1,1)', c33 path default '[(0,0),(1,1)]',
              c34 polygon default '(0,0,1,1,1,0)', c35 circle default '<(0,0),1>', c36 tsvector default 'a b', c37 tsquery default 'a & b',
              c38 int4range default '[1,2)', c39 int4multirange default '{[1,2),[3,4)}', c40 int[] default '{{1},{null}}', c41 pg_lsn default '1/1',
              c42 pg_snapshot default '1:2:', c43 mood default 'busy', c44 pair default (1, 'a'), c45 positive default 1,
              large oid default lo_from_bytea(0, 'large'), toasted text) partition by hash (id);
            create table if not exists every_type_0 partition of every_type for values with (modulus 2, remainder 0);
            create table if not exists every_type_1 partition of every_type for values with (modulus 2, remainder 1);
            insert into every_type (round, toasted) select %1$d, (select string_agg(gen_random_uuid()::text, '') from generate_series(1, 300))
              from generate_series(1, 4);
            update every_type set c05 = random() where round = %1$d - 1;
            delete from every_type where round = %1$d - 2 and id %% 3 = 0""".formatted(round);
    }
}
