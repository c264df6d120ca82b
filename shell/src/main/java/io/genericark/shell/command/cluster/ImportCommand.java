package io.genericark.shell.command.cluster;

import io.genericark.core.Message;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.UserFile;
import io.genericark.shell.lifekeeper.LifeKeeperTranslation;
import io.genericark.shell.migration.OtherFormats;
import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.TranslationText;
import io.genericark.shell.migration.UnreadableConfigurationException;
import io.genericark.shell.pacemaker.CibTranslation;
import io.genericark.shell.session.Exit;
import io.genericark.text.UnknownEncodingException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "import",
        description = {
            "Translates the configuration of a Pacemaker or LifeKeeper cluster into commands, and prints them."
                    + " Contacts no node.",
            "Comments at the top say what is left to do. A service that lacks something is not started."
        },
        footer = {
            "",
            "On the old cluster:  cibadmin --query > old.txt                  (Pacemaker)",
            "                     /opt/LifeKeeper/bin/lcdstatus > old.txt     (LifeKeeper, where the services run)",
            "Then:                ark import old.txt > cluster.ark",
            "On the new one:      ark cluster apply cluster.ark --plan"
        })
public final class ImportCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "what cibadmin --query or lcdstatus has printed")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        var translation = read();
        print(
                () -> TranslationText.of(translation, ark().console().language()),
                () -> Json.document("ark.import/1", translation),
                translation::commands);
        var count = translation.remarks().size();
        if (count > 0) {
            printErr(
                    "note: {} in {} could not be translated exactly; the comments name them",
                    Message.of(count == 1 ? "{} thing" : "{} things", count),
                    file);
        }
        if (translation.steps().stream().anyMatch(step -> step.kind() == Step.Kind.UNSUPPORTED)) {
            printErr(
                    "warning: a part of this cluster cannot be migrated. Next: read the steps in the comments at the top");
        }
        if (!translation.held().isEmpty()) {
            var tags = translation.held().stream().flatMap(held -> held.tags().stream());
            printErr(
                    "warning: the commands do not start {}. Next: follow the steps in the comments at the top",
                    String.join(", ", tags.toList()));
        }
        return Exit.OK.code();
    }

    private Translation read() {
        try {
            var text = UserFile.read(file);
            if (text.contains("Resource hierarchies for machine")) {
                return LifeKeeperTranslation.of(text);
            }
            if (!text.isBlank() && !text.stripLeading().startsWith("<")) {
                throw OtherFormats.refusal(text);
            }
            return CibTranslation.of(text, Instant.ofEpochMilli(nowMillis()));
        } catch (UnknownEncodingException e) {
            throw Exit.FAILED.failure(String.valueOf(e.getMessage()));
        } catch (UnreadableConfigurationException e) {
            throw Exit.FAILED.failure(
                    "{} cannot be imported: {}. Next, on the old cluster: cibadmin --query > old.txt, or for"
                            + " LifeKeeper: lcdstatus > old.txt",
                    file,
                    Message.of(e));
        }
    }
}
