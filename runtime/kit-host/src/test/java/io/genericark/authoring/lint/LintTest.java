package io.genericark.authoring.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.authoring.KitTypes;
import io.genericark.authoring.Scratch;
import io.genericark.kitclient.protocol.FromHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One kit-host loads many kits; each fault is found once, in its file and line. */
@Tag("ci")
class LintTest {

    @TempDir
    private Path directory;

    @Test
    void whatAnotherProgramStartsNeedsAReleaseStep() throws Exception {
        program(
                "box/restore",
                "#!/bin/sh\n# docker run is what this kit does\ndocker --debug run -d --name box nginx\n");
        program(
                "unit/restore",
                "#!/bin/sh\nsystemctl --no-block start shop.service || exit 1\nsystemctl status shop\n");
        program("job/restore", "#!/bin/sh\nsystemd-run --collect /opt/job\n");
        script("pod.js", "export function restore(ctx) {\n  ctx.exec(['podman', 'start', ctx.id]);\n}\n");
        program("kept/restore", "#!/bin/sh\ndocker run -d --name kept nginx\n");
        program("kept/letgo", "#!/bin/sh\ndocker rm --force kept\n");
        script(
                "held.py",
                "def restore(ctx):\n    ctx.let_go(['podman', 'kill', 'x'])\n    ctx.exec(['podman', 'run', 'x'])\n");

        script(
                "worker.py",
                "def restore(ctx):\n    ctx.exec(['supervisorctl', '-c', '/etc/shop.conf', 'start', ctx.id])\n");

        assertThat(startedByOthers("box")).containsExactly("3: docker run starts a container");
        assertThat(startedByOthers("unit")).containsExactly("2: systemctl start starts a unit");
        assertThat(startedByOthers("job")).containsExactly("2: systemd-run starts a unit");
        assertThat(startedByOthers("pod.js")).containsExactly("2: podman start starts a container");
        assertThat(startedByOthers("worker.py")).containsExactly("2: supervisorctl start starts a program");
        assertThat(startedByOthers("kept")).isEmpty();
        assertThat(startedByOthers("held.py")).isEmpty();
    }

    private List<String> startedByOthers(String kit) {
        return StartedByOthers.findings(directory.resolve(kit), "declare the type").stream()
                .map(finding -> finding.line() + ": " + finding.text().split(",", -1)[0])
                .toList();
    }

