package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.files.FoundKit;
import io.genericark.process.ProcessMarker;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Script kits as they arrive from Windows, from old servers and from other shells: each is used as it was meant, or refused alone. */
@Tag("ci")
class FilesFromElsewhereTest {
    private static final Charset SHIFT_JIS = Charset.forName("windows-31j");
    private static final String JAVASCRIPT = """
        export const kit = { summary: '受注システム' };
        export const restore = () => {}, remove = () => {};
        """;
    private static final String PYTHON = """
        kit = {'summary': '受注システム'}
        def restore(ctx): pass
        def remove(ctx): pass
        """;

    @TempDir
    private Path root;

    private Path scripts = Path.of("");
    private final Map<String, String> summaries = new TreeMap<>();
    private final Map<String, String> refused = new TreeMap<>();

    @BeforeEach
    void makeDirectory() throws IOException {
        scripts = Files.createDirectory(root.resolve("scripts"));
    }

    @Test
    void javaScriptIsReadInUtf8AndRefusedInAnythingElse() throws IOException {
        write("utf8.js", "\uFEFF" + JAVASCRIPT.replace("\n", "\r\n"), StandardCharsets.UTF_8);
        write("utf16.js", "\uFEFF" + JAVASCRIPT, StandardCharsets.UTF_16LE);
        write("sjis.js", JAVASCRIPT, SHIFT_JIS);

        load();

        assertThat(summaries).isEqualTo(Map.of("utf8", "受注システム"));
        assertThat(refused).containsOnlyKeys("sjis.js", "utf16.js");
        assertThat(refused.get("sjis.js"))
                .contains(scripts.resolve("sjis.js") + ":1: this is not UTF-8", "file " + scripts);
    }

    @Test
    void anImportedFileInAnotherEncodingStopsOnlyTheKitThatNeedsIt() throws IOException {
        write("a.js", "import { title } from './lib/title.js';\n" + JAVASCRIPT, StandardCharsets.UTF_8);
        write("b.js", JAVASCRIPT, StandardCharsets.UTF_8);
        Files.createDirectory(scripts.resolve("lib"));
        write("lib/title.js", "export const title = '受注';\n", SHIFT_JIS);

        load();

        assertThat(summaries).containsOnlyKeys("b");
        assertThat(refused).containsOnlyKeys("a.js");
        assertThat(refused.get("a.js")).contains("lib/title.js:1: this is not UTF-8");
    }

    @Test
    void pythonMayDeclareItsEncodingAndNeedsUtf8Otherwise() throws IOException {
        write("declared.py", "#!/usr/bin/python3\n# -*- coding: cp932 -*-\n" + PYTHON, SHIFT_JIS);
        write("utf8.py", "\uFEFF" + PYTHON.replace("\n", "\r\n"), StandardCharsets.UTF_8);
        write("sjis.py", "# written long ago\n" + PYTHON, SHIFT_JIS);
        write("utf16.py", "\uFEFF" + PYTHON, StandardCharsets.UTF_16LE);

        load();

        assertThat(summaries).isEqualTo(Map.of("declared", "受注システム", "utf8", "受注システム"));
        assertThat(refused).containsOnlyKeys("sjis.py", "utf16.py");
        assertThat(refused.get("sjis.py")).contains("sjis.py:2: this is not UTF-8");
        assertThat(refused.get("utf16.py")).contains("utf16.py:1: this is not UTF-8");
    }

    @Test
    void theDescriptionOfExecutablesIsNeverTakenGarbled() throws IOException {
        String description = "summary = 受注システム\r\n";
        for (String kit : new String[] {"utf8", "utf16", "sjis"}) {
            executable(kit + "/restore", "#!/bin/sh\n");
            executable(kit + "/remove", "#!/bin/sh\n");
        }
        write("utf8/kit.conf", "\uFEFF" + description, StandardCharsets.UTF_8);
        write("utf16/kit.conf", "\uFEFF" + description, StandardCharsets.UTF_16BE);
        write("sjis/kit.conf", description, SHIFT_JIS);

        load();

        assertThat(summaries).isEqualTo(Map.of("utf8", "受注システム"));
        assertThat(refused).containsOnlyKeys("sjis", "utf16");
        assertThat(refused.get("sjis")).contains("kit.conf:1: this is not UTF-8");
    }

