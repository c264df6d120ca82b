package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.groups.Tuple.tuple;

import io.genericark.kitclient.PluginTrial;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.plugins.PluginFiles.State;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of kit jars as files, and the trial that each has to pass first. */
@Tag("long")
class PluginFilesTest {

    private static final String KIT = """
        import io.genericark.api.*;
        import java.util.*;
        @org.pf4j.Extension
        public class NAME implements RecoveryKit {
            public KitDescriptor descriptor() {
                return new KitDescriptor("a-kit", "1.0", "does nothing", List.of(), ActionTimeouts.DEFAULT);
            }
            public void restore(KitContext ctx) { ctx.warn(String.valueOf(BODY)); }
            public void remove(KitContext ctx) {}
            public Health quickCheck(KitContext ctx) { return Health.healthy(); }
            public void recover(KitContext ctx) {}
        }
        """;

    @TempDir
    private Path directory;

    @Test
    void anUpgradeLeavesOneFileUnderItsNewName() throws Exception {
        var files = new PluginFiles(PluginDirectories.only(directory.resolve("plugins")));
        files.install(PluginFiles.read(jar("a-1.0.jar", "a", "1.0")));

        files.replace(files.find("a").orElseThrow(), PluginFiles.read(jar("a-1.1.jar", "a", "1.1")));

        assertThat(files.list())
                .containsExactly(new PluginFile(
                        directory.resolve("plugins/a-1.1.jar"), "a", "1.1", "", "", List.of(), State.ENABLED));
        assertThat(files.find("a-1.0.jar")).isEmpty();
    }

    @Test
    void aDisabledPluginIsKeptAndAnUpgradeEnablesIt() throws Exception {
        var files = new PluginFiles(PluginDirectories.only(directory.resolve("plugins")));
        files.install(PluginFiles.read(jar("a-1.0.jar", "a", "1.0")));

        files.disable(files.find("a").orElseThrow());
        assertThat(files.list()).singleElement().satisfies(file -> {
            assertThat(file.state()).isEqualTo(State.DISABLED);
            assertThat(file.path()).hasFileName("a-1.0.jar.disabled");
        });
        assertThat(files.enable(files.find("a").orElseThrow()).state()).isEqualTo(State.ENABLED);

        files.disable(files.find("a").orElseThrow());
        var upgraded = files.replace(files.find("a").orElseThrow(), PluginFiles.read(jar("a-2.jar", "a", "2")));
        assertThat(upgraded.state()).isEqualTo(State.ENABLED);
        files.uninstall(upgraded);
        assertThat(files.list()).isEmpty();
    }

    @Test
    void anInstalledPluginReplacesThatOfTheProgramUntilItIsUninstalled() throws Exception {
        var files = withProgram("vip-1.0.jar", "Generic ARK");
        var own = files.find("vip").orElseThrow();
        assertThat(files.cameWithProgram(own)).isTrue();

        files.replace(own, PluginFiles.read(jar("vip-1.1.jar", "vip", "1.1")));

        assertThat(files.list())
                .extracting(PluginFile::version, PluginFile::state)
                .containsExactly(tuple("1.1", State.ENABLED), tuple("1.0", State.REPLACED));
        var installed = files.find("vip").orElseThrow();
        assertThat(installed.path()).isEqualTo(directory.resolve("installed/vip-1.1.jar"));
        assertThat(files.replacedBy(installed)).map(PluginFile::version).contains("1.0");
        files.uninstall(installed);
        assertThat(files.list()).containsExactly(own);
    }

    @Test
    void aPluginOfTheProgramIsDisabledForThisNodeAlone() throws Exception {
        var files = withProgram("vip-1.0.jar", "Generic ARK");

        files.disable(files.find("vip").orElseThrow());

        assertThat(files.find("vip")).map(PluginFile::state).contains(State.DISABLED);
        assertThat(directory.resolve("program/vip-1.0.jar")).exists();
        Files.move(directory.resolve("program/vip-1.0.jar"), directory.resolve("program/vip-1.1.jar")); // an upgrade
        assertThat(files.find("vip")).map(PluginFile::state).contains(State.DISABLED);
        files.enable(files.find("vip").orElseThrow());
        assertThat(files.find("vip")).map(PluginFile::state).contains(State.ENABLED);
    }

    @Test
    void aJarThatAnEarlierVersionInstalledIntoTheProgramIsUsedAndCanBeMovedOut() throws Exception {
        var files = withProgram("vendor-1.0.jar", "Vendor");
        var left = files.find("vip").orElseThrow();
        assertThat(left.state()).isEqualTo(State.ENABLED);
        assertThat(files.isInProgram(left)).isTrue();
        assertThat(files.cameWithProgram(left)).isFalse();

        files.replace(left, left);

        assertThat(files.find("vip")).map(PluginFile::path).contains(directory.resolve("installed/vendor-1.0.jar"));
    }

    /** A node whose program has one jar, the plugin vip 1.0. */
    private PluginFiles withProgram(String jar, String provider) throws IOException {
        KitJar.pack(
                directory.resolve("program").resolve(jar),
                Files.createDirectories(directory.resolve("nothing")),
                Map.of("Plugin-Id", "vip", "Plugin-Version", "1.0", "Plugin-Provider", provider));
        return new PluginFiles(
                new PluginDirectories(directory.resolve("installed"), Optional.of(directory.resolve("program"))));
    }

