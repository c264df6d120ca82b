package io.genericark.kithost.script;

import io.genericark.api.KitContext;
import io.genericark.api.LetGoStep;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kithost.adapter.ReleaseScript;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.child.ActionProcesses;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The release step of an init script of the type {@code managed}. */
final class InitScriptRelease {

    /**
     * The release step for an init script. It tolerates a failed stop: the guard has killed the service's processes by
     * then, and many scripts fail to stop what is already stopped.
     */
    private static final String STOP = """
            cd "${ARK_SCRIPT%/*}/" || exit
            "$ARK_SCRIPT" stop && exit 0
            code=$?
            "$ARK_SCRIPT" status
            status=$?
            # 0 is running, 4 is unknown, and from 126 on the script did not run to its end
            if [ $status -eq 0 ] || [ $status -eq 4 ] || [ $status -ge 126 ]; then exit $code; fi
            """;

    private InitScriptRelease() {}

    /** Writes the step, which runs the script with the variables that identify the resource. */
    static LetGoStep step(Path script, HostContext ctx) {
        return withVariables(script, ctx).lines(STOP).write(ctx.releaseScripts(), ctx.tag());
    }

    /** The beginning of a release script, which exports the resource's variables, and {@code script} as {@code ARK_SCRIPT}. */
    static ReleaseScript withVariables(Path script, HostContext ctx) {
        Map<String, Path> secrets = new HashMap<>();
        MarkedContext.secretParameters(ctx).forEach((name, file) -> secrets.put(ActionProcesses.variable(name), file));
        Map<String, String> environment = environment(script, ctx);
        environment.keySet().removeAll(secrets.keySet());
        return new ReleaseScript().environment(environment).secrets(secrets);
    }

    private static Map<String, String> environment(Path script, KitContext ctx) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "ARK_SCRIPT", script.toString(),
                "ARK_TAG", ctx.tag(),
                "ARK_ID", ctx.id(),
                "ARK_NODE", ctx.node(),
                "ARK_ACTION", "remove"));
        ctx.parameters().asTexts().forEach((name, text) -> environment.put(ActionProcesses.variable(name), text));
        return environment;
    }
}
