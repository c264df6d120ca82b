package io.genericark.kitclient.plugins;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the helpers of a shipped kit without running it. Knows the forms that those kits use: {@code import a.b},
 * {@code from a import b, c} and {@code import ... from './a.js'}, each on one line. Every start of a kit-host reads all shipped kits, and this is quicker than
 * {@code KitSources}. Blocks while files are read.
 */
public final class ShippedImports {
    private static final Pattern IMPORT = Pattern.compile("(?m)^ *(?:from ([\\w.]+) )?import ([\\w., ]+)");

    private static final Pattern IN_JAVASCRIPT = Pattern.compile("(?m)^import .* from '\\./([\\w.-]+)';");

    private ShippedImports() {}

    /** The files in and below the kit's directory that it imports, directly or not. Empty for a kit of executables. */
    public static SortedSet<Path> of(Path kit) throws IOException {
        var found = new TreeSet<Path>();
        var unread = new ArrayDeque<Path>();
        boolean isPython = kit.toString().endsWith(".py");
        if (isPython || kit.toString().endsWith(".js") || kit.toString().endsWith(".mjs")) {
            unread.add(kit);
        }
        while (!unread.isEmpty()) {
            var source = Files.readString(unread.remove(), StandardCharsets.ISO_8859_1);
            for (var name : isPython ? pythonFiles(source) : javaScriptFiles(source)) {
                var file = kit.resolveSibling(name);
                if (Files.isRegularFile(file) && !file.equals(kit) && found.add(file)) {
                    unread.add(file);
                }
            }
        }
        return found;
    }

    private static List<String> javaScriptFiles(String source) {
        return IN_JAVASCRIPT
                .matcher(source)
                .results()
                .map(line -> String.valueOf(line.group(1)))
                .toList();
    }

    /** The file of every name that may be a module. */
    private static List<String> pythonFiles(String source) {
        var modules = new ArrayList<String>();
        for (var line = IMPORT.matcher(source); line.find(); ) {
            var parent = line.group(1);
            if (parent != null) {
                modules.add(parent);
            }
            for (var imported : String.valueOf(line.group(2)).split(",", -1)) {
                var name = imported.strip().split(" ", -1)[0];
                modules.add(parent == null ? name : parent + "." + name);
            }
        }
        modules.removeIf(name -> name.startsWith("."));
        return modules.stream().map(name -> name.replace('.', '/') + ".py").toList();
    }
}
