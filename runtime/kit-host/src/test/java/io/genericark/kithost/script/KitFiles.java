package io.genericark.kithost.script;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs the files of the kit {@code filesystem} for one resource without a kit-host, to see what they print. Immutable.
 *
 * @param prefix the command that runs them
 */
record KitFiles(String tag, Map<String, String> parameters, List<String> prefix) {

    static final Path ROOT = Path.of(String.valueOf(System.getProperty("ark.root", "..")));

    /** The exit code, and standard output and standard error together. */
    record Ending(int exitCode, String said) {}

    KitFiles(String tag, Map<String, String> parameters) {
        this(tag, parameters, List.of());
    }

    KitFiles with(String name, String value) {
        Map<String, String> changed = new HashMap<>(parameters);
        changed.put(name, value);
        return new KitFiles(tag, changed, prefix);
    }

    /** With these variables in the environment of every action. */
    KitFiles told(Map<String, String> variables) {
        List<String> longer = new ArrayList<>(prefix);
        longer.add("env");
        variables.forEach((name, value) -> longer.add(name + "=" + value));
        return new KitFiles(tag, parameters, longer);
    }

    Ending run(String action) throws IOException, InterruptedException {
        return run(action, Map.of());
    }

    /** With more variables in its environment. */
    Ending run(String action, Map<String, String> variables) throws IOException, InterruptedException {
        Path file = ROOT.resolve("scripts/filesystem").resolve(action);
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(file.toAbsolutePath().toString(), "-t", tag, "-i", tag));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        parameters.forEach((name, value) -> builder.environment()
                .put("ARK_PARAM_" + name.toUpperCase(Locale.ROOT).replace('-', '_'), value));
        builder.environment().putAll(variables);
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ending(process.waitFor(), said.strip());
    }
}
