package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.authoring.KitTypes;
import io.genericark.authoring.template.ApiRepository;
import io.genericark.authoring.template.KitTemplate;
import io.genericark.kitclient.plugins.ShippedImports;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.RefusedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said of ctx in types and docs is what scripts are given, and the samples keep to it. */
@Tag("ci")
class ScriptTypesTest {

    private static final Path SCRIPTS = SampleKits.DIRECTORY;
    private static final KitTypes TYPES = new KitTypes(SCRIPTS.resolve("types"));
    private static final Pattern DOCUMENTED = Pattern.compile("`(\\w+)[^`]*`");

    @TempDir
    private Path directory;

    private Set<String> documented = Set.of();

    @BeforeEach
    void readDocs() throws IOException {
        documented = new TreeSet<>(column(1));
    }

    /** The names in a column of the table of ctx. */
    private static List<String> column(int number) throws IOException {
        String page = Files.readString(SCRIPTS.resolveSibling("docs/kits/ctx.md"));
        return page.lines()
                .dropWhile(line -> !line.startsWith("| JavaScript | Python |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(row -> row.split("(?<!\\\\)\\|", -1)[number])
                .flatMap(cell -> DOCUMENTED.matcher(cell).results())
                .map(ScriptTypesTest::name)
                .toList();
    }

    private static String name(MatchResult result) {
        return String.valueOf(result.group(1));
    }

    private String answer(String file, String source) throws IOException {
        new ScriptFiles(directory).file(file, source);
        try (HostUnderTest host = new HostUnderTest(directory)) {
            FromHost.Finished finished = host.run(file, RESTORE, "types");
            assertThat(host.ready().refused()).extracting(RefusedFile::reason).isEmpty();
            return finished.warning();
        }
    }

    @Test
    void javaScriptIsGivenWhatItsTypesAndDocsSay() throws IOException {
        String given = answer("names.mjs", """
                export const restore = (ctx) => ctx.warn(Object.keys(ctx).join(' ')), remove = () => {};
                """);

        assertThat(new TreeSet<>(List.of(given.split(" "))))
                .isEqualTo(TYPES.members(Path.of("names.mjs"), "Context"))
                .isEqualTo(documented);
    }

    @Test
    void pythonIsGivenWhatItsTypesAndDocsSay() throws IOException {
        String given = answer("names.py", """
                def restore(ctx):
                    ctx.warn(' '.join(name for name in dir(ctx) if not name.startswith('_')))
                def remove(ctx): pass
                """);

        assertThat(new TreeSet<>(List.of(given.split(" "))))
                .isEqualTo(TYPES.members(Path.of("names.py"), "Context"))
                .isEqualTo(new TreeSet<>(column(2)));
        assertThat(new TreeSet<>(column(2)))
                .isEqualTo(
                        documented.stream().map(ScriptTypesTest::snake).collect(Collectors.toCollection(TreeSet::new)));
    }

    private static String snake(String name) {
        return name.equals("KitError")
                ? name
                : Pattern.compile("[A-Z]")
                        .matcher(name)
                        .replaceAll((MatchResult letter) -> "_" + letter.group().toLowerCase(java.util.Locale.ROOT));
    }

    @Test
    void theSamplesInJavaScriptKeepToTheTypes() throws Exception {
        requireProgram("tsc", "npm && npm install --global typescript");
        copy("types/ark.d.ts", "jsconfig.json");
        for (Path sample : samples("m?js")) {
            String text = Files.readString(sample);
            String name = String.valueOf(sample.getFileName()).replaceFirst("\\.js$", ".mjs");
            Files.writeString(directory.resolve(name), typed(text).replace(".js';", ".mjs';"));
            if (text.contains("\nexport ")) {
                Files.writeString(directory.resolve("check-" + name), """
                        import * as sample from './%s';
                        /** @type {ark.Module} */
                        export const module = sample;
                        """.formatted(name));
            }
        }

        assertThat(output("tsc", "-p", "jsconfig.json")).isEmpty();

        Files.writeString(
                directory.resolve("wrong.mjs"),
                "export function f(/** @type {ark.Context} */ ctx) { ctx.exce(['x']); }");
        assertThat(output("tsc", "-p", "jsconfig.json")).contains("wrong.mjs", "exce");
    }

    /** A sample as its author would annotate it; what checks return stays open, as they may ask each other. */
    private static String typed(String sample) {
        return sample.replaceAll("([(,]\\s*)ctx(\\s*[,)])", "$1/** @type {ark.Context} */ ctx$2")
                .replaceAll("(?m)^(export )?(function|const) (quickCheck|deepCheck)\\b", "/** @returns {any} */\n$0")
                .replaceAll(
                        "(?m)^export function (plan|preflight)\\b",
                        "/** @returns {ReturnType<NonNullable<ark.Module['$1']>>} */\n$0")
                .replaceAll("(?m)^(export )?const kit =", "/** @type {ark.Kit} */\n$0");
    }

    @Test
    void theSamplesInPythonKeepToTheTypes() throws Exception {
        requireProgram("mypy", "mypy");
        copy("types/ark.pyi");
        List<String> mypy = List.of("env", "MYPYPATH=types", "mypy", "--check-untyped-defs", "--no-strict-optional");
        for (Path sample : samples("py")) {
            for (Path helper : ShippedImports.of(sample)) {
                String name = SCRIPTS.relativize(helper).toString();
                Files.deleteIfExists(directory.resolve(name));
                copy(name);
            }
            String typed = "import ark\n"
                    + Files.readString(sample)
                            .replaceAll("(def \\w+\\((?:self, )?)ctx([,)])", "$1ctx: \"ark.Context\"$2")
                            .replaceAll("(?m)^kit = ", "kit: \"ark.Kit\" = ");
            Path copy = Files.writeString(directory.resolve(String.valueOf(sample.getFileName())), typed);
            assertThat(output(Stream.concat(mypy.stream(), Stream.of(copy.toString()))
                            .toArray(String[]::new)))
                    .contains("Success");
        }

        Path wrong = Files.writeString(
                directory.resolve("wrong.py"), "import ark\ndef f(ctx: \"ark.Context\"):\n    ctx.exce(['x'])\n");
        assertThat(output(Stream.concat(mypy.stream(), Stream.of(wrong.toString()))
                        .toArray(String[]::new)))
                .contains("wrong.py:3", "exce");
    }

    @Test
    void anEditorFindsATypoInANewKitWithoutAnySetting() throws Exception {
        requireProgram("tsc", "npm && npm install --global typescript");
        requireProgram("mypy", "mypy");
        Path javaScript = newKit(KitTemplate.JS, "web");
        Path python = newKit(KitTemplate.PYTHON, "shop");
        try (HostUnderTest host = new HostUnderTest(directory)) {
            assertThat(host.ready().kits()).hasSize(2);
            assertThat(host.ready().warnings()).isEmpty();
        }

        for (Path kit : List.of(javaScript, python)) {
            Files.writeString(kit, Files.readString(kit).replace("ctx.spawn(", "ctx.spwan("));
        }

        assertThat(output("tsc", "--checkJs", "--noEmit", "--lib", "es2023", "scripts/web.js"))
                .contains("'spwan' does not exist");
        assertThat(output("mypy", "scripts/shop.py")).contains("no attribute \"spwan\"", "Found 1 error");
    }

    private Path newKit(KitTemplate template, String name) throws IOException {
        Path kit = template.write(
                        new KitTemplate.Names(name, "", "", new ApiRepository(directory)), directory.resolve("scripts"))
                .getFirst();
        assertThat(TYPES.addTo(kit)).isPresent();
        return kit;
    }

    @Test
    void theProgramsOfTheTestbedKeepToTheirTypes() throws Exception {
        requireProgram("mypy", "mypy");
        Path testbed = SCRIPTS.resolveSibling("testbed");

        assertThat(output(
                        "mypy",
                        "--strict",
                        testbed.resolve("machines/client.py").toString(),
                        testbed.resolve("peers/postgresql_report.py").toString(),
                        testbed.resolve("peers/report.py").toString()))
                .contains("Success");
    }

    private void copy(String... files) throws IOException {
        for (String file : files) {
            Path target = directory.resolve(file);
            Files.createDirectories(Objects.requireNonNull(target.getParent()));
            Files.copy(SCRIPTS.resolve(file), target);
        }
    }

    private static List<Path> samples(String ending) throws IOException {
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            return files.filter(file -> file.toString().matches(".*\\." + ending))
                    .sorted()
                    .toList();
        }
    }

    private String output(String... command) throws Exception {
        Process process = new ProcessBuilder(new ArrayList<>(List.of(command)))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return output;
    }
}
