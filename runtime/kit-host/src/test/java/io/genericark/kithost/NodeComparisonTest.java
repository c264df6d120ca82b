package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static io.genericark.testing.Prerequisites.require;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each program of {@code programs.txt} prints and returns the same in an action of a kit as under the real Node.js. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class NodeComparisonTest {
    private static final String NEXT = "=== next program\n";

    @SuppressWarnings("InlineFormatString") // the programs' surroundings read better on their own
    private static final String SHARED = """
            const base = '%s', other = '%s', closed = 'http://127.0.0.1:%d/';
            const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis));
            const failure = async (work) => { try { await work(); return 'no error'; } catch (e) { return e.name; } };
            const programs = [%s];
            const run = (number) => programs[number]().then(
              (value) => console.log('returned ' + JSON.stringify(value)),
              (error) => console.log('threw ' + error.name));
            """;

    private final List<Program> programs = read();
    private WebServer server;
    private WebServer other;
    private HostUnderTest host;
    private List<String> printedByNode;

    private record Program(String name, String code) {}

    private static List<Program> read() {
        try (InputStream file = NodeComparisonTest.class.getResourceAsStream("programs.txt")) {
            return Arrays.stream(new String(Objects.requireNonNull(file).readAllBytes(), UTF_8).split("\n== ", -1))
                    .skip(1)
                    .map(section -> section.split("\n", 2))
                    .map(section -> new Program(section[0], section[1]))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String nodeVersion() throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", "node --version")
                .redirectErrorStream(true)
                .start();
        return new String(shell.getInputStream().readAllBytes(), UTF_8).strip();
    }

    @BeforeAll
    void runNodeAndStartHost(@TempDir Path directory) throws IOException, InterruptedException {
        String version = nodeVersion();
        require(version.startsWith("v26."), "install Node.js 26 from nodejs.org; node --version printed: " + version);
        server = new WebServer();
        other = new WebServer();
        String shared = SHARED.formatted(
                server.url(),
                other.url(),
                WebServer.closedPort(),
                programs.stream()
                        .map(program -> "async () => {\n" + program.code() + "}")
                        .collect(Collectors.joining(",\n")));
        new ScriptFiles(directory).file("programs.mjs", shared + """
                export const kit = { parameters: { number: { type: 'integer' } } };
                export const restore = (ctx) => run(ctx.param('number')), remove = () => {};
                """);
        host = new HostUnderTest(directory);
        Path main = Files.writeString(directory.resolve("main.mjs"), shared + """
                for (const number of programs.keys()) {
                  await run(number);
                  console.log('%s');
                }
                process.exit(0);
                """.formatted(NEXT.strip()));
        Path output = directory.resolve("node.out"); // Node.js writes to a file synchronously
        Process node = new ProcessBuilder("node", "--no-warnings", main.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(node.waitFor()).as(Files.readString(output)).isZero();
        printedByNode = List.of(Files.readString(output).split(NEXT));
        assertThat(printedByNode).hasSameSizeAs(programs).hasSizeGreaterThanOrEqualTo(60);
    }

    @AfterAll
    void endHost() throws IOException {
        if (host != null) {
            host.close();
            server.close();
            other.close();
        }
    }

    Stream<Named<Integer>> numbers() {
        return IntStream.range(0, programs.size())
                .mapToObj(number -> Named.of(programs.get(number).name(), number));
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void aProgramGivesTheSameResultAsUnderNode(int number) {
        String tag = "program-" + number;

        FromHost.Finished finished =
                host.run("programs", RESTORE, tag, Map.of("number", String.valueOf(number)), 1, 60_000);

        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.OK);
        assertThat(printedByNode.get(number)).as("the program itself is sound").doesNotContain("threw ReferenceError");
        assertThat(host.log.stream().filter(line -> line.tag().equals(tag)).map(FromHost.LogLine::text))
                .containsExactlyElementsOf(printedByNode.get(number).lines().toList());
    }
}