    @Test
    void aFileIsTriedBeforeItIsUsedAndWhatIsWrongIsNamed() throws Exception {
        var good = directory.resolve("good.jar");
        KitJar.build(good, directory, "Good", KIT.replace("NAME", "Good").replace("BODY", "1"), "Good\n");
        try (var trial = PluginTrial.of(PluginFiles.read(good), List.of(), scratch("good"))) {
            assertThat(trial.kits()).extracting(kit -> kit.descriptor().name()).containsExactly("a-kit");
        }
        assertThat(directory.resolve("trial-good")).doesNotExist();

        var late = directory.resolve("late.jar");
        KitJar.pack(
                late,
                directory.resolve("Good"),
                Map.of("Plugin-Id", "late", "Plugin-Version", "3.0.0", "Plugin-Requires", ">=2.0.0"));
        assertRefused(late, "it requires plugin-api >=2.0.0, but this runtime has 0.7.0");
        assertRefused(jar("empty.jar", "empty", "1.0.0"), "no kit in this jar");
        var garbage = directory.resolve("garbage.jar");
        KitJar.garbage(garbage);
        assertRefused(garbage, "garbage.jar");
        assertRefused(Files.writeString(directory.resolve("notes.txt"), "x"), "its name must end in .jar or .zip");
        assertThat(directory.resolve("trial-refused")).doesNotExist();
    }

    @Test
    void aFileThatNeedsAnotherIsTriedWithTheInstalledOnes() throws Exception {
        KitJar.build(
                directory.resolve("x.jar"),
                directory,
                "Needy",
                KIT.replace("NAME", "Needy").replace("BODY", "1"),
                "Needy\n");
        var needy = directory.resolve("needy.jar");
        KitJar.pack(
                needy,
                directory.resolve("Needy"),
                Map.of("Plugin-Id", "needy", "Plugin-Version", "1.0.0", "Plugin-Dependencies", "base@>=1.0.0, other?"));
        assertThat(PluginFiles.read(needy).needs()).containsExactly("base");
        assertRefused(needy, "it needs the plugin base, which is missing");

        var installed = List.of(
                PluginFiles.read(jar("base.jar", "base", "1.0.0")),
                PluginFiles.read(jar("broken.jar", "broken", "1.0.0")));
        try (var trial = PluginTrial.of(PluginFiles.read(needy), installed, scratch("needy"))) {
            assertThat(trial.kits()).hasSize(1);
        }
        assertThat(directory.resolve("base.jar")).exists();
    }

    @Test
    void aZipBringsItsOwnLibraries() throws Exception {
        var plugins = Files.createDirectories(directory.resolve("plugins"));
        KitJar.build(
                directory.resolve("library.jar"),
                directory,
                "Words",
                "public class Words { public static String all() { return \"from a library\"; } }",
                "");
        var body = "Class.forName(\"Words\").getMethod(\"all\").invoke(null)";
        KitJar.build(
                directory.resolve("kit.jar"),
                directory,
                "Zipped",
                KIT.replace("NAME", "Zipped")
                        .replace(
                                "ctx.warn(String.valueOf(BODY));",
                                "try { ctx.warn(String.valueOf(" + body
                                        + ")); } catch (ReflectiveOperationException e) { throw new"
                                        + " IllegalStateException(e); }"),
                "Zipped\n");
        try (var zip = new JarOutputStream(Files.newOutputStream(plugins.resolve("zipped-1.0.zip")))) {
            put(zip, "plugin.properties", "plugin.id=zipped\nplugin.version=1.0.0\n".getBytes(StandardCharsets.UTF_8));
            put(zip, "classes/Zipped.class", Files.readAllBytes(directory.resolve("Zipped/Zipped.class")));
            put(zip, "classes/META-INF/extensions.idx", "Zipped\n".getBytes(StandardCharsets.UTF_8));
            put(zip, "lib/library.jar", Files.readAllBytes(directory.resolve("library.jar")));
        }

        try (var host = new HostUnderTest(directory)) {
            assertThat(host.ready().refused()).isEmpty();
            assertThat(host.ready().kits())
                    .extracting(KitInfo::source)
                    .containsExactly(plugins.resolve("zipped-1.0.zip").toString());
            var finished = host.run("a-kit", KitAction.RESTORE, "a");
            assertThat(finished.outcome()).isEqualTo(Outcome.OK);
            assertThat(finished.warning()).isEqualTo("from a library");
        }
        var files = new PluginFiles(PluginDirectories.only(plugins));
        assertThat(files.find("zipped").orElseThrow().version()).isEqualTo("1.0.0");
        files.clean();
        assertThat(plugins.resolve(".unpacked")).isNotEmptyDirectory();
        files.uninstall(files.find("zipped").orElseThrow());
        files.clean();
        assertThat(plugins.resolve(".unpacked")).isEmptyDirectory();
    }

    private void assertRefused(Path file, String why) {
        assertThatThrownBy(() -> PluginTrial.of(PluginFiles.read(file), List.of(), scratch("refused")))
                .isInstanceOf(PluginTrial.Unusable.class)
                .hasMessageContaining(why);
    }

    private Path scratch(String name) throws IOException {
        return Files.createDirectories(directory.resolve("trial-" + name));
    }

    private Path jar(String file, String id, String version) throws IOException {
        var jar = directory.resolve(file);
        KitJar.pack(
                jar,
                Files.createDirectories(directory.resolve("nothing")),
                Map.of("Plugin-Id", id, "Plugin-Version", version));
        return jar;
    }

    private static void put(JarOutputStream zip, String name, byte[] content) throws IOException {
        zip.putNextEntry(new JarEntry(name));
        zip.write(content);
        zip.closeEntry();
    }
}
