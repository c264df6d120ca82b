package io.genericark.authoring;

import io.genericark.api.Ability;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterSpec.Bounds;
import io.genericark.api.ParameterType;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The documentation of a kit as Markdown, generated from its descriptor. Pure. */
public final class KitPage {

    private KitPage() {}

    public static String of(KitInfo kit) {
        KitDescriptor said = kit.descriptor();
        StringBuilder page = new StringBuilder("# " + said.name() + "\n\n");
        if (!said.summary().isBlank()) {
            page.append(sentence(said.summary())).append("\n\n");
        }
        page.append("Version ")
                .append(said.version())
                .append(", from `")
                .append(Path.of(kit.source()).getFileName())
                .append("`.\n\n## Parameters\n\n")
                .append(parameters(said.parameters()))
                .append("\n## Actions\n\n")
                .append(type(kit))
                .append("| action | timeout | |\n|---|---|---|\n");
        action(page, "restore", said.timeouts().restore(), KitAction.RESTORE.summary());
        action(page, "remove", said.timeouts().remove(), summary(kit, KitAction.REMOVE));
        action(
                page,
                "quickCheck",
                said.timeouts().quickCheck(),
                can(kit, Ability.QUICK_CHECK)
                        ? summary(kit, KitAction.QUICK_CHECK)
                        : "missing: the resource is not monitored");
        action(
                page,
                "recover",
                said.timeouts().recover(),
                can(kit, Ability.RECOVER)
                        ? KitAction.RECOVER.summary()
                        : "left to ark, which stops the service and starts it again");
        if (said.timeouts().release().isPositive()) {
            action(page, "release", said.timeouts().release(), "what the guard runs when the node loses its lease");
        }
        if (!kit.needs().isEmpty()) {
            page.append("\nNeeds from the runtime: ")
                    .append(String.join(", ", kit.needs()))
                    .append(".\n");
        }
        more(kit)
                .ifPresent(abilities ->
                        page.append("\nIt also supports: ").append(abilities).append(".\n"));
        if (!kit.policy().isEmpty()) {
            page.append("\n## Permissions\n\n```json\n").append(kit.policy()).append("```\n");
        }
        return page.append("\n## Use\n\n```\n")
                .append(use(said))
                .append("\n```\n")
                .toString();
    }

    private static String type(KitInfo kit) {
        return switch (ServiceType.declaredBy(kit.abilities())) {
            case UNDECLARED -> "";
            case DAEMON -> "Its type is `daemon`: ark supervises the processes that `restore` leaves.\n\n";
            case MANAGED -> "Its type is `managed`: something else on the node keeps the service.\n\n";
            case EXTERNAL -> "Its type is `external`: nothing on the node has to end.\n\n";
        };
    }

    private static String summary(KitInfo kit, KitAction action) {
        if (!kit.leftToArk().contains(action)) {
            return action.summary();
        } else if (!can(kit, Ability.DAEMON)) {
            return "not needed";
        }
        return action == KitAction.REMOVE
                ? "left to ark, which signals the processes and waits for their end"
                : "left to ark, which checks only that a process is left";
    }

    private static boolean can(KitInfo kit, Ability ability) {
        return kit.abilities().contains(ability);
    }

    private static String sentence(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }

    private static void action(StringBuilder page, String name, Duration timeout, String does) {
        page.append("| `%s` | %s | %s |\n".formatted(name, time(timeout.toMillis()), does));
    }

    private static String parameters(List<ParameterSpec> specs) {
        if (specs.isEmpty()) {
            return "None.\n";
        }
        return specs.stream()
                .map(spec -> "| `%s` | %s | %s | %s | %s |\n"
                        .formatted(
                                spec.name(),
                                spec.type().name().toLowerCase(Locale.ROOT),
                                given(spec),
                                accepted(spec),
                                cell(spec.help())))
                .collect(Collectors.joining("", "| name | type | default | accepts | |\n|---|---|---|---|---|\n", ""));
    }

    private static String given(ParameterSpec spec) {
        return spec.requirement() == ParameterSpec.Requirement.REQUIRED
                ? "**required**"
                : spec.defaultText().map(text -> "`" + cell(text) + "`").orElse("");
    }

    private static String accepted(ParameterSpec spec) {
        return switch (spec.bounds()) {
            case Bounds.Any any -> "";
            case Bounds.Range(long min, long max) -> range(spec, min, max);
            case Bounds.OneOf(List<String> values) ->
                values.stream().map(value -> "`" + cell(value) + "`").collect(Collectors.joining(", "));
        };
    }

    private static String range(ParameterSpec spec, long min, long max) {
        String least = min == Long.MIN_VALUE ? "" : number(spec, min);
        String most = max == Long.MAX_VALUE ? "" : number(spec, max);
        if (most.isEmpty()) {
            return "at least " + least;
        }
        return least.isEmpty() ? "at most " + most : least + " to " + most;
    }

    private static String number(ParameterSpec spec, long number) {
        return spec.type() == ParameterType.DURATION ? time(number) : Long.toString(number);
    }

    private static String time(long millis) {
        return millis % 1_000 == 0 ? millis / 1_000 + " s" : millis + " ms";
    }

    private static String cell(String text) {
        return text.replace("|", "\\|").replaceAll("\\s+", " ");
    }

    private static Optional<String> more(KitInfo kit) {
        String more = kit.abilities().stream()
                .filter(ability -> ability != Ability.QUICK_CHECK && ability != Ability.RECOVER)
                .flatMap(ability -> ability == Ability.ASYNCHRONOUS_ONLY
                        ? Stream.of("no synchronous mode")
                        : KitAction.of(ability).map(KitAction::summary).stream())
                .collect(Collectors.joining(", "));
        return more.isEmpty() ? Optional.empty() : Optional.of(more);
    }

    private static String use(KitDescriptor said) {
        String required = said.parameters().stream()
                .filter(spec -> spec.requirement() == ParameterSpec.Requirement.REQUIRED)
                .map(spec -> " --param " + spec.name() + "=...")
                .collect(Collectors.joining());
        return "ark kit test " + said.name() + required + "\nark resource create TAG --kit " + said.name() + required;
    }
}
