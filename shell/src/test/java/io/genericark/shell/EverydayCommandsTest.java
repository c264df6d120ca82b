package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.admin.AdminAccess;
import io.genericark.admin.AdminClient;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminServer;
import io.genericark.codec.FormatLevels;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.command.EverydayCommands;
import io.genericark.shell.command.NodeCommandClient;
import io.genericark.shell.command.common.LocalKits;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Time;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@org.junit.jupiter.api.Tag("ci")
class EverydayCommandsTest extends WithWebService {
    private static final List<String> REPORTS = List.of(
            "status",
            "status web -o json",
            "status --by node -o yaml",
            "why web",
            "why nothing",
            "history",
            "cluster quorum",
            "history events",
            "data -o json",
            "resource list -o csv",
            "resource list kit=ec2 稼働中 -o json",
            "resource list nothing",
            "resource show web",
            "resource tree",
            "node list",
            "node show node-b",
            "data",
            "logs",
            "logs web -o json",
            "history audit",
            "kit list",
            "kit list --nodes",
            "kit show ocf:heartbeat:IPaddr2",
            "plugin list",
            "secret",
            "config show -o json",
            "vip list",
            "drill",
            "simulate lose node-a",
            "cluster export",
            "cluster stop --plan",
            "-o json resource set web port=81 --plan",
            "resource restart web --plan",
            "switchover web --plan");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Console.Person person = Console.Person.NOBODY;
    private Page page = Page.PLAIN;
    private String locale = "C";

    @ParameterizedTest
    @CsvSource({"2147483647, NONE, ASCII, C", "60, ANSI, LINES, C", "80, NONE, LINES, ja_JP.UTF-8"})
    void theNodePrintsWhatTheCommandPrints(int width, Paint paint, Branches branches, String locale) {
        page = new Page(width, paint, branches);
        this.locale = locale;
        cluster.submit(new Command.Switchover(WEB, FakeCluster.B, "so that no other node must answer in time"));
        REPORTS.forEach(this::assertSameAsTheCommand);

        cluster.lose(FakeCluster.A);
        assertSameAsTheCommand("status");

        cluster.loseQuorum();
        REPORTS.forEach(this::assertSameAsTheCommand);
    }

    @Test
    void timesAreInTheZoneOfTheClient() throws IOException {
        try (var client = AdminClient.connect(socket())) {
            var events = new AdminRequest.Run(
                    List.of("history", "events"), 80, "NONE", "ASCII", "ENGLISH", "GMT+05:17", false);

            assertThat(((AdminReply.Printed) client.run(events)).text()).contains("05:33:4");
        }
    }