    @Test
    void anInterpreterThatACarriageReturnHidesIsNamedBeforeItIsNeeded() throws IOException {
        executable("windows/restore", "#!/bin/sh\r\nexit 0\r\n");
        executable("windows/remove", "#!/bin/sh\n");
        executable("env/restore", "#!/usr/bin/env bash\r\nexit 0\r\n");
        executable("env/remove", "#!/bin/sh\n");
        executable("single", "#!/bin/sh\r\nexit 0\r\n");
        executable("marked", "\uFEFF#!/usr/bin/python3\n");
        executable("mac", "#!/bin/sh\rexit 0\r");
        executable("fine/restore", "#!/bin/sh\n");
        executable("fine/remove", "#! /usr/bin/perl -w\r\nexit 0;\r\n");

        load();

        assertThat(summaries).containsOnlyKeys("fine");
        assertThat(refused.remove("marked")).contains("begins with a byte order mark", "sed -i");
        assertThat(refused.remove("mac")).contains("a carriage return alone", "sed -i");
        assertThat(refused)
                .containsOnlyKeys("env", "single", "windows")
                .allSatisfy((kit, reason) ->
                        assertThat(reason).contains("has the line ends of Windows", "sed -i 's/\\r$//' " + scripts));
    }

    @Test
    void anEmptyExecutableAndAnEmptyActionAreAccepted() throws IOException {
        executable("shop", "");
        executable("route/restore", "#!/bin/sh\n");
        executable("route/remove", "");

        load();

        assertThat(summaries).containsOnlyKeys("route", "shop");
        assertThat(refused).isEmpty();
    }

    /** Bytes that are not UTF-8, as a file name has that was made with another locale. */
    @Test
    void aNameThatIsNoTextDisturbsNoOtherKit() throws Exception {
        write("good.js", JAVASCRIPT, StandardCharsets.UTF_8);
        Process touch = new ProcessBuilder(
                        "sh", "-c", "for end in .txt .js; do : > \"$(printf '\\216\\363')$end\"; done")
                .directory(scripts.toFile())
                .start();
        assertThat(touch.waitFor()).isZero();

        load();

        assertThat(summaries).containsOnlyKeys("good");
        assertThat(refused)
                .isNotEmpty()
                .allSatisfy((name, reason) ->
                        assertThat(reason).contains("its name is not valid", "find " + scripts + " -maxdepth 1 -inum"));
    }

    @Test
    void aShellCommandInATextDoesNotMakeAModule() throws IOException {
        write("classic.js", """
            const kit = { summary: 'classic' };
            function restore(ctx) {
              ctx.exec(['sh', '-c', `
                export PATH=/opt/app/bin:$PATH
                import -window root screen.png
              `]);
            }
            function remove() {}
            """, StandardCharsets.UTF_8);
        write("module.js", JAVASCRIPT, StandardCharsets.UTF_8);
        write("wrong.js", "export const restore = () => {;", StandardCharsets.UTF_8);

        load();

        assertThat(summaries).containsOnlyKeys("classic", "module");
        assertThat(refused).containsOnlyKeys("wrong.js");
        assertThat(refused.get("wrong.js")).contains("wrong.js:1");
    }

    private void write(String name, String text, Charset charset) throws IOException {
        Files.writeString(scripts.resolve(name), text, charset);
    }

    private void executable(String name, String text) throws IOException {
        Path file = scripts.resolve(name);
        Files.createDirectories(file.resolveSibling("."));
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void load() {
        Children children = new Children(root.resolve("output"), new ProcessMarker("ARK_RUN", root.toString()));
        new ScriptKits(scripts, children, Python.SYSTEM, root.resolve("copies"), _ -> true)
                .load(
                        (FoundKit kit) -> summaries.put(
                                kit.kit().descriptor().name(),
                                kit.kit().descriptor().summary()),
                        (RefusedFile file) ->
                                refused.put(file.file().substring(file.file().lastIndexOf('/') + 1), file.reason()));
    }
}
