package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.shell.session.Exit;
import io.genericark.text.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

@org.junit.jupiter.api.Tag("long")
class SupportBundleTest {
    /** One secret for each place where a user may put one. */
    private static final List<String> SECRETS = List.of(
            "plain-parameter-1Qa",
            "client-secret-8Zz",
            "node-parameter-2Wb",
            "url-parameter-3Ec",
            "fencing-parameter-4Rd",
            "option-in-parameter-5Te",
            "reason-of-a-move-6Yf",
            "secret-file-7Ug",
            LogSamples.SECRET_IN_LOG,
            "jvm-argument-9Ih",
            "cluster-key-0Oj-cluster-key-0Oj-cluster-key",
            "T00/B00/webhook-1Pk",
            "mail-password-2Al",
            "AKIAIOSFODNN7EXAMPLE");

    @TempDir
    private Path dir;

    private static Map<String, String> parts(Path file) throws IOException {
        var parts = new TreeMap<String, String>();
        try (var zip = new ZipFile(file.toFile())) {
            for (var entry : zip.stream().toList()) {
                parts.put(
                        entry.getName(),
                        new String(
                                Objects.requireNonNull(zip.getInputStream(entry))
                                        .readAllBytes(),
                                StandardCharsets.UTF_8));
            }
        }
        return parts;
    }

    private Path configuration() throws IOException {
        var key = dir.resolve("cluster.key");
        Files.writeString(key, "cluster-key-0Oj-cluster-key-0Oj-cluster-key\n");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        Files.createDirectories(dir.resolve("secrets"));
        Files.writeString(dir.resolve("secrets").resolve("db"), "secret-file-7Ug\n");
        Files.writeString(
                dir.resolve("alerts.conf"),
                "slack = \"https://hooks.example/services/T00/B00/webhook-1Pk\"\nsmtp { password = mail-password-2Al }\n");
        Files.createDirectories(dir.resolve("state"));
        Files.writeString(
                dir.resolve("state").resolve("guard.log"),
                "release of web: secret-file-7Ug; https://hooks.example/services/T00/B00/webhook-1Pk\n"
                        + "mail: mail-password-2Al, key cluster-key-0Oj-cluster-key-0Oj-cluster-key AKIAIOSFODNN7EXAMPLE\n");
        var file = dir.resolve("ark.conf");
        Files.writeString(file, """
                ark.cluster { name = demo, key-file = cluster.key }
                ark.node { name = node-a, state-dir = state, run-dir = run }
                ark.kits.secrets-dir = secrets
                ark.alerts-file = alerts.conf
                ark.kit-host.jvm-args = ["-Dproxy.password=jvm-argument-9Ih"]
                ark.nodes = [
                  { name = node-a, role = voter, address = "127.0.0.1:7400", paths = ["127.0.0.1:7401"] }
                  { name = node-b, role = voter, address = "127.0.0.2:7400", paths = ["127.0.0.2:7401"] }
                  { name = node-c, role = voter, address = "127.0.0.3:7400", paths = ["127.0.0.3:7401"] }
                ]
                """);
        return file;
    }

    private static void plant(FakeCluster cluster) {
        var web = new Tag("web");
        cluster.submit(new Command.CreateResource(Resource.of(
                web,
                "web",
                "id",
                new TreeMap<>(Map.of(
                        "password", "plain-parameter-1Qa",
                        "db-password", "secret:db",
                        "client_secret", "client-secret-8Zz",
                        "url", "postgres://app:url-parameter-3Ec@db/app",
                        "options", "--verbose --token option-in-parameter-5Te")))));
        cluster.submit(new Command.Extend(web, FakeCluster.A, 1));
        cluster.submit(new Command.Extend(web, FakeCluster.B, 2));
        cluster.submit(new Command.SetNodeParameters(
                web, FakeCluster.A, new TreeMap<>(Map.of("api_key", "node-parameter-2Wb"))));
        cluster.submit(new Command.SetFencing(new FencingSettings(
                "ipmi",
                FencingMode.AFTER,
                FencingSettings.TIMEOUT_MILLIS,
                new TreeMap<>(Map.of("passwd", "fencing-parameter-4Rd")),
                new TreeMap<>())));
        cluster.submit(new Command.Restore(web, FakeCluster.A));
        cluster.work();
        cluster.submit(new Command.Switchover(web, FakeCluster.B, "the password is reason-of-a-move-6Yf"));
    }