    @Test
    void everyNameIsACommand() {
        for (var name : EverydayCommands.NAMES) {
            var command = Ran.grammar();
            for (var word : name.split(" ", -1)) {
                assertThat(command.getSubcommands()).as(name).containsKey(word);
                command = Objects.requireNonNull(command.getSubcommands().get(word));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "history report",
                "history -o json report",
                "secret set db",
                "secret -o json set db",
                "drill -o json run web --plan",
                "data -o json restart web"
            })
    void aSubcommandIsNotRunBecauseItsParentIs(String line) throws IOException {
        assertThat(asThinClient(line)).isEmpty();
    }

    @Test
    void theHelpOfEveryCommandIsThatOfTheWholeGrammar() throws IOException {
        var lines = new ArrayList<>(List.of("help", "--help", "help all", "help shell", "help pcs", "help policies"));
        names(Ran.grammar()).forEach(name -> lines.addAll(List.of("help " + name, name + " --help")));
        lines.addAll(List.of("why ARK1105", "why --messages", "completion bash"));
        var whole = ArkCommandLine.create(console(), Map.of());
        for (var line : lines) {
            out.getBuffer().setLength(0);
            var code = whole.execute(line.split(" "));
            var expected = new Ran(code, out.toString(), err.toString());

            assertThat(asThinClient(line)).as(line).contains(expected);
            assertThat(ark(line)).as(line).isEqualTo(expected);
        }
    }

    private static Stream<String> names(CommandLine parent) {
        return parent.getSubcommands().entrySet().stream()
                .flatMap(each -> Stream.concat(
                        Stream.of(each.getKey()), names(each.getValue()).map(name -> each.getKey() + " " + name)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"help later", "later --help", "node later --help", "why ARK9999"})
    void theNodeSaysNothingAboutWhatANewerClientMayKnow(String line) throws IOException {
        assertThat(asThinClient(line)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resource stop web --yes --help", "resource stop web --yes --reason -h"})
    void aLineThatAClientMayRepeatChangesNothing(String line) throws IOException {
        var before = cluster.state().index();

        var _ = asThinClient(line);

        assertThat(cluster.state().index()).isEqualTo(before);
    }

    @Test
    void theJavaClientNeedsNoNodeForHelp() {
        assertLeftToTheClient("status --help");
        assertLeftToTheClient("why ARK1105");
    }

    @Test
    void aServiceIsDefinedChangedMovedAndDeletedInTheNode() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
        for (var line : List.of(
                "resource create db --kit web.sh port=1",
                "resource create ip --kit ocf:heartbeat:IPaddr2",
                "resource depend db ip",
                "resource set db port=2 failures=2",
                "resource unset db failures",
                "resource unextend db node-b --service",
                "resource extend db node-b:2",
                "resource clear db",
                "resource restart web --yes",
                "node drain node-a --yes",
                "node resume node-a",
                "resource undepend db ip",
                "resource delete db ip")) {
            assertThat(byNode(line).map(Ran::code)).as("%s: %s", line, err).contains(0);
        }
        assertThat(cluster.state().resources()).containsOnlyKeys(WEB, VIP);
        assertThat(owner()).isEqualTo("node-b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resource depend web db",
                "resource delete web --service --yes",
                "node maintenance node-b on --wait 1m"
            })
    void whatWaitsBetweenTwoChangesIsLeftToTheClient(String line) {
        assertThat(ark("resource create db --kit web.sh port=1").code()).isZero();
        assertLeftToTheClient(line);
    }

    @Test
    void anOperatorIsRefusedBeforeTheFirstOfSeveralChanges() throws IOException {
        var group = Files.readAttributes(dir, PosixFileAttributes.class).group().getName();
        var access = new AdminAccess(dir.resolve("other.sock"), Optional.empty(), Optional.of(group), Optional.empty());
        try (var _ = AdminServer.start(access, cluster)) {
            assertThat(byNode(dir.resolve("other.sock.op"), "resource delete web --service --yes"))
                    .map(Ran::code)
                    .contains(7);
        }
        assertThat(err.toString()).contains("only an administrator");
        assertThat(owner()).isEqualTo("node-a");
    }

    @Test
    void aReaderGetsNoPassword() throws IOException {
        assertThat(byNode("resource set web greeting=https://me:s3cr3t-Zr8@example.com/"))
                .map(Ran::code)
                .contains(0);
        assertThat(byNode("cluster export").orElseThrow().out()).contains("s3cr3t-Zr8");
        var group = Files.readAttributes(dir, PosixFileAttributes.class).group().getName();
        var access = new AdminAccess(dir.resolve("other.sock"), Optional.empty(), Optional.of(group));
        try (var _ = AdminServer.start(access, cluster)) {
            for (var line : List.of("cluster export", "cluster export -o json", "resource show web", "history")) {
                assertThat(byNode(dir.resolve("other.sock.ro"), line)
                                .orElseThrow()
                                .toString())
                        .contains("web")
                        .doesNotContain("s3cr3t-Zr8");
            }
        }
    }

    @Test
    void aZoneThatJavaDoesNotKnowIsLeftToTheClient() throws IOException {
        try (var client = AdminClient.connect(socket())) {
            var events = new AdminRequest.Run(
                    List.of("history", "events"), 80, "NONE", "ASCII", "ENGLISH", "Asia/New", false);

            assertThat(client.run(events)).isInstanceOf(AdminReply.Failed.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ark kit test ", "ark 'k'it lint ", "ark resource create x --kit 'sys'temd:"})
    void theNodeCompletesNothingFromFilesOrPrograms(String line) throws IOException {
        try (var client = AdminClient.connect(socket())) {
            assertThat(client.run(request(List.of("__complete", line)))).isInstanceOf(AdminReply.Failed.class);
        }
    }

    @Test
    void onlyKitCommandsOfferTheFilesOfTheUser() {
        assertThat(Ran.grammar().getSubcommands().values())
                .filteredOn(EverydayCommandsTest::offersFiles)
                .map(CommandLine::getCommandName)
                .containsExactly("kit");
    }

    private static boolean offersFiles(CommandLine command) {
        return command.getCommandSpec().args().stream()
                        .anyMatch(each -> each.completionCandidates() instanceof LocalKits.Names)
                || command.getSubcommands().values().stream().anyMatch(EverydayCommandsTest::offersFiles);
    }

    @Test
    void aSwitchoverRunsToItsEnd() {
        assertThat(byNode("switchover web --to node-b --yes")).map(Ran::code).contains(0);

        assertThat(out.toString()).contains("web", "node-b");
        assertThat(owner()).isEqualTo("node-b");
    }

    @Test
    void theSocketMayBeNamedBeforeOrAfterTheCommand() {
        var missing = dir.resolve("missing.sock");

        assertThat(byNode(missing, "--socket " + socket() + " node list")).isPresent();
        assertThat(byNode(missing, "node list --socket " + socket())).isPresent();
        assertThat(byNode("node list --socket=" + missing)).isEmpty();
        assertThat(byNode("node list --socket " + missing)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status --watch",
                "history events -f",
                "status --of-a-later-version",
                "resource stop web",
                "logs -f",
                "resource check web",
                "cluster finish-upgrade --yes"
            })
    void whatWaitsOrFailsOrIsNotListedIsLeftToTheClient(String line) {
        assertLeftToTheClient(line);
    }

    @Test
    void aQuestionIsLeftToTheClient() {
        person = question -> Optional.of("y");

        assertLeftToTheClient("switchover web --to node-b");
    }

    @Test
    void aLargeClusterIsLeftToTheClient() {
        cluster.owners = FakeCluster.Owners.NEVER;
        for (var i = 0; i < 499; i++) {
            cluster.submit(new Command.CreateResource(Resource.of(new Tag("r" + i), "web.sh", "", new TreeMap<>())));
        }

        assertLeftToTheClient("switchover web --to node-b --yes");
    }

    @Test
    void aFailureInTheNodeIsLeftToTheClient() {
        cluster.answerNext(new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.of("it is starting")));

        assertLeftToTheClient("status");
    }

    @Test
    void theNodeRunsNoOtherCommandAndReadsNoFileForAnyClient() throws IOException {
        var file = Files.writeString(dir.resolve("words"), "web");

        for (var words : List.of(List.of("version"), List.of("why", "@" + file), List.of("why", "w".repeat(1_000)))) {
            try (var client = AdminClient.connect(socket())) {
                assertThat(client.run(request(words))).isInstanceOf(AdminReply.Failed.class);
            }
        }
    }

    @Test
    void aReaderChangesNothing() throws IOException {
        var group = Files.readAttributes(dir, PosixFileAttributes.class).group().getName();
        var access = new AdminAccess(dir.resolve("other.sock"), Optional.empty(), Optional.of(group));
        try (var _ = AdminServer.start(access, cluster)) {
            var readOnly = dir.resolve("other.sock.ro");

            assertThat(byNode(readOnly, "status")).map(Ran::code).contains(0);
            assertThat(byNode(readOnly, "switchover web --to node-b --yes"))
                    .map(Ran::code)
                    .contains(7);
        }
        assertThat(err.toString()).contains("read-only access");
        assertThat(owner()).isEqualTo("node-a");
    }

    @Test
    void theWaitEndsWhenTheClientDisconnects() throws Exception {
        var waiting = new FutureTask<>(() -> byNode("switchover web --to node-b --yes --timeout 1h"));
        var client = startAndAwaitProgress(waiting);

        client.interrupt();

        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("command")));
    }

    @Test
    void aCommandIsNotRepeatedWhenItsNodeEnds() throws Exception {
        var waiting = new FutureTask<>(() -> byNode("switchover web --to node-b --yes --timeout 1h"));
        startAndAwaitProgress(waiting);

        cluster.close();

        assertThat(waiting.get()).map(Ran::code).contains(8);
        assertThat(err.toString()).contains("the result is unknown", "Check before you repeat the command");
    }

    private Thread startAndAwaitProgress(Runnable client) {
        cluster.owners = FakeCluster.Owners.NEVER;
        var thread = Thread.ofPlatform().start(client);
        await().until(() -> !err.toString().isEmpty());
        return thread;
    }

    private static AdminRequest.Run request(List<String> words) {
        return new AdminRequest.Run(words, 80, "NONE", "ASCII", "ENGLISH", "UTC", false);
    }

    /** Sends any line, whatever the Java client would decide. Empty if the node hands it back. */
    private Optional<Ran> asThinClient(String line) throws IOException {
        var printed = new StringBuilder();
        try (var client = AdminClient.connect(socket())) {
            var reply = client.run(new AdminRequest.Run(
                    List.of(line.split(" ")), Page.UNLIMITED, "NONE", "ASCII", "ENGLISH", "UTC", false));
            for (; reply instanceof AdminReply.Printed each; reply = client.nextOfRun()) {
                printed.append(each.text());
            }
            return reply instanceof AdminReply.Exited(int code)
                    ? Optional.of(new Ran(code, printed.toString(), ""))
                    : Optional.empty();
        }
    }

    private void assertSameAsTheCommand(String line) {
        var console = console();
        var code = ArkCommandLine.execute(console, environment(socket()), List.of(line.split(" ")));
        console.out().flush();
        console.err().flush();
        var byCommand = withoutAges(new Ran(code, out.toString(), err.toString()));

        assertThat(byNode(line).map(EverydayCommandsTest::withoutAges)).as(line).contains(byCommand);
    }

    /** The clock runs on between the two. */
    private static Ran withoutAges(Ran ran) {
        return new Ran(ran.code(), ran.out().replaceAll("(\\d+(ms|[dhms]) *)+|\\d{9,}", "AGE "), ran.err());
    }

    private void assertLeftToTheClient(String line) {
        var before = cluster.state().index();

        assertThat(byNode(line)).isEmpty();
        assertThat(out.toString() + err).isEmpty();
        assertThat(cluster.state().index()).isEqualTo(before);
    }

    private Optional<Ran> byNode(String line) {
        return byNode(socket(), line);
    }

    private Optional<Ran> byNode(Path socket, String line) {
        return NodeCommandClient.run(console(), environment(socket), List.of(line.split(" "))).stream()
                .mapToObj(code -> new Ran(code, out.toString(), err.toString()))
                .findFirst();
    }

    private Map<String, String> environment(Path socket) {
        return Map.of("ARK_SOCKET", socket.toString(), "LANG", locale);
    }

    private Console console() {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return new Console(new PrintWriter(out), new PrintWriter(err), () -> page, person, Time.SYSTEM);
    }
}
