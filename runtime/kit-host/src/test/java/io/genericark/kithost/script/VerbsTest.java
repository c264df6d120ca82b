package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.typesafe.config.ConfigFactory;
import io.genericark.kitclient.protocol.KitAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The first arguments that single executables get. */
class VerbsTest {
    private static final String ARK = "restore remove quickCheck recover";
    private static final String INIT = "start stop status restart";
    private static final String FUNCTIONS = """
            #!/bin/sh
            restore() { webctl "start"; }
            remove() { webctl "stop"; }
            quickCheck() { webctl "status"; }
            """;
    private static final String HELPER = "webctl() { case $1 in start) web ;; stop) pkill web ;; esac; }\n";
    private static final String PYTHON = """
            #!/usr/bin/env python3
            import subprocess, sys
            def restore(): subprocess.check_call(['webctl', 'start'])
            def remove(): subprocess.check_call(['webctl', 'stop'])
            """;
    private static final String TWO_VERBS =
            "#!/bin/sh\ncase \"$1\" in\n  \"start\") web ;;\n  \"stop\") halt-web ;;\nesac\n";

    @TempDir
    private Path directory;

    static List<Arguments> scripts() {
        return List.of(
                arguments("functions", ARK, FUNCTIONS + "\"$1\"\n"),
                arguments("helper", ARK, FUNCTIONS + HELPER + "recover() { remove; restore; }\n\"$@\"\n"),
                arguments("variable", ARK, FUNCTIONS + HELPER + "again() { remove; restore; }\nverb=\"$1\"\n$verb\n"),
                arguments("library", ARK, FUNCTIONS + HELPER + ". /opt/web/dispatch.sh\n"),
                arguments("prefix", ARK, FUNCTIONS.replaceAll("(?m)^(?=\\w)", "function do_") + HELPER + "do_\"$1\"\n"),
                arguments(
                        "globs",
                        ARK,
                        "#!/bin/sh\ncase $1 in res*) webctl \"start\" ;; rem*) webctl \"stop\" ;; esac\n"),
                arguments("both", ARK, "#!/bin/sh\ncase $1 in start|restore) a ;; stop|remove) b ;; *) c ;; esac\n"),
                arguments(
                        "else",
                        ARK,
                        HELPER + "if [ $1 = restore ]; then a; elif [ $1 = quickCheck ]; then b; else c; fi\n"),
                arguments("globals", ARK, PYTHON + "globals()[sys.argv[1]]()\n"),
                arguments("table", ARK, PYTHON + "dict(restore=restore, remove=remove)[sys.argv[1]]()\n"),
                arguments(
                        "perl",
                        ARK,
                        "#!/usr/bin/perl\nmy %do = (restore => sub { ctl('start') }, remove => sub { ctl('stop') });\n"),
                arguments("labels.cmd", ARK, "goto %1\n:restore\nnet \"start\" web\n:remove\nnet \"stop\" web\n"),
                arguments(
                        "no-recover",
                        "restore remove quickCheck",
                        "#!/bin/sh\ncase $1 in \"restore\"|remove|quickCheck) web $1 ;;\nesac\n"),
                arguments("passes-on", ARK, "#!/bin/sh\nexec webctl \"$@\"\n"),
                arguments("two-verbs", "start stop", TWO_VERBS),
                arguments(
                        "lsb",
                        INIT,
                        "#!/bin/sh\ncase \"$1\" in\n (start|stop) web $1 ;;\n status) a ;;\n force-reload | restart) b ;;\nesac\n"),
                arguments(
                        "compares",
                        "start stop status",
                        "#!/bin/bash\n[ \"$1\" = \"start\" ] && a\n[[ $1 == 'stop' ]] && b\ntest \"status\" = \"$1\" && c\n"),
                arguments(
                        "array",
                        INIT,
                        "#!/bin/bash\nknown=(\"start\" \"stop\" \"status\" \"restart\")\nexec webctl $1\n"),
                arguments(
                        "init-functions",
                        "start stop",
                        "#!/bin/sh\nstart() { echo \"start\"; }\nstop() { echo \"stop\"; }\n\"$1\"\n"),
                arguments(
                        "own-helpers", "start stop", FUNCTIONS + "case $1 in start) restore ;; stop) remove ;; esac\n"),
                arguments(
                        "extra-verb",
                        "start stop",
                        "#!/bin/sh\ncase $1 in start) a ;; stop) b ;; save) c ;; restore) d ;; esac\n"),
                arguments("python-init", "start stop", PYTHON + "{'start': restore, 'stop': remove}[sys.argv[1]]()\n"),
                arguments(
                        "argparse",
                        "start stop",
                        "#!/usr/bin/python3\nverbs.add_parser('start')\nverbs.add_parser('stop')\n"),
                arguments(
                        "init.cmd",
                        "start stop",
                        "if \"%1\"==\"start\" net start web\nif /i \"%~1\" EQU \"stop\" net stop web\n"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scripts")
    void aScriptGetsTheVerbsOfItsCodeWhateverItsCommentsAndQuotesAre(String name, String verbs, String text)
            throws IOException {
        var comment = (name.endsWith(".cmd") ? " & rem" : " #")
                + " 内容 don't: 'start' 'stop' 'status' 'restore' 'remove' recover *)";

        assertThat(verbs(name, text, "")).isEqualTo(verbs);
        assertThat(verbs(name, text.replace("\n", comment + "\n"), ""))
                .as("with comments")
                .isEqualTo(verbs);
        assertThat(verbs(name, text.replace("\"", ""), "")).as("without quotes").isEqualTo(verbs);
    }

    @Test
    void whatAScriptPrintsNamesNoVerb() throws IOException {
        var usage = "echo \"there is no 'status'\" >&2\ncat <<EOF\nrestore) and\nremove) don't exist\nEOF\n";

        assertThat(verbs("web", TWO_VERBS + usage, "")).isEqualTo("start stop");
    }

    @Test
    void aWrapperThatNamesTheVerbsOfAnInitScriptOnlyInItsUsageIsOne() throws IOException {
        var wrapper = """
                #!/bin/sh
                [ $# -gt 0 ] || { echo "give 'start', 'stop' or 'status'"; exit 2; }
                exec webctl "$1"
                """;

        assertThat(verbs("web", wrapper, "")).isEqualTo("start stop status");
        assertThat(verbs("web", wrapper.replace("'status'", "'restore'"), "")).isEqualTo(ARK);
    }

    @Test
    void theDescriptionSettlesIt() throws IOException {
        assertThat(verbs("web", TWO_VERBS, "verbs = ark")).isEqualTo(ARK);
        assertThat(verbs("web", FUNCTIONS, "verbs = init")).isEqualTo(INIT);
        assertThat(verbs("web", FUNCTIONS, "verbs = [stop, start, status]")).isEqualTo("start stop status");
        for (var wrong : List.of("lsb", "[start]", "[start, stop, quickCheck]", "{ start = up }")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> verbs("web", FUNCTIONS, "verbs = " + wrong))
                    .withMessageContaining("verbs = init");
        }
    }

    private String verbs(String name, String text, String description) throws IOException {
        var verbs = Verbs.of(Files.writeString(directory.resolve(name), text), ConfigFactory.parseString(description));
        return Stream.of(KitAction.RESTORE, KitAction.REMOVE, KitAction.QUICK_CHECK, KitAction.RECOVER)
                .flatMap(action -> verbs.of(action).stream())
                .collect(Collectors.joining(" "));
    }
}
