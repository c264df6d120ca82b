package io.genericark.shell.command.vip;

import io.genericark.core.Tag;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.UserFile;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "snapshot",
        description = {
            "Saves what the kit of a VIP observes: tables, attachments, interfaces, filters. Read-only; works on any node.",
            "Use it anywhere with ark vip plan, verify and trace: --from-snapshot FILE --to NODE."
        })
final class VipSnapshotCommand extends Subcommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Parameters(index = "1", paramLabel = "FILE", description = "must not exist yet")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        if (Files.exists(file)) {
            throw UserFile.taken(file);
        }
        var snapshot = snapshot();
        try {
            Files.writeString(file, Inspections.snapshot(ark(), snapshot, tag), StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw UserFile.unwritten(file, e);
        }
        print(
                () -> translate("wrote {}\nNext: ark vip plan --from-snapshot {} --to NODE", file, file) + "\n",
                () -> Json.document("ark.vip-snapshot/1", snapshot, "file", file.toString()),
                () -> List.of(file.toString()));
        return Exit.OK.code();
    }
}
