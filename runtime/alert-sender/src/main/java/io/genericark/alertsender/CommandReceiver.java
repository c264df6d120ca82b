package io.genericark.alertsender;

import com.typesafe.config.Config;
import io.genericark.alert.Alert;
import io.genericark.alert.AlertJson;
import io.genericark.messages.Language;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Runs a program, without a shell: the alert is in its environment, and as JSON on its standard input. */
final class CommandReceiver implements Receiver {
    private static final int LONGEST_VALUE = 8_000;

    private final Config settings;

    CommandReceiver(Config settings) {
        this.settings = settings;
    }

    @Override
    public void send(Alert alert, Language language) throws IOException, InterruptedException {
        var files = Files.createTempDirectory("ark-alert");
        try {
            run(alert, language, files.resolve("input"), files.resolve("output"));
        } finally {
            Files.deleteIfExists(files.resolve("input"));
            Files.deleteIfExists(files.resolve("output"));
            Files.delete(files);
        }
    }

    /**
     * Runs the command for one alert. Its input and output are files, not pipes, because a process that it leaves running
     * may keep them open.
     */
    private void run(Alert alert, Language language, Path input, Path output) throws IOException, InterruptedException {
        Files.writeString(input, AlertJson.document(alert, language) + "\n");
        var builder = new ProcessBuilder(words())
                .redirectErrorStream(true)
                .redirectInput(input.toFile())
                .redirectOutput(output.toFile());
        builder.environment().putAll(variables(alert));
        var process = builder.start();
        try {
            var code = process.waitFor();
            if (code != 0) {
                var said = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                        .strip()
                        .lines()
                        .toList();
                var what = words().getFirst() + " ended with " + code;
                throw new RefusalException(what, said.isEmpty() ? what : what + ": " + said.getLast());
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private List<String> words() {
        return settings.getValue("command").unwrapped() instanceof Iterable<?>
                ? settings.getStringList("command")
                : List.of(settings.getString("command"));
    }

    private static Map<String, String> variables(Alert alert) {
        var variables = new TreeMap<String, String>();
        variables.put("ID", alert.id());
        variables.put("KIND", alert.kind().word());
        variables.put("STATE", alert.state().name().toLowerCase(Locale.ROOT));
        variables.put("OUTCOME", alert.outcome().name().toLowerCase(Locale.ROOT));
        variables.put("SEVERITY", alert.severity().name().toLowerCase(Locale.ROOT));
        variables.put("CLUSTER", alert.cluster());
        variables.put("NODE", alert.node());
        variables.put("SUBJECT", alert.subject());
        variables.put("TEXT", alert.line());
        variables.put("NEXT", alert.next());
        variables.put("NUMBER", alert.number());
        var named = new TreeMap<String, String>();
        variables.forEach((name, value) -> {
            var text = Alert.oneLine(value);
            named.put("ARK_ALERT_" + name, text.substring(0, Math.min(text.length(), LONGEST_VALUE)));
        });
        return named;
    }
}
