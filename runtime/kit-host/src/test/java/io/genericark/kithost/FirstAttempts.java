package io.genericark.kithost;

import java.util.List;

/** Kits for {@code SHOPCTL start|stop|status} as people write them without reading the manual, and what each must come to. */
final class FirstAttempts {

    enum Verdict {
        /** All three faults are noticed, and nothing is warned about without a fault. */
        WORKS,
        /** Its check cannot notice a dead service; the first restore says so. */
        WARNED_AT_RESTORE,
        /** The list of kits says what is wrong: it is refused, no kit, or has no check. */
        LISTED,
        /** Its restore fails with advice, and nothing has to be removed. */
        NOT_STARTED
    }

    /** @param told what the author must read; empty if the kit works */
    record Attempt(String file, Verdict verdict, String told, String text) {
        String kit() {
            return file.replaceFirst("[./].*", "");
        }

        @Override
        public String toString() {
            return file;
        }
    }

    private static final String JS_HELPER = """
            function shopctl(ctx, verb) {
              if (!ctx.exec(['SHOPCTL', verb]).ok) throw new Error(verb + ' failed');
            }
            """;
    private static final String JS = JS_HELPER + """
            export const restore = (ctx) => shopctl(ctx, 'start');
            export const remove = (ctx) => shopctl(ctx, 'stop');
            """;
    private static final String JS_CHECK = "export const quickCheck = (ctx) => ctx.exec(['SHOPCTL', 'status']).ok;\n";
    private static final String JS_OBJECT = """
            {
              restore: (ctx) => shopctl(ctx, 'start'),
              remove: (ctx) => shopctl(ctx, 'stop'),
              quickCheck: (ctx) => ctx.exec(['SHOPCTL', 'status']).ok,
            };
            """;
    private static final String PYTHON = """
            def shopctl(ctx, verb):
                if not ctx.exec(['SHOPCTL', verb]).ok:
                    raise RuntimeError(verb + ' failed')
            def restore(ctx): shopctl(ctx, 'start')
            def remove(ctx): shopctl(ctx, 'stop')
            """;
    private static final String SYSTEM = "import os, subprocess, urllib.request\nkit = {'python': 'system'}\n";
    private static final String CHECK_CALL = SYSTEM + """
            def restore(ctx): subprocess.check_call(['SHOPCTL', 'start'])
            def remove(ctx): subprocess.check_call(['SHOPCTL', 'stop'])
            """;
    private static final String CANNOT_NOTICE = "cannot notice a dead service";

