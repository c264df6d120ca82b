package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.eventually;
import static io.genericark.testing.Prerequisites.requireProgram;
import static io.genericark.testing.Prerequisites.requireRoot;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminJson;
import io.genericark.admin.AdminReply;
import io.genericark.admin.Permission;
import io.genericark.process.Signals.Signal;
import io.genericark.shell.command.EverydayCommands;
import io.genericark.testbed.InstalledClient.Result;
import io.genericark.testbed.InstalledClient.User;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The thin client and the Java client print the same, and exit with the same code. */
@Tag("long")
class ThinClientCommandsIT {
    private static final User PLAIN = new User("LANG=C", false);
    private static final User JAPANESE_TERMINAL = new User("LANG=ja_JP.UTF-8 TZ=Asia/Tokyo", true);
    private static final List<User> USERS =
            List.of(PLAIN, JAPANESE_TERMINAL, new User("LANG=C.UTF-8", true), new User("LANG=ja_JP.UTF-8", false));
    private static final AdminReply PRINTED = new AdminReply.Printed(
            AdminReply.Printed.Destination.OUT, "\u001b[1m稼働 😀\t\\u0041\\\",\"is\":\"failed\"\n");

    /** Everyday commands that can be repeated. */
    private static final List<String> SAMPLES = List.of(
            "cluster export",
            "cluster quorum",
            "data",
            "history",
            "history events",
            "kit list",
            "logs",
            "node list",
            "node show",
            "resource list",
            "resource show",
            "resource start",
            "resource stop",
            "resource tree",
            "status",
            "switchover",
            "why");

    private interface Attempt {
        Result by(InstalledClient client) throws Exception;
    }

    @TempDir
    private Path root;

    private InstalledClient thin;
    private InstalledClient java;

    @BeforeEach
    void install() throws IOException {
        requireProgram("perl", "perl-base");
        requireProgram("script", "bsdutils");
        thin = new InstalledClient(root.resolve("thin"), "ark", "ark.pl");
        java = new InstalledClient(root.resolve("java"), "ark");
    }

    @Test
    void aReportTabAndASwitchoverStartNoJava() throws Exception {
        try (var cluster = new TestCluster(root, List.of(A, B), "")) {
            cluster.heal();
            var socket = cluster.node(A).adminSocket();

            assertThat(compare(socket, JAPANESE_TERMINAL, "resource tree").out())
                    .contains("svc-");
            assertThat(thin.hasStartedJava()).isFalse();
            assertThat(compare(socket, PLAIN, "__complete 'ark node show '").out())
                    .contains("node-b");
            assertThat(compare(socket, JAPANESE_TERMINAL, "help all").out()).contains("switchover");
            assertThat(thin.hasStartedJava()).isFalse();
            assertThat(compare(socket, PLAIN, "status --wrong").code()).isEqualTo(2);
            assertThat(thin.run(socket, PLAIN, "switchover " + cluster.tag() + " node-b --yes")
                            .out())
                    .contains("is in service on node-b");
            assertThat(thin.hasStartedJava()).isFalse();
        }
    }

