package io.genericark.shell.command.cluster;

import io.genericark.shell.definition.Definition;
import io.genericark.text.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The secrets of a definition. Pure.
 *
 * @param named the names of secrets, with the parameters that refer to them: their values are not in the definition
 * @param clear parameters that look like passwords and are stored in clear text
 * @param withheld those whose passwords the node has not given to this user
 */
record DefinitionSecrets(
        SortedMap<String, SortedSet<String>> named, SortedSet<String> clear, SortedSet<String> withheld) {
    static DefinitionSecrets of(Definition definition) {
        var notes = new DefinitionSecrets(new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
        for (var resource : definition.resources().values()) {
            notes.add(resource.tag(), resource.parameters());
            resource.nodeParameters().values().forEach(own -> notes.add(resource.tag(), own));
        }
        var fencing = definition.fencing();
        if (fencing != null) {
            notes.add("fencing", fencing.parameters());
            fencing.nodeParameters().values().forEach(own -> notes.add("fencing", own));
        }
        return notes;
    }

    private void add(Object tag, Map<String, String> parameters) {
        parameters.forEach((name, value) -> {
            var secret = Passwords.secretIn(value);
            if (secret.isPresent()) {
                named.computeIfAbsent(secret.get(), s -> new TreeSet<>()).add(name + " of " + tag);
            } else if (value.contains(Passwords.WITHHELD)) {
                withheld.add(name + " of " + tag);
            } else if (!Passwords.in(name, value).isEmpty()) {
                clear.add(name + " of " + tag);
            }
        });
    }

    /** What whoever uses the definition elsewhere must know; one sentence each. */
    List<String> sentences() {
        var sentences = new ArrayList<String>();
        if (!named.isEmpty()) {
            sentences.add("Secrets are here by name only. Set them with ark secret set NAME: "
                    + named.entrySet().stream()
                            .map(each -> each.getKey() + " (" + String.join(", ", each.getValue()) + ")")
                            .collect(Collectors.joining(", ")));
        }
        if (!clear.isEmpty()) {
            sentences.add("Stored in clear text in the cluster, and so here, too: " + String.join(", ", clear));
        }
        if (!withheld.isEmpty()) {
            sentences.add("Only an administrator gets these passwords, so this definition cannot be applied: "
                    + String.join(", ", withheld));
        }
        return sentences;
    }
}
