package io.genericark.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.groups.Tuple.tuple;

import io.genericark.config.ArkConfig.LogLevel;
import io.genericark.config.ArkConfig.Member;
import io.genericark.config.ArkConfig.QuorumLossAction;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.state.NodeRole;
import io.genericark.store.objects.StoreAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigFileTest {
    private static final String GOOD = """
        ark {
          cluster { name = demo, key-file = cluster.key }
          node { name = node-a, state-dir = state }
          nodes = [
            { name = node-a, address = "10.0.0.1:7400", paths = ["10.0.0.1:7401", "10.1.0.1:7401"] }
            { name = node-b, address = "10.0.0.2:7400", paths = ["10.0.0.2:7401", "10.1.0.2:7401"] }
            { name = node-c, address = "10.0.0.3:7400", paths = ["10.0.0.3:7401", "10.1.0.3:7401"], role = witness }
          ]
        }
        """;

    @TempDir
    Path directory;

    private final Properties systemProperties =
            (Properties) System.getProperties().clone();
    private Path file = Path.of("");

    /** The kit-hosts of later tests find their class-data archive through {@code ark.dist}. */
    @AfterEach
    void restoreSystemProperties() {
        System.setProperties(systemProperties);
    }

    @BeforeEach
    void writeKey() throws IOException {
        file = directory.resolve("ark.conf");
        Files.writeString(directory.resolve("cluster.key"), "0123456789abcdef0123456789abcdef\n");
        chmod("rw-------");
    }

    @Test
    void anElectionMaxThatIsSetAloneMayBeBelowTheMinOfTheProfile() throws Exception {
        var timing = load(GOOD + "ark.timing.election.max = 500 ms").config().timing();

        assertThat(timing.electionMinMillis()).isEqualTo(300);
        assertThat(timing.electionMaxMillis()).isEqualTo(500);
    }

    @Test
    void aValueInQuotesThatHoconTakesForTextIsRefused() {
        assertThatThrownBy(() -> load(GOOD + "ark.node.state-dir = '/var/lib/ark'"))
                .isInstanceOf(ConfigRefusedException.class)
                .hasMessageContainingAll(file + ":10", "single or typographic quotes", "straight double quotes");
    }

    @Test
    void theTextHasEveryKeyAndReadsBackAsTheSameConfiguration() throws Exception {
        ArkConfig config = ConfigFile.load(Files.writeString(file, GOOD + "ark.timing.lease = 4s"))
                .config();

        assertThat(config.text().lines())
                .contains(
                        "ark.cluster.name = demo",
                        "ark.node.state-dir = "
                                + Hocon.text(directory.resolve("state").toString()),
                        "ark.timing.heartbeat = null  # 250 ms",
                        "ark.timing.lease = \"4s\"",
                        "  { address = \"10.0.0.1:7400\", name = node-a, paths = [\"10.0.0.1:7401\", \"10.1.0.1:7401\"] }");
        assertThat(ConfigFile.load(Files.writeString(file, config.text())).config())
                .isEqualTo(config);
    }

    @Test
    void jarsAreInstalledWithTheStateOfTheNodeAndNotIntoTheProgram() throws Exception {
        Path program = directory.resolve("opt/ark/plugins");
        assertThat(plugins(GOOD)).containsExactly(directory.resolve("state/plugins"), program);
        assertThat(plugins(GOOD + "ark.plugins-dir = opt/ark/plugins"))
                .containsExactly(directory.resolve("state/plugins"), program);
    }

    @Test
    void aDirectoryThatTheUserChoseForJarsIsTheOnlyOne() throws Exception {
        assertThat(plugins(GOOD + "ark.plugins-dir = jars")).containsExactly(directory.resolve("jars"));
        assertThat(load(GOOD).config().pluginsDir()).as("without the launcher").isEqualTo(directory.resolve("plugins"));
    }

    /** The plugin directories of a node that the launcher starts from {@code opt/ark}: that of installed jars, and that of the program. */
    private List<Path> plugins(String text) throws Exception {
        System.setProperty("ark.dist", directory.resolve("opt/ark").toString());
        try {
            ArkConfig config = load(text).config();
            return Stream.concat(Stream.of(config.pluginsDir()), config.programPlugins().stream())
                    .toList();
        } finally {
            System.clearProperty("ark.dist");
        }
    }

    @Test
    void aSmallFileOverTheDefaultsIsAWholeConfiguration() throws Exception {
        ArkConfig config = load(GOOD).config();
        assertThat(config.cluster().keyFile()).isEqualTo(directory.resolve("cluster.key"));
        assertThat(config.node().stateDir()).isEqualTo(directory.resolve("state"));
        assertThat(config.node().adminSocket()).isEqualTo(Path.of("/run/ark/admin.sock"));
        assertThat(config.node().adminGroup()).isEmpty();
        assertThat(config.node().readGroup()).isEmpty();
        assertThat(config.guard().logFile()).isEqualTo(directory.resolve("state/guard.log"));
        assertThat(config.guard().clockJumpMillis()).isEqualTo(250);
        assertThat(config.kitHost().maxHeapMebibytes()).isEqualTo(384);
        assertThat(config.timing().protocol()).isEqualTo(Timing.DEFAULT);
        assertThat(config.preflightInterval()).isEqualTo(Duration.ofHours(1));
        assertThat(config.rehearsalTime()).contains(LocalTime.of(3, 0));
        assertThat(config.quorumLossAction()).isEqualTo(QuorumLossAction.KILL);
        assertThat(config.log())
                .isEqualTo(new ArkConfig.Log(
                        LogLevel.INFO, Optional.empty(), ArkConfig.LogFormat.TEXT, 50 * 1024 * 1024, 5));
        assertThat(config.self().address()).isEqualTo(new HostPort("10.0.0.1", 7400));
        assertThat(config.peers())
                .extracting(Member::name, Member::role)
                .containsExactly(
                        tuple(new NodeId("node-b"), NodeRole.VOTER), tuple(new NodeId("node-c"), NodeRole.WITNESS));
        assertThat(config.self().paths())
                .containsExactly(new InetSocketAddress("10.0.0.1", 7401), new InetSocketAddress("10.1.0.1", 7401));
    }

    @Test
    void aGoodFileHasNoWarnings() throws Exception {
        assertThat(load(GOOD).warnings()).isEmpty();
    }

    @Test
    void profilesGiveTheTimesAndSingleSettingsOverrideThem() throws Exception {
        ArkConfig wan = load(GOOD + "ark.timing { profile = wan, lease = 8 s, election.max = 3 s }")
                .config();
        assertThat(wan.timing()).isEqualTo(new TimingConfig(new Timing(1_000, 8_000, 2_000, 10_000), 1_000, 3_000));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ark.timing.leese = 2 s | unknown key ark.timing.leese | did you mean ark.timing.lease?",
                "ark.tming.lease = 2 s | unknown key ark.tming | did you mean ark.timing?",
                "ark.node.scripts-dir = x | unknown key ark.node.scripts-dir | did you mean ark.scripts-dir?",
                "arc.node.name = x | unknown key arc | did you mean ark?",
                "ark.node.colour = x | unknown key ark.node.colour | choose one of: admin-group",
                "ark.timing.lease = soon | ark.timing.lease cannot be read | fix its value",
                "ark.timing.profile = quick | ark.timing.profile is 'quick' | choose one of them",
                "ark.timing.lease = 700 ms | impossible time budget at ark.timing.lease: 3 * heartbeat = 750 ms >"
                        + " lease = 700 ms | raise ark.timing.lease",
                "ark.timing.fence = 50 ms | 100 ms > fence = 50 ms | raise ark.timing.fence",
                "ark.timing.drift = 0 | 500 ppm > drift = 0 ppm | raise ark.timing.drift",
                "ark.timing.election.min = 1000 ms | election.min + 1 ms = 1001 ms > election.max = 900 ms | raise"
                        + " ark.timing.election.max",
                "ark.rehearsal.at = \"25:00\" | ark.rehearsal.at is '25:00' | write hours and minutes",
                "ark.preflight.interval = 10 ms | ark.preflight.interval is 10 ms | choose 1 s to 7 days, or 0",
                "ark.preflight.interval = 30 days | ark.preflight.interval is 2592000000 ms | choose 1 s to 7 days, or"
                        + " 0",
                "ark.node.name = node-x | 'node-x', which is not in ark.nodes | choose one of [node-a, node-b, node-c]",
                "ark.node.name = null | ark.node.name is not set | set it",
                "ark.cluster.key-file = missing.key | missing.key does not exist | ark cluster key",
                "ark.store = shared | ark.nodes lists 2 voters and 1 witnesses | list two nodes with the role voter",
                "ark.nodes = [] | ark.nodes is empty | list all nodes",
                "ark.nodes = 5 | ark.nodes cannot be read | fix its value",
            })
    void whatIsWrongIsToldWithItsLineAndWhatToDo(String added, String what, String next) throws IOException {
        ConfigProblem problem = refused(GOOD + added).getFirst();
        assertThat(problem.diagnostic().what()).contains(what);
        assertThat(problem.diagnostic().next()).contains(next);
        assertThat(problem.where()).startsWith(file + ":");
        assertThat(problem.diagnostic().why()).isNotBlank();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\'',
            value = {
                "{ name = node-b | { name = node-a | node node-a is listed twice",
                "\"10.0.0.2:7400\" | \"10.0.0.1:7400\" | tcp 10.0.0.1:7400 is used by node-a and by node-b",
                "\"10.1.0.2:7401\" | \"10.0.0.2:7401\" | udp 10.0.0.2:7401 is used by node-b and by node-b",
                "\"10.0.0.2:7401\", \"10.1.0.2:7401\" | \"10.0.0.2:7401\" | node node-b has 1 communication paths,"
                        + " node-a has 2",
                "\"10.0.0.2:7401\", \"10.1.0.2:7401\" | '' | node node-b has no communication path",
                "\"10.0.0.2:7401\" | \"node-b.example:7401\" | must not depend on DNS",
                "\"10.0.0.2:7401\" | \"0.0.0.0:7401\" | peers cannot send to '0.0.0.0'",
                "\"10.0.0.2:7400\" | \"10.0.0.2\" | is not host:port",
                "\"10.0.0.2:7400\" | \"10.0.0.2:99999\" | must be 1 to 65535",
                "name = node-b | name = \"node b\" | node name 'node b'",
                "role = witness | rule = witness | unknown key ark.nodes.rule",
                "role = witness | role = judge | role is 'judge'",
            })
    void whatIsWrongWithANodeIsToldWithItsLine(String part, String instead, String what) throws IOException {
        assertThat(GOOD).contains(part);
        assertThat(refused(GOOD.replace(part, instead == null ? "" : instead))).anySatisfy(problem -> {
            assertThat(problem.diagnostic().what()).contains(what);
            assertThat(problem.where()).matches(".*/ark\\.conf:[5-8]");
        });
    }

    @Test
    void allProblemsAreToldTogether() throws IOException {
        List<ConfigProblem> problems = refused(GOOD.replace("role = witness", "role = judge") + """
            ark.timing.lease = 700 ms
            ark.nodez = []
            ark.log.level = loud
            """);
        assertThat(problems)
                .hasSize(4)
                .allSatisfy(problem -> assertThat(problem.isError()).isTrue());
    }

    @Test
    void theMessageIsForTheOperator() throws IOException {
        Files.writeString(file, GOOD + "ark.timing.fence = 50 ms\n");
        assertThat(catchThrowableOfType(ConfigRefusedException.class, () -> ConfigFile.load(file)))
                .hasMessage("Invalid configuration " + file + ": 1 error\n" + file
                        + ":10: error: impossible time budget at ark.timing.fence: 100 ms > fence = 50 ms\n"
                        + "    why:  in this time the guard must wake up, kill processes and run release steps\n"
                        + "    next: raise ark.timing.fence");
    }

    @Test
    void aStoreIsTheThirdVoteOfTwoNodes() throws Exception {
        String two = GOOD.replaceFirst("(?m)^.*node-c.*$", "");
        assertThat(load(two).warnings())
                .hasSize(1)
                .first()
                .satisfies(warning -> assertThat(warning.diagnostic().next()).contains("set ark.store"));
        ConfigFile.Loaded loaded = load(two + "ark { store = shared, timing.profile = store }");
        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.config().store()).contains(new StoreAddress.InDirectory(directory.resolve("shared")));
        assertThat(load(two + "ark.store = \"s3://my-bucket/ark\"").warnings())
                .hasSize(1)
                .first()
                .satisfies(warning -> assertThat(warning.diagnostic().next()).contains("ark.timing.profile = store"));
        assertThat(refused(two + "ark { store = \"s3://my-bucket\", timing.profile = store }"))
                .first()
                .satisfies(problem ->
                        assertThat(problem.diagnostic().sentence()).contains("ark.store", "it names no object"));
    }

    @Test
    void anEvenNumberOfVotersIsAWarning() throws Exception {
        String four = GOOD.replace(
                "  ]\n", "    { name = d, address = \"10.0.0.4:1\", paths = [\"10.0.0.4:1\", \"10.1.0.4:1\"] }\n  ]\n");
        assertThat(load(four).warnings())
                .singleElement()
                .satisfies(warning -> assertThat(warning.text())
                        .contains("4 voters, an even number", "survives the loss of 1", "add a witness"));
    }

    @ParameterizedTest
    @CsvSource({"rw-r--r--, OTHERS_READ", "rw--w----, GROUP_WRITE"})
    void aKeyThatOthersCanReadOrWriteIsRefused(String mode, String right) throws IOException {
        chmod(mode);
        assertThat(refused(GOOD))
                .singleElement()
                .satisfies(problem -> assertThat(problem.text()).contains(right, "chmod 600"));
    }

    @Test
    void healthChecksNameHostsAndUnits() throws Exception {
        var health = load(GOOD + """
                ark.health.ping = ["10.0.0.1", " gw-1.example  2001:db8::1 fe80::1%eth0.7"]
                ark.health.units = [chronyd, chronyd.service, "getty@tty1", "srv-a\\\\x2db.mount", "php8.2-fpm"]
                """).config().health();

        assertThat(health.ping()).extracting(List::size).containsExactly(1, 3);
        assertThat(health.ping().getLast())
                .extracting(host -> host.address().isPresent(), PingHost::zone)
                .containsExactly(tuple(false, ""), tuple(true, ""), tuple(true, "eth0.7"));
        assertThat(health.units())
                .containsExactly("chronyd.service", "getty@tty1.service", "srv-a\\x2db.mount", "php8.2-fpm.service");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ping  | ''                | neither an IP address nor a host name
            ping  | 10.0.0.1,10.0.0.2 | neither an IP address nor a host name
            ping  | 10.0.0.1:80       | neither an IP address nor a host name
            ping  | 10.0.0.0/24       | neither an IP address nor a host name
            ping  | 10.0.0.256        | neither an IP address nor a host name
            ping  | 10.0.1            | neither an IP address nor a host name
            ping  | 10.0.0.010        | neither an IP address nor a host name
            ping  | -c1               | neither an IP address nor a host name
            ping  | 0.0.0.0           | not the address of one host
            ping  | ff02::1           | not the address of one host
            ping  | fe80::1           | needs an interface
            ping  | 2001:db8::1%eth0  | needs an interface
            units | ''                | not the name of one unit
            units | chronyd rsyslog   | not the name of one unit
            units | getty@.service    | not the name of one unit
            units | php*              | not the name of one unit
            """)
    void aHostOrUnitThatCannotBeCheckedIsRefused(String key, String entry, String why) throws IOException {
        assertThat(refused(GOOD + "ark.health.%s = [\"%s\"]".formatted(key, entry)))
                .singleElement()
                .satisfies(problem ->
                        assertThat(problem.text()).contains("ark.health." + key + " contains '" + entry + "'", why));
    }

    @Test
    void aKeyThatItsGroupCanReadIsFine() throws Exception {
        chmod("rw-r-----");
        assertThat(load(GOOD).warnings()).isEmpty();
    }

    @Test
    void aShortKeyIsRefusedAndNotPrinted() throws IOException {
        Files.writeString(directory.resolve("cluster.key"), "tooshort");
        assertThat(refused(GOOD))
                .singleElement()
                .satisfies(problem -> assertThat(problem.text())
                        .contains("at least 32 are needed")
                        .doesNotContain("tooshort"));
    }

    @Test
    void aMissingFileABrokenFileAndADanglingSubstitutionAreNamed() throws IOException {
        assertThat(catchThrowableOfType(
                        ConfigRefusedException.class, () -> ConfigFile.load(directory.resolve("none.conf"))))
                .hasMessageContaining("none.conf: error: the file cannot be read");
        assertThat(refused("ark {\n  node {\n").getFirst().diagnostic().what())
                .isEqualTo("the file is not valid HOCON");
        assertThat(refused(GOOD + "ark.node.run-dir = ${nowhere}/x")
                        .getFirst()
                        .diagnostic()
                        .what())
                .isEqualTo("a substitution cannot be resolved");
    }

    @Test
    void aFileInAnotherEncodingIsReadOrRefusedButNeverGarbled() throws Exception {
        String named = GOOD + "ark.cluster.name = 受注\n";
        Files.writeString(file, "\uFEFF" + named.replace("\n", "\r\n"));
        assertThat(ConfigFile.load(file).config().cluster().name()).isEqualTo("受注");

        Files.writeString(file, named, Charset.forName("windows-31j"));
        assertThat(catchThrowableOfType(ConfigRefusedException.class, () -> ConfigFile.load(file)))
                .hasMessageContainingAll(file + ":10: error: this is not UTF-8", "save it as UTF-8");
    }

    @Test
    void aTrustedCertificateMustBeOne() throws Exception {
        assertThat(load(GOOD).config().kits().trustedCertificates()).isEmpty();
        String trusting = GOOD + "ark.kits.trusted-certificates = [vendor.pem]\n";
        assertThat(refused(trusting).getFirst().diagnostic().what())
                .isEqualTo(directory.resolve("vendor.pem") + " does not exist, or cannot be read");

        for (String content : List.of("", "a password")) {
            Files.writeString(directory.resolve("vendor.pem"), content);
            assertThat(refused(trusting).getFirst().diagnostic().what()).contains("vendor.pem", "certificate");
        }
    }

    private ConfigFile.Loaded load(String text) throws Exception {
        Files.writeString(file, text);
        return ConfigFile.load(file);
    }

    private List<ConfigProblem> refused(String text) throws IOException {
        Files.writeString(file, text);
        return catchThrowableOfType(ConfigRefusedException.class, () -> ConfigFile.load(file))
                .problems();
    }

    private void chmod(String mode) throws IOException {
        Files.setPosixFilePermissions(directory.resolve("cluster.key"), PosixFilePermissions.fromString(mode));
    }

    @Test
    void aUserWhoMayNotReadTheKeyIsNotToldToMakeANewOne() {
        var key = directory.resolve("cluster.key");

        assertThat(KeyFileCheck.advice(key, new AccessDeniedException(key.toString()))
                        .text())
                .isEqualTo("run the command as root, or as the owner of the file");
    }
}
