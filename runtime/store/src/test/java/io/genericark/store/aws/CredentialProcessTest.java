package io.genericark.store.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class CredentialProcessTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final String PRINT =
            "echo '{\"Version\": 1, \"AccessKeyId\": \"K\", \"SecretAccessKey\": \"s\", \"SessionToken\": null}'";

    private final FakeMetadata metadata = new FakeMetadata();
    private final CredentialProcess process = new CredentialProcess(() -> metadata.now, LONG);

    @TempDir
    private Path home;

    @Test
    void aProfileNamesTheProgramAndItsQuotedArguments() throws Exception {
        String command = script("""
                printf '{"Version": 1, "AccessKeyId": "%s", "SecretAccessKey": "%s", "SessionToken": "t",
                  "Expiration": "2026-12-24T22:00:00+09:00"}' "$1" "$2"
                """);
        Path config = Files.createDirectories(home.resolve(".aws")).resolve("config");
        Files.writeString(config, "[default]\ncredential_process = " + command + " $HOME --name=\"a b\"\n");
        assertThat(new CredentialSearch(metadata.environment(home), Optional.empty()).find(LONG))
                .isEqualTo(new Credentials(
                        "$HOME",
                        "--name=a b",
                        Optional.of("t"),
                        Optional.of(Instant.parse("2026-12-24T13:00:00Z")),
                        "credential_process of the profile default in " + config));
    }

    @Test
    void aBackslashIsPartOfAPathAndAnOpenQuoteIsRefused() throws Exception {
        assertThat(CredentialProcess.words("\"C:\\My Tools\\keys.cmd\"  \"it's\" '' x", "here"))
                .containsExactly("C:\\My Tools\\keys.cmd", "it's", "", "x");
        assertThatThrownBy(() -> CredentialProcess.words("keys \"a b", "here")).hasMessageContaining("not closed");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "echo hidden; echo hidden >&2; exit 3 | ended with exit code 3",
                "echo hidden | did not print the JSON",
                "true | did not print the JSON",
                "echo '{\"Version\": 2, \"AccessKeyId\": \"K\", \"SecretAccessKey\": \"hidden\"}' | did not print the JSON",
                "echo '{\"Version\": 1, \"AccessKeyId\": \"K\", \"SecretAccessKey\": \"s\", \"Expiration\": \"hidden\"}' | did not print",
                "yes hidden | printed more than",
            })
    void aFailureQuotesNeitherArgumentsNorOutput(String code, String why) throws IOException {
        String command = script(code) + " --password hidden";
        assertThatThrownBy(() -> process.credentials(command, "here", LONG))
                .isInstanceOf(AwsAccessException.class)
                .hasMessageContaining(why)
                .hasMessageNotContaining("hidden")
                .hasNoCause();
    }

    @Test
    void requestsShareOneRunAndDoNotWaitForIt() throws Exception {
        Path runs = home.resolve("runs");
        Path go = home.resolve("go");
        String command = script(
                "echo >>'%s'; while [ ! -e '%s' ] && [ -e \"$0\" ]; do sleep 0.1; done; %s".formatted(runs, go, PRINT));
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> process.credentials(command, "here", Duration.ZERO))
                    .hasMessageContaining("has not ended yet");
        }
        Files.createFile(go);
        Credentials found = process.credentials(command, "here", LONG);
        assertThat(found.sessionToken()).isEmpty();
        assertThat(process.credentials(command, "here", LONG)).isEqualTo(found);
        assertThat(Files.readAllLines(runs)).hasSize(1);

        metadata.now = metadata.now.plusSeconds(10);
        assertThat(process.credentials(command, "here", LONG)).isEqualTo(found);
        assertThat(Files.readAllLines(runs)).hasSize(2);
    }

    @Test
    void keysWithoutAnExpirationAreNotRenewed() throws Exception {
        Files.writeString(
                Files.createDirectories(home.resolve(".aws")).resolve("config"),
                "[profile own]\ncredential_process = " + script(PRINT));
        var current = new CurrentCredentials(metadata.environment(home), Optional.of("own"), renewal -> {
            throw new AssertionError("renewed");
        });
        long end = System.nanoTime() + LONG.toNanos();
        while (!hasKeys(current)) {
            assertThat(System.nanoTime() - end).isNegative();
            Thread.sleep(50);
        }
        metadata.now = metadata.now.plus(Duration.ofDays(1_000));
        assertThat(current.get().accessKeyId()).isEqualTo("K");
    }

    /** A request waits only briefly for the program. */
    private static boolean hasKeys(CurrentCredentials current) throws InterruptedException {
        try {
            return current.get().accessKeyId().equals("K");
        } catch (AwsAccessException e) {
            assertThat(e).hasMessageContaining("has not ended yet");
            return false;
        }
    }

    @Test
    void aProgramThatHangsIsKilled() throws IOException {
        String command = script("while [ -e \"$0\" ]; do sleep 0.1; done");
        var hasty = new CredentialProcess(() -> metadata.now, Duration.ofSeconds(1));
        assertThatThrownBy(() -> hasty.credentials(command, "here", LONG)).hasMessageContaining("was killed after 1 s");
        assertThat(ProcessHandle.current().children())
                .filteredOn(child -> child.info().commandLine().orElse("").contains(home.toString()))
                .allSatisfy(child -> assertThat(child.onExit()).succeedsWithin(LONG));
    }

    private String script(String code) throws IOException {
        return "/bin/sh \"" + Files.writeString(home.resolve("my keys"), code) + "\"";
    }
}
