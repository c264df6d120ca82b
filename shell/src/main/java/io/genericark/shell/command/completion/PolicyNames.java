package io.genericark.shell.command.completion;

import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.syntax.PolicyGroup;
import io.genericark.shell.command.syntax.PolicyTable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Policies as {@code NAME=}, and after that the words that such a policy accepts; for completion. */
public record PolicyNames(Ark ark) implements DescribedNames {
    @Override
    public Map<String, String> described() {
        var names = new LinkedHashMap<String, String>();
        PolicyTable.rows()
                .forEach(row -> values(row)
                        .forEach(word -> names.put(
                                word,
                                word.endsWith("=")
                                        ? row.help().split("\n", 2)[0].replace("`", "")
                                        : "")));
        return names;
    }

    private Stream<String> values(PolicyGroup.Row<?, ?> row) {
        var name = row.name() + "=";
        var choices = row.type().choices();
        return !choices.isEmpty() && ark.begun().startsWith(name)
                ? choices.stream().map(name::concat)
                : Stream.of(name);
    }
}
