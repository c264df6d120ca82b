package io.genericark.shell.command.kit;

import io.genericark.authoring.KitPage;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.LocalKits;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.Exit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "docs", description = "Prints the documentation of a kit as Markdown: parameters, timeouts, abilities.")
final class KitDocsCommand extends Subcommand implements Callable<Integer> {
    private record Docs(String kit, String markdown) {}

    @Parameters(paramLabel = "KIT", completionCandidates = LocalKits.Names.class, description = "kit name or file")
    private String kit = "";

    @Mixin
    private LocalKits kits = new LocalKits();

    @Override
    public Integer call() throws InterruptedException {
        var found = kits.of(kit, ark()).find();
        var page = KitPage.of(found);
        var name = found.descriptor().name();
        print(() -> page, () -> Json.document("ark.kit-docs/1", new Docs(name, page)), () -> List.of(name));
        return Exit.OK.code();
    }
}
