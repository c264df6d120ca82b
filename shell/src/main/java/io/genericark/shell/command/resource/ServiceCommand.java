package io.genericark.shell.command.resource;

import io.genericark.core.Tag;
import io.genericark.core.command.Command.RenameService;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "service", description = "Names services. To start, stop or move one, give its name in place of a tag.")
public final class ServiceCommand extends Subcommand {

    @Command(
            name = "rename",
            description = "Gives the service of TAG a name, which it keeps when parts are added or stopped.")
    int rename(
            @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class) Tag tag,
            @Parameters(paramLabel = "NAME", description = "the new name; the rules for tags apply") Tag name) {
        return submitter().now(new RenameService(tag, name));
    }
}