    @Test
    void theLauncherKnowsEveryEverydayCommand() throws Exception {
        for (var name : EverydayCommands.NAMES) {
            assertThat(answered(thin, PLAIN, name, new AdminReply.Exited(3)).code())
                    .isEqualTo(3);
            assertThat(thin.hasStartedJava()).as(name).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | LANG=C LANGUAGE=ja CLICOLOR_FORCE=1        | why "受注 \\"" $'a\\n\\\\' ""  | false
            true  | LANG=en_US.UTF-8 LANGUAGE=ja:en NO_COLOR=1 | node list                | false
            true  | LANG=ja_JP.eucJP TZ=:Asia/Tokyo            | status                   | false
            false | ARK_SOCKET=none                            | --socket ../mock status  | false
            false | LC_ALL=ja_JP.utf8 TZ=JST-9                 | history events           | true
            false | PERL5OPT=-Mmissing                         | status                   | true
            """)
    void bothSendTheSameRequest(boolean hasTerminal, String variables, String line, boolean needsJava)
            throws Exception {
        var user = new User("TZ=UTC " + variables, hasTerminal);

        assertThat(same(client -> answered(client, user, line, PRINTED, new AdminReply.Exited(3)))
                        .code())
                .isEqualTo(3);
        assertThat(thin.hasStartedJava()).isEqualTo(needsJava);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG=C", "LANG=ja_JP.UTF-8"})
    void aCommandThatHasBegunIsNeverRepeated(String locale) throws Exception {
        var user = new User("TZ=UTC " + locale, false);

        assertThat(same(client -> answered(client, user, "resource start web", PRINTED))
                        .code())
                .isEqualTo(8);
        assertThat(thin.hasStartedJava()).isFalse();
        assertThat(same(client -> answered(
                                client, user, "resource start web >/dev/full", PRINTED, new AdminReply.Exited(0)))
                        .code())
                .isEqualTo(1);
        assertThat(thin.hasStartedJava()).isFalse();
        try (var _ = listen()) {
            assertInterrupted(root.resolve("mock"), user, "resource start web");
        }
    }

    @Test
    void aNodeThatStaysSilentEndsTheCommand() throws Exception {
        try (var _ = listen()) {
            var result = same(client -> client.run(root.resolve("mock"), PLAIN, "status"));

            assertThat(result.code()).isEqualTo(8);
            assertThat(result.err()).contains("the node is silent");
            assertThat(thin.hasStartedJava()).isFalse();
        }
    }

    @Test
    void helpDoesNotDependOnASilentNode() throws Exception {
        try (var _ = listen()) {
            var result = same(client -> client.run(root.resolve("mock"), PLAIN, "resource stop --help"));
            assertThat(result.code()).isZero();
            assertThat(result.out()).contains("ark resource stop");
        }
    }

    @Test
    void everyCommandForEveryUser() throws Exception {
        try (var cluster = new TestCluster(root, List.of(A), "")) {
            cluster.heal();
            var socket = cluster.node(A).adminSocket();
            for (var line : lines(cluster)) {
                for (var user : USERS) {
                    assertThat(compare(socket, user, line).code()).as(line).isIn(0, 3, 5);
                    assertThat(thin.hasStartedJava()).as(line).isFalse();
                }
            }
            for (var line : List.of("", "resource ", "why ", "switchover --", "cluster ", "kit test ")) {
                assertThat(compare(socket, JAPANESE_TERMINAL, "__complete 'ark " + line + "'")
                                .out())
                        .isNotEmpty();
                assertThat(thin.hasStartedJava()).as(line).isEqualTo(line.startsWith("kit"));
            }
        }
    }

    @Test
    void aQuestionIsAskedOnceAndTheAuditNamesTheUser() throws Exception {
        try (var cluster = new TestCluster(root, List.of(A, B), "")) {
            cluster.heal();
            var node = cluster.node(A);
            var asking = thin.start(node.adminSocket(), new User("", true), "switchover " + cluster.tag() + " node-b");
            eventually().until(() -> thin.output().contains("[y/N]"));
            asking.outputWriter(StandardCharsets.UTF_8).append("y\n").flush();

            assertThat(thin.result(asking).out()).containsOnlyOnce("[y/N]");
            cluster.awaitInService(B);

            thin.run(
                    node.adminSocket(),
                    PLAIN.with("SUDO_USER=hanako"),
                    "switchover " + cluster.tag() + " node-a --yes");

            assertThat(thin.hasStartedJava()).isFalse();
            eventually()
                    .untilAsserted(
                            () -> assertThat(node.ark("history", "audit")).containsOnlyOnce("hanako"));
        }
    }

    @Test
    void withoutTheRightAndWithANodeThatHangsOrIsStopped() throws Exception {
        requireRoot();
        try (var cluster =
                new TestCluster(root, List.of(A), "ark.node { read-group = root, operator-group = root }\n")) {
            cluster.heal();
            var socket = cluster.node(A).adminSocket();
            var bound = "setpriv --bounding-set=-dac_override --inh-caps=-dac_override"; // modes then apply to root
            Files.setPosixFilePermissions(socket, Set.of());
            assertThat(compare(socket, PLAIN.with(bound), "resource start " + cluster.tag())
                            .code())
                    .isZero();

            Files.setPosixFilePermissions(Permission.OPERATE.socket(socket), Set.of());
            inTurn(cluster, (user, line) -> {
                assertThat(compare(socket, user.with(bound), line).code() == 7)
                        .as(line)
                        .isEqualTo(line.contains("--timeout"));
                assertThat(thin.hasStartedJava()).as(line).isFalse();
            });

            Files.setPosixFilePermissions(Permission.READ.socket(socket), Set.of());
            inTurn(
                    cluster,
                    (user, line) -> assertThat(
                                    compare(socket, user.with(bound), line).code())
                            .isEqualTo(7));

            cluster.node(A).signal(Signal.STOP);
            inTurn(cluster, (user, line) -> assertInterrupted(socket, user, line));
            assertThat(compare(socket, PLAIN, "__complete 'ark stat'").out()).startsWith("status");

            cluster.node(A).powerOff();
            eventually().until(cluster.node(A)::isGone);
            inTurn(
                    cluster,
                    (user, line) ->
                            assertThat(compare(socket, user, line).code()).isEqualTo(8));
        }
    }

    /** A line for each sample. Only those that change something have a timeout. In this order, they leave the service running. */
    private static List<String> lines(TestCluster cluster) {
        var tag = " " + cluster.tag();
        return SAMPLES.stream()
                .map(name -> name
                        + switch (name) {
                            case "why", "resource show" -> tag;
                            case "logs" -> " --level error";
                            case "node show" -> " node-a";
                            case "node list" -> " -o json";
                            case "resource start" -> tag + " --timeout 3m";
                            case "resource stop" -> tag + " --yes --timeout 3m";
                            case "switchover" -> tag + " node-a --yes --timeout 3m";
                            default -> "";
                        })
                .toList();
    }

    private interface Check {
        void of(User user, String line) throws Exception;
    }

    /** Every command once; the users take turns. */
    private static void inTurn(TestCluster cluster, Check check) throws Exception {
        var lines = lines(cluster);
        for (var i = 0; i < lines.size(); i++) {
            check.of(USERS.get(i % USERS.size()), lines.get(i));
        }
    }

    /** Tries again if they differ: the first client may have changed the cluster, and the cluster changes by itself. */
    private Result compare(Path socket, User user, String line) throws Exception {
        Attempt attempt = client -> withoutAges(client.run(socket, user, line));
        for (var i = 0; i < 4; i++) {
            var result = attempt.by(thin);
            if (result.equals(attempt.by(java))) {
                return result;
            }
        }
        return same(attempt);
    }

    /** Ages, counters and measured times change between two commands, and with them the widths of columns. Times of day stay. */
    private static Result withoutAges(Result result) {
        var ages = "(\\d[\\d.]* ?(ms|[hms])\\b *)+(ago|前)?|\\bnow\\b|現在|\\d+ (times|回)|(?<=\":)[\\d.]+";
        return new Result(result.code(), result.out().replaceAll(ages, "N ").replaceAll(" +", " "), result.err());
    }

    private Result same(Attempt attempt) throws Exception {
        var result = attempt.by(thin);
        assertThat(result).isEqualTo(attempt.by(java));
        return result;
    }

    private void assertInterrupted(Path socket, User user, String line) throws Exception {
        var result = same(client -> {
            var process = client.start(socket, user, line);
            eventually().until(client::hasUnreadRequest);
            client.interrupt();
            return client.result(process);
        });
        assertThat(result.code()).isEqualTo(130);
        assertThat(thin.hasStartedJava()).isFalse();
    }

    /** Runs a line against a mock of the node, which prints the request, sends these replies, and disconnects. */
    private Result answered(InstalledClient client, User user, String line, AdminReply... replies) throws Exception {
        try (var mock = listen()) {
            mock.configureBlocking(false);
            var process = client.start(root.resolve("mock"), user, line);
            try (var channel = eventually().pollInterval(Duration.ofMillis(20)).until(mock::accept, Objects::nonNull);
                    var in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
                    var out = Channels.newWriter(channel, StandardCharsets.UTF_8)) {
                var request = AdminJson.request(Objects.requireNonNull(in.readLine()));
                out.write(AdminJson.line(new AdminReply.Printed(AdminReply.Printed.Destination.ERR, request + "\n"))
                        + "\n");
                for (var reply : replies) {
                    out.write(AdminJson.line(reply) + "\n");
                }
            }
            return client.result(process);
        }
    }

    private ServerSocketChannel listen() throws IOException {
        Files.deleteIfExists(root.resolve("mock"));
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(root.resolve("mock")));
    }
}
