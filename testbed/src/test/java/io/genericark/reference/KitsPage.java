package io.genericark.reference;

import io.genericark.api.Ability;
import io.genericark.authoring.KitPage;
import io.genericark.kitclient.protocol.KitInfo;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;

/** Generates {@code kits.md} from what {@code ark kit docs} prints for each kit. */
final class KitsPage {
    private static final String INTRODUCTION = """
            # Kits

            A kit starts, stops and checks one kind of resource. This page lists the kits that come with Generic ARK.
            `ark kit docs KIT` prints the same facts for any kit, including your own.

            Pass parameters to `ark resource create` or `ark resource set` as `NAME=VALUE`, or as `NODE/NAME=VALUE` for one node only.
            A kit's timeouts are the defaults of the resource's timeout [policies](policies.md).
            To use an installed OCF agent or a systemd unit as a kit, see [Adapters](../kits/adapters.md).

            """;

    private KitsPage() {}

    static ReferencePage generate(List<KitInfo> kits) {
        var index = new StringBuilder(ReferencePage.header("kit", "purpose"));
        var sections = new StringBuilder();
        for (var kit : kits.stream()
                .sorted(Comparator.comparing(each -> each.descriptor().name()))
                .toList()) {
            index.append(ReferencePage.row(
                    ReferencePage.link(kit.descriptor().name()),
                    kit.descriptor().summary()));
            sections.append('\n').append(section(kit));
        }
        return new ReferencePage("kits.md", "the descriptors of the kits", INTRODUCTION + index + sections);
    }

    /** A kit that only fences is not used for resources, so their actions and commands do not apply. */
    private static String page(KitInfo kit) {
        var page = KitPage.of(kit);
        if (!kit.abilities().contains(Ability.FENCE) || kit.abilities().contains(Ability.QUICK_CHECK)) {
            return page;
        }
        return page.replaceFirst("(?s)## Actions.*?It also supports", "It supports")
                .replaceFirst("ark kit test .*\nark resource create TAG --kit ", "ark cluster set fencing ")
                .replace(" --param ", " NODE/");
    }

    /** A kit's section. Only its name stays a heading, so that the anchor is stable: the version would change with every release. */
    private static String section(KitInfo kit) {
        var name = kit.descriptor().name();
        var guide = "kits/" + name + ".md";
        var hasGuide = Files.exists(ReferencePage.ROOT.resolve("docs").resolve(guide));
        return "#"
                + page(kit)
                        .replaceFirst(
                                "(?m)^Version .*\n\n",
                                hasGuide ? "See also [how " + name + " works](../" + guide + ").\n\n" : "")
                        .replaceFirst(
                                "(?s)## Permissions\n\n```json\n.*?```\n",
                                "`ark kit iam " + name + "` prints the IAM policy that the kit needs.\n")
                        .replaceAll("(?m)^## (.*)", "**$1**");
    }
}