    static final List<Attempt> ALL = List.of(
            works("return-exec.js", arrows("ctx.exec(['SHOPCTL', 'VERB'])")),
            works("return-ok.js", arrows("ctx.exec(['SHOPCTL', 'VERB']).ok")),
            works("exit-codes.js", arrows("ctx.exec(['SHOPCTL', 'VERB']).exitCode")),
            works("exec-file.js", arrows("ctx.exec('SHOPCTL', ['VERB'])")),
            works("exec-string.js", """
                    export function restore(ctx) { return ctx.exec('SHOPCTL start'); }
                    export function remove(ctx) { ctx.exec("SHOPCTL 'stop'"); }
                    """ + JS_CHECK),
            works("unawaited.js", "async " + JS_HELPER + """
                    export function restore(ctx) { shopctl(ctx, 'start'); }
                    export function remove(ctx) { shopctl(ctx, 'stop'); }
                    """ + JS_CHECK),
            works("fetch.js", JS + """
                    export const quickCheck = async (ctx) =>
                      ctx.exec(['SHOPCTL', 'status']).ok || (await fetch('http://127.0.0.1:CLOSED/')).ok;
                    """),
            works("export-default.js", JS_HELPER + "export default " + JS_OBJECT),
            works("module-exports.js", JS_HELPER + "module.exports = " + JS_OBJECT),
            works(
                    "check-call.py",
                    CHECK_CALL + "def quick_check(ctx): return subprocess.check_call(['SHOPCTL', 'status']) == 0"),
            works("return-run.py", SYSTEM + defs("subprocess.run(['SHOPCTL', 'VERB'])")),
            works("return-result.py", defs("ctx.exec('SHOPCTL VERB')")),
            works("os-system-code.py", SYSTEM + """
                    def restore(): return os.system('SHOPCTL start')
                    def remove(): return os.system('SHOPCTL stop')
                    def quick_check(): return os.system('SHOPCTL status') == 0
                    """),
            works("sys-exit.py", "import sys\n" + defs("sys.exit(ctx.exec(['SHOPCTL', 'VERB']).exit_code)")),
            works("urlopen.py", CHECK_CALL + """
                    def quick_check(ctx):
                        return os.path.exists(os.path.dirname('SHOPCTL') + '/running') or urllib.request.build_opener(
                            urllib.request.ProxyHandler({})).open('http://127.0.0.1:CLOSED/').status == 200
                    """),
            works("popen.py", SYSTEM + """
                    def restore(ctx): return subprocess.Popen(['SHOPCTL', 'start']).wait()
                    def remove(ctx): subprocess.Popen(['SHOPCTL', 'stop']).wait()
                    def quick_check(ctx): return subprocess.call(['SHOPCTL', 'status']) == 0
                    """),
            works("init-no-usage", "#!/bin/sh\ncase \"$1\" in\n  start|stop|status) SHOPCTL \"$1\" ;;\nesac\n"),
            works("init-script", """
                    #!/bin/sh
                    case "$1" in
                      start|stop|status) SHOPCTL "$1" ;;
                      *) echo "Usage: $0 {start|stop|status}" >&2; exit 2 ;;
                    esac
                    """),
            works("lsb-status", """
                    #!/bin/sh
                    case "$1" in
                      restore|recover) SHOPCTL start ;;
                      remove) SHOPCTL stop ;;
                      quickCheck) SHOPCTL status ;;
                    esac
                    """),
            works("lifekeeper/", "#!/bin/sh\nexec SHOPCTL VERB\n"),
            warned(
                    "check-throws.js",
                    CANNOT_NOTICE,
                    JS + "export function quickCheck(ctx) { shopctl(ctx, 'status'); return true; }"),
            warned(
                    "no-return.js",
                    "must return true",
                    JS + "export function quickCheck(ctx) { ctx.exec(['SHOPCTL', 'status']); }"),
            warned(
                    "always.js",
                    "said healthy before",
                    JS + "export const quickCheck = (ctx) => !!ctx.exec(['SHOPCTL', 'status']);"),
            warned(
                    "process-env.js",
                    "ctx.parameters",
                    JS + "export const quickCheck = (ctx) => ctx.tcpConnect('127.0.0.1', process.env.PORT);"),
            warned(
                    "snake-case.js",
                    "write ctx.tcpConnect",
                    JS + "export const quickCheck = (ctx) => ctx.tcp_connect('127.0.0.1', CLOSED);"),
            warned(
                    "camel-case.py",
                    "write ctx.tcp_connect",
                    PYTHON + "def quickCheck(ctx): return ctx.tcpConnect('127.0.0.1', CLOSED)"),
            listed(
                    "def-status.py",
                    "add def quick_check(ctx); ark does not call status",
                    PYTHON + "def status(ctx): return True"),
            listed(
                    "require.js",
                    "such as ctx.exec",
                    "const { execSync } = require('child_process');\nexports.restore = () => {};"),
            listed(
                    "node-import.js",
                    "no modules of Node.js or npm, such as node:child_process: at node-import.js:1",
                    "import { execSync } from 'node:child_process';\n" + JS),
            listed(
                    "main.py",
                    "to run it as a program, rename it to main",
                    "#!/usr/bin/env python3\nif __name__ == '__main__':\n    pass\n"),
            listed("forward", "may not understand its first argument", "#!/bin/sh\nexec SHOPCTL \"$1\"\n"),
            listed(
                    "no-dispatch.sh",
                    "may not understand its first argument",
                    "#!/bin/sh\nrestore() { SHOPCTL start; }\n"),
            listed("java-type.js", "write the kit as a jar", "const Runtime = Java.type('java.lang.Runtime');\n" + JS),
            listed("main-with-kit.py", "remove the extension", "#!/usr/bin/env python3\nkit = {}\n"),
            listed("shop.bash", "rename it to shop", "#!/bin/bash\n"),
            new Attempt(
                    "os-system.py", Verdict.NOT_STARTED, "ctx.exec", "import os\n" + defs("os.system('SHOPCTL VERB')")),
            new Attempt(
                    "pipe.js", Verdict.NOT_STARTED, "['sh', '-c', COMMAND]", arrows("ctx.exec('SHOPCTL VERB | cat')")),
            new Attempt(
                    "wrong-path.js",
                    Verdict.NOT_STARTED,
                    "start failed",
                    JS.replace("SHOPCTL", "SHOPCTL.typo") + JS_CHECK));

    private FirstAttempts() {}

    private static Attempt works(String file, String text) {
        return new Attempt(file, Verdict.WORKS, "", text);
    }

    private static Attempt warned(String file, String told, String text) {
        return new Attempt(file, Verdict.WARNED_AT_RESTORE, told, text);
    }

    private static Attempt listed(String file, String told, String text) {
        return new Attempt(file, Verdict.LISTED, told, text);
    }

    private static String arrows(String call) {
        return actions("export const %s = (ctx) => %s;\n", call);
    }

    private static String defs(String call) {
        return actions("def %s(ctx): return %s\n", call);
    }

    private static String actions(String line, String call) {
        return line.formatted("restore", call.replace("VERB", "start"))
                + line.formatted("remove", call.replace("VERB", "stop"))
                + line.formatted("quickCheck", call.replace("VERB", "status"));
    }
}
