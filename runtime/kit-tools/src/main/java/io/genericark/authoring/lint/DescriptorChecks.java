package io.genericark.authoring.lint;

import io.genericark.api.Ability;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Checks the description of a kit that can be loaded. */
final class DescriptorChecks {

    private static final Duration LEAST = Duration.ofSeconds(1);

    private DescriptorChecks() {}

    static List<LintFinding> findings(KitInfo kit) {
        Path source = Path.of(kit.source());
        Path text = Files.isDirectory(source) ? source.resolve("kit.conf") : source;
        String file = Files.exists(text) ? text.toString() : kit.source();
        List<String> lines = lines(text);
        List<LintFinding> findings = new ArrayList<>();
        KitDescriptor said = kit.descriptor();
        if (said.summary().isBlank()) {
            findings.add(LintFinding.warning(
                    file, 0, "the kit has no summary", "describe in one sentence what it puts in service"));
        }
        if (said.version().isBlank() || said.version().equals("0")) {
            findings.add(LintFinding.info(
                    file, 0, "the kit has no version", "add one, so that users can tell which version runs"));
        }
        for (ParameterSpec parameter : said.parameters()) {
            if (parameter.help().isBlank()) {
                findings.add(LintFinding.warning(
                        file,
                        line(lines, parameter.name()),
                        "parameter " + parameter.name() + " has no help",
                        "describe what it does, and its unit"));
            }
        }
        timeouts(said).forEach((action, timeout) -> {
            if (timeout.compareTo(LEAST) < 0) {
                findings.add(LintFinding.warning(
                        file,
                        line(lines, action),
                        "the timeout of " + action + " is " + timeout.toMillis() + " ms, too short for a busy machine",
                        "set it to at least 1s"));
            }
        });
        findings.addAll(abilities(kit));
        return findings;
    }

    private static List<LintFinding> abilities(KitInfo kit) {
        List<LintFinding> findings = new ArrayList<>();
        if (!TypeAdvice.hasResources(kit)) {
            return findings;
        } else if (kit.abilities().contains(Ability.EXTERNAL)
                && !kit.abilities().contains(Ability.QUICK_CHECK)) {
            return findings; // a notification has nothing to check or repair
        }
        if (!kit.abilities().contains(Ability.QUICK_CHECK)) {
            findings.add(LintFinding.warning(
                    kit.source(),
                    0,
                    "the kit has no quickCheck, so its resources are not monitored",
                    "add one that checks the service"));
        }
        return findings;
    }

    private static Map<String, Duration> timeouts(KitDescriptor said) {
        Map<String, Duration> timeouts = new LinkedHashMap<>();
        timeouts.put("restore", said.timeouts().restore());
        timeouts.put("remove", said.timeouts().remove());
        timeouts.put("quickCheck", said.timeouts().quickCheck());
        timeouts.put("recover", said.timeouts().recover());
        return timeouts;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.isRegularFile(file) ? TextFile.read(file).lines().toList() : List.of();
        } catch (IOException notText) {
            return List.of();
        }
    }

    /** The first line that declares the name; 0 when there is none. */
    private static int line(List<String> lines, String name) {
        var declared = Pattern.compile("['\"]?\\b" + Pattern.quote(name) + "\\b['\"]?\\s*[:={]");
        for (int i = 0; i < lines.size(); i++) {
            if (declared.matcher(lines.get(i)).find()) {
                return i + 1;
            }
        }
        return 0;
    }
}
