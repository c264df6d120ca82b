package io.genericark.testbed;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A section of {@code comparison/kits.txt}, which explains its format.
 *
 * @param words those that follow its name
 * @param files their texts by their paths
 */
record ComparedKit(String name, List<String> words, Map<String, String> files) {

    /** The name of the section that has no kit, but the files for {@code commands.txt}. */
    static final String COMMANDS = "commands";

    /** The name of what precedes the first section, which every run needs. */
    private static final String SHARED = "";

    static List<ComparedKit> all() throws IOException {
        return sections().stream()
                .filter(kit -> !List.of(SHARED, COMMANDS).contains(kit.name))
                .toList();
    }

    /** Gives the node these kits, and the files that all kits and the commands need. */
    static void install(List<ComparedKit> kits, ServiceLab lab, TestNode node) throws IOException {
        for (var section : sections()) {
            if (kits.contains(section) || List.of(SHARED, COMMANDS).contains(section.name)) {
                section.install(lab, node);
            }
        }
    }

    private void install(ServiceLab lab, TestNode node) throws IOException {
        for (var entry : files.entrySet()) {
            var file = node.home().resolve(lab.filled(entry.getKey()));
            var text = entry.getValue();
            var fileName = String.valueOf(file.getFileName());
            if (!fileName.contains(".") || fileName.endsWith(".sh")) {
                lab.program(file, text.isEmpty() ? "" : "#!/bin/sh\n" + text);
            } else {
                Files.createDirectories(file.resolveSibling(""));
                Files.writeString(file, lab.filled(text));
            }
        }
    }

    private static List<ComparedKit> sections() throws IOException {
        var sections = new ArrayList<ComparedKit>();
        for (var section : Files.readString(ReleaseResults.file("kits.txt")).split("(?m)^== ", -1)) {
            var parts = section.replaceAll("(?m)^(# ---- .*)?\n", "").split("(?m)^-- ", -1);
            var heading = sections.isEmpty()
                    ? List.of(SHARED)
                    : List.of(firstLine(parts[0]).split(" ", -1));
            var files = new LinkedHashMap<String, String>();
            for (var part : List.of(parts).subList(1, parts.length)) {
                files.put(firstLine(part), part.substring(part.indexOf('\n') + 1));
            }
            sections.add(new ComparedKit(heading.getFirst(), heading.subList(1, heading.size()), files));
        }
        return sections;
    }

    private static String firstLine(String text) {
        return text.substring(0, text.indexOf('\n'));
    }

    /** What {@code ark resource create} calls it. */
    String kit() {
        return words.stream()
                .filter(word -> word.startsWith("kit="))
                .map(word -> word.substring("kit=".length()))
                .findFirst()
                .orElse(name);
    }

    boolean isMain() {
        return words.contains("main");
    }

    boolean isHook() {
        return words.contains("hook");
    }

    boolean isHarmfulOnStandby() {
        return words.contains("standby");
    }

    boolean meets(KitEvent event) {
        return event != KitEvent.BROKEN_TARGET || words.contains(event.word());
    }
}
