package io.genericark.shell.command.cluster;

import io.genericark.keys.NewKeyFile;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "key",
        description = "Writes a new random cluster key into a file that only its owner can read.",
        footer = {
            "",
            "Each node needs a copy; ark.cluster.key-file is its path.",
            "To replace the key of a running cluster: docs/operate/security.md"
        })
final class ClusterKeyCommand extends Subcommand implements Callable<Integer> {
    private record Made(String file) {}

    @Parameters(paramLabel = "FILE", description = "path of the new file, such as /etc/ark/cluster.key")
    private Path file = Path.of("");

    @Option(names = "--overwrite", description = "replace an existing file; its key is lost")
    private boolean overwrite;

    @Override
    public Integer call() {
        write();
        print(
                () -> file + "\n",
                () -> Json.document("ark.cluster-key/1", new Made(file.toString())),
                () -> List.of(file.toString()));
        printErr(
                "Next: copy it to every other node of a new cluster, for example: scp -p {} NODE:{}. To replace the key of a running cluster: docs/operate/security.md",
                file,
                file.toAbsolutePath());
        return Exit.OK.code();
    }

    private void write() {
        try {
            if (overwrite) {
                NewKeyFile.overwrite(file);
            } else {
                NewKeyFile.create(file);
            }
        } catch (FileAlreadyExistsException e) {
            throw Exit.REFUSED.failure(
                    "{} already exists and a cluster may use its key; nothing was written. Next: choose another"
                            + " name, or add --overwrite",
                    file);
        } catch (NoSuchFileException e) {
            var directory = file.toAbsolutePath().getParent();
            throw Exit.FAILED.failure("the directory {} does not exist. Next: mkdir -p {}", directory, directory);
        } catch (IOException e) {
            throw Exit.FAILED.failure("cannot write the key: {}", e);
        }
    }
}
