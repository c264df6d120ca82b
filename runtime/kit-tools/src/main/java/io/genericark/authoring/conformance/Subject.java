package io.genericark.authoring.conformance;

import io.genericark.kitclient.protocol.Python;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The kit and the resource under test.
 *
 * @param kit the kit's name, with or without its file extension
 * @param id the resource's id; the tag when empty
 * @param parameters the resource's parameters
 * @param second the parameters in which a second resource of the kit differs; empty for ports only
 * @param scripts directory of script kits; need not exist
 * @param plugins directory of kit jars; need not exist
 * @param secrets directory of secrets; need not exist
 * @param breaking a command that makes the resource fail from outside; empty to kill its processes
 * @param pidFile contains the process id of the service
 * @param python the interpreter for Python files
 * @param hindering a command after which only the next restore may fail, while the resource goes on working; empty if there is none
 */
public record Subject(
        String kit,
        String id,
        SortedMap<String, String> parameters,
        SortedMap<String, String> second,
        Path scripts,
        Path plugins,
        Path secrets,
        List<String> breaking,
        Optional<Path> pidFile,
        Python python,
        List<String> hindering) {

    /** Creates a subject without a {@code hindering} command. */
    public Subject(
            String kit,
            String id,
            SortedMap<String, String> parameters,
            SortedMap<String, String> second,
            Path scripts,
            Path plugins,
            Path secrets,
            List<String> breaking,
            Optional<Path> pidFile,
            Python python) {
        this(kit, id, parameters, second, scripts, plugins, secrets, breaking, pidFile, python, List.of());
    }

    public Subject {
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        second = Collections.unmodifiableSortedMap(new TreeMap<>(second));
        breaking = List.copyOf(breaking);
        hindering = List.copyOf(hindering);
    }

    /** A resource whose processes are found by their mark. */
    public static Subject of(String kit, Map<String, String> parameters, Path scripts, Path plugins) {
        return new Subject(
                kit,
                "",
                new TreeMap<>(parameters),
                new TreeMap<>(),
                scripts,
                plugins,
                scripts.resolveSibling("secrets"),
                List.of(),
                Optional.empty(),
                Python.AUTO);
    }
}