    @Test
    void noSecretIsInTheBundleWhereverAUserHasPutIt() throws IOException {
        var file = dir.resolve("bundle.zip");
        try (var cluster = new FakeCluster(dir.resolve("admin.sock"))) {
            plant(cluster);
            var ran = Ran.ark(
                    dir.resolve("admin.sock"),
                    "support-bundle",
                    "--file",
                    file.toString(),
                    "--config",
                    configuration().toString());
            assertThat(ran.code()).as(ran.err()).isZero();
            assertThat(ran.out()).startsWith("wrote " + file + ": ").contains(" KB, ");
            assertThat(ran.err())
                    .contains("note: missing: logs/node-c.txt: node-c does not answer")
                    .contains("Look through the file before you send it");
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        var parts = parts(file);
        assertThat(parts)
                .containsKeys(
                        "contents.txt", "status.json", "definition.txt", "logs/node-a.txt", "machine.txt", "ark.conf");
        parts.forEach((name, text) -> assertThat(text).as(name).doesNotContain(SECRETS));
        assertThat(parts.get("definition.txt")).contains("secret:db", "url=postgres://***@db/app");
        assertThat(parts.get("files/guard.log")).contains("release of web: ***");
        assertThat(parts.get("contents.txt")).contains("logs/node-c.txt: MISSING: node-c does not answer");
    }

    /** Each piece of a secret between its awkward characters is this mark, so that a part of one is found too. */
    private static final String MARK = "Zq";

    private static String awkward(Random random) {
        var characters = "'\"\\ \t$&;,=:{}()#*é\u202e";
        return random.ints(1 + random.nextInt(4), 0, characters.length())
                .mapToObj(at -> MARK + random.nextInt(10) + characters.charAt(at))
                .collect(Collectors.joining("", "", MARK));
    }

    private static String json(String text) {
        return JsonMapper.shared().writeValueAsString(text);
    }

    /** The parameters of one resource, with a secret in each way of writing one. */
    private static SortedMap<String, String> parameters(Random random) {
        return new TreeMap<>(Map.of(
                "password", awkward(random) + "\n" + awkward(random),
                "settings",
                        "work_mem = 4MB\napp.jwt_secret = '" + awkward(random).replace("'", "''") + "'",
                "config", "{\"token\": " + json(awkward(random)) + ", \"port\": 80}",
                "options", "--token '" + awkward(random).replace("'", "'\\''") + "' --verbose",
                "environment", "A=1\nDB_PASSWORD=" + awkward(random)));
    }

    @Test
    void noPartOfAnAwkwardSecretSurvivesItsQuoting() throws IOException {
        var random = new Random(112);
        var file = dir.resolve("bundle.zip");
        var config = configuration();
        var socket = dir.resolve("admin.sock");
        var log = new StringBuilder();
        try (var cluster = new FakeCluster(socket)) {
            cluster.recordHistory();
            for (var i = 0; i < 25; i++) {
                var tag = new Tag("app" + i);
                var stored = awkward(random);
                var password = awkward(random);
                Files.writeString(dir.resolve("secrets").resolve(tag.value()), stored);
                cluster.submit(new Command.CreateResource(Resource.of(tag, "web", "id", parameters(random))));
                cluster.submit(new Command.SetNodeParameters(tag, FakeCluster.A, parameters(random)));
                cluster.submit(new Command.SetParameters(tag, new TreeMap<>(Map.of("api_key", password))));
                cluster.submit(new Command.Restore(tag, FakeCluster.A));
                cluster.work();
                cluster.submit(new Command.Switchover(tag, FakeCluster.B, "tried " + Printable.of(password)));
                log.append("tried " + stored + " and " + password + "\n")
                        .append("{\"message\":" + json("tried " + json(stored)) + "}\n")
                        .append("{\"message\":" + json("token=" + json(awkward(random))) + "}\n");
            }
            cluster.submit(new Command.SetFencing(new FencingSettings(
                    "ipmi", FencingMode.AFTER, FencingSettings.TIMEOUT_MILLIS, parameters(random), new TreeMap<>())));
            Files.writeString(dir.resolve("state").resolve("guard.log"), log);

            var ran = Ran.ark(socket, "support-bundle", "--file", file.toString(), "--config", config.toString());
            assertThat(ran.code()).as(ran.err()).isZero();
        }
        var parts = parts(file);
        parts.keySet().removeAll(List.of("environment.txt", "machine.txt", "journal.txt")); // not of this test
        parts.forEach((name, text) -> assertThat(text.lines().filter(line -> line.contains(MARK)))
                .as(name)
                .isEmpty());
        assertThat(parts.get("definition.txt"))
                .contains("$'settings=work_mem = 4MB\\napp.jwt_secret = \\'***\\''", "--verbose");
        assertThat(parts.get("events.txt")).contains("tried ***");
        assertThat(JsonMapper.shared().readTree(parts.get("history.json")).toString())
                .contains("app24");
    }

    @Test
    void withoutANodeItHasWhatIsOnTheMachineAndOverwritesNothing() throws IOException {
        var file = dir.resolve("bundle.zip");
        String[] command = {
            "support-bundle",
            "--file",
            file.toString(),
            "--config",
            configuration().toString()
        };
        var ran = Ran.ark(dir.resolve("none.sock"), command);
        assertThat(ran.code()).isZero();
        assertThat(ran.err())
                .contains(
                        "note: missing: definition.txt, status.txt, status.json, ",
                        ", doctor.txt: no ark node answers on ");
        assertThat(parts(file)).containsKeys("ark.conf", "files/guard.log", "machine.txt", "contents.txt");
        var again = Ran.ark(dir.resolve("none.sock"), command);
        assertThat(again.code()).isEqualTo(Exit.USAGE.code());
        assertThat(again.err()).contains("already exists and is not overwritten");
    }
}