    @Test
    void whatOnlyBrowsersAndNodeHaveIsNamedWithItsSubstitute() throws Exception {
        script("node.js", """
            const fs = require('fs'); // process.exit(1) is in a comment at the end of a line
            const XMLHttpRequest = (work) => work();
            function restore(ctx) {
              ctx.exec(['sh', '-c', 'require(1)']);
              XMLHttpRequest(() => fetch(url));
              setImmediate(() => {});
            }
            """);

        assertThat(Lint.ofFiles(directory.resolve("node.js"), new KitTypes(directory)))
                .extracting(finding -> finding.line() + " " + finding.next())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("1 use ctx.readFile"),
                        second -> assertThat(second).isEqualTo("6 use setTimeout(function, 0)"));
    }

    @Test
    void aLoadErrorNamesWhatToWriteAndNothingElse() throws Exception {
        script("modules.js", "import fs from 'node:fs/promises';\nimport os from 'os';\nexport function restore() {}");
        script(
                "int.js",
                "export const kit = { type: 'daemon', parameters: { port: { type: 'port' } } }, restore = () => {};");

        var ready = Scratch.kits(directory, directory.resolve("no-plugins"), Set.of());

        assertThat(Lint.of(ready, directory.resolve("modules.js")).orElseThrow())
                .map(finding -> finding.diagnostic().sentence())
                .singleElement()
                .asString()
                .contains("ctx.writeFile", "ctx.node")
                .doesNotContain("fix it");
        assertThat(Lint.of(ready, directory.resolve("int.js")).orElseThrow())
                .map(finding -> finding.diagnostic().sentence())
                .singleElement()
                .asString()
                .contains("parameter port: type 'port' is unknown")
                .doesNotContain("String: 1");
    }

    @Test
    void everyFaultIsFoundInItsFileAndLine() throws Exception {
        script("fine.js", """
            export const kit = { type: 'daemon', summary: 'a fine kit', version: '1', parameters: {
              port: { type: 'integer', help: 'TCP port' } } };
            export function restore(ctx) {}
            export function remove(ctx) {}
            export function quickCheck(ctx) { return true; }
            export function recover(ctx) {}
            """);
        script("syntax.js", "export function restore(ctx) {\n  if (\n}\n");
        script(
                "key.mjs",
                "export const kit = { sumary: 'x' };\nexport function restore() {}\nexport function remove() {}");
        script("half.js", "export function restore(ctx) {}");
        script("bare.js", """
            export const kit = {
              timeouts: {
                quickCheck: '200ms' },
              parameters: {
                'run-dir': { type: 'text' } } };
            export function restore(ctx) { ctx.writeFile('/tmp/bare.pid', '1'); }
            export function remove(ctx) {}
            export function quickcheck(ctx) { return true; }
            """);
        program("web/restore", "#!/bin/sh\r\nexit 0\r\n");
        program("web/remove", "exit 0\n");
        program("web/quickcheck", "#!/bin/sh\n");
        program("web/recover", "#!/opt/none/perl\nprint > '/var/log/x';\n");
        program("web/letgo", "#!/bin/sh\n");
        Files.setPosixFilePermissions(directory.resolve("web/letgo"), PosixFilePermissions.fromString("rw-r--r--"));
        script("web/kit.conf", "summary = x\nversion = 1\n");

        var ready = Scratch.kits(directory, directory.resolve("no-plugins"), Set.of());

        assertThat(found(ready, "fine.js")).isEmpty();
        assertThat(found(ready, "syntax.js")).containsExactly("syntax.js:3 error");
        assertThat(found(ready, "key.mjs")).containsExactly("key.mjs:0 error");
        assertThat(found(ready, "half.js")).containsExactly("half.js:0 error");
        assertThat(found(ready, "bare.js"))
                .containsExactly(
                        "bare.js:0 warning",
                        "bare.js:0 info",
                        "bare.js:0 warning",
                        "bare.js:0 info",
                        "bare.js:3 warning",
                        "bare.js:5 warning",
                        "bare.js:6 warning",
                        "bare.js:8 error");
        assertThat(found(ready, "web"))
                .containsExactlyInAnyOrder(
                        "restore:1 error",
                        "remove:1 warning",
                        "quickcheck:0 error",
                        "recover:1 warning",
                        "letgo:0 error");
        assertThat(Lint.of(ready, directory.resolve("helper.txt"))).isEmpty();
    }

    @Test
    void aKitWithoutATypeGetsAHintAndOneWithATypeOnlyAdviceThatFitsIt() throws Exception {
        var described = "summary = x, version = 1, ";
        for (var kit : List.of("old", "box", "managed", "daemon", "external")) {
            var startsContainer = !kit.equals("old") && !kit.equals("external");
            program(kit + "/restore", "#!/bin/sh\n" + (startsContainer ? "docker start shop\n" : "true\n"));
            script(kit + "/kit.conf", described + (kit.equals("old") || kit.equals("box") ? "" : "type = " + kit));
        }
        for (var kit : List.of("old", "box", "managed")) {
            for (var action : List.of("remove", "quickCheck", "recover")) {
                program(kit + "/" + action, "#!/bin/sh\ntrue\n");
            }
        }

        var ready = Scratch.kits(directory, directory.resolve("no-plugins"), Set.of());

        assertThat(advice(ready, "old"))
                .singleElement()
                .asString()
                .startsWith("INFO")
                .contains("type = daemon");
        assertThat(advice(ready, "box")).anyMatch(text -> text.startsWith("INFO declare type = managed"));
        assertThat(advice(ready, "daemon"))
                .containsExactly("WARNING if that is the service, declare type = managed in its description");
        assertThat(advice(ready, "managed")).isEmpty();
        assertThat(advice(ready, "external")).isEmpty();
        assertThat(ready.warnings()).isEmpty();
    }

    private List<String> advice(FromHost.Ready ready, String name) {
        return Lint.of(ready, directory.resolve(name)).orElseThrow().stream()
                .map(finding -> finding.severity() + " " + finding.next())
                .toList();
    }

    @Test
    void eachGuessIsShownWithItsLineUntilTheKitDeclaresIt() throws Exception {
        var dns = "#!/bin/sh\n# nsupdate\ncase $1 in\n  start) nsupdate ;;\n  stop|status) ;;\nesac\n";
        program("dns.sh", dns);
        program("settled.sh", dns);
        script("settled.conf", "verbs = [start, stop, status]\n");

        var ready = Scratch.kits(directory, directory.resolve("no-plugins"), Set.of());

        assertThat(guesses(ready, "dns.sh"))
                .satisfiesExactly(verbs -> assertThat(verbs)
                        .startsWith("4 INFO")
                        .contains("add verbs = [start, stop, status] to " + directory.resolve("dns.conf")));
        assertThat(guesses(ready, "settled.sh")).isEmpty();
        assertThat(ready.refused()).isEmpty();
    }

    @Test
    void eachPathOfLifeKeeperThatWillNotExistIsNamed() throws Exception {
        program("old/restore", """
            #!/bin/sh
            # /opt/LifeKeeper/bin/lkstop is only mentioned here
            . /opt/LifeKeeper/subsys/actions/prfuncs
            PATH=/opt/LifeKeeper/bin:$LKROOT/bin/:$PATH
            "$LKROOT"/bin/lcdstatus -q && ${LKROOT}/bin/lcdrcp a b:c
            date >> /opt/LifeKeeper/out/$TAG.log
            /opt/LifeKeeper/bin/$COMMAND "$(/opt/LifeKeeper/bin/getinfo "$TAG")" /opt/LifeKeeperTools/x
            """);
        program("old/remove", """
            #!/opt/LifeKeeper/bin/ksh
            use lib "$ENV{LKROOT}/lkadm/subsys/gen/app/lib";
            require "$ENV{'LKROOT'}/lkadm/subsys/gen/app/lib/shop.pl";
            """);
        script("old/README", "Copy it to /opt/LifeKeeper/lkadm/subsys/gen/app/templates\n");

        var ready = Scratch.kits(directory, directory.resolve("no-plugins"), Set.of());

        assertThat(Lint.of(ready, directory.resolve("old")).orElseThrow())
                .filteredOn(finding -> finding.diagnostic().sentence().contains("ark does not provide"))
                .map(finding ->
                        finding.line() + " " + finding.diagnostic().sentence().split(" ", -1)[0])
                .containsExactly(
                        "1 /opt/LifeKeeper/bin/ksh",
                        "3 /opt/LifeKeeper/lkadm/subsys/gen/app/lib/shop.pl",
                        "5 /opt/LifeKeeper/bin/lcdstatus",
                        "5 /opt/LifeKeeper/bin/lcdrcp",
                        "6 /opt/LifeKeeper/out");
    }

    private List<String> guesses(FromHost.Ready ready, String name) {
        return Lint.of(ready, directory.resolve(name)).orElseThrow().stream()
                .map(finding -> finding.line() + " " + finding.severity() + " "
                        + finding.diagnostic().sentence())
                .filter(text -> text.contains("is assumed"))
                .toList();
    }

    private List<String> found(FromHost.Ready ready, String name) {
        return Lint.of(ready, directory.resolve(name)).orElseThrow().stream()
                .map(finding -> Objects.requireNonNull(Path.of(finding.file()).getFileName()) + ":" + finding.line()
                        + " " + finding.severity().name().toLowerCase(Locale.ROOT))
                .collect(Collectors.toList());
    }

    private void script(String name, String text) throws IOException {
        var file = directory.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }

    private void program(String name, String text) throws IOException {
        script(name, text);
        Files.setPosixFilePermissions(directory.resolve(name), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
