package io.genericark.shell.setup;

import io.genericark.config.ConfigFile;
import io.genericark.config.ConfigProblem;
import io.genericark.config.ConfigRefusedException;
import io.genericark.core.Diagnostic;
import io.genericark.keys.KeyFileText;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.util.List;

/** Lets a configuration be checked as the node will check it: in a directory for that, with a key that nobody uses. */
public final class SettingsCheck {
    private SettingsCheck() {}

    /** Errors and warnings. Blocks on the disk. */
    public static List<Diagnostic> problems(ClusterSettings cluster, NodeEntry self) {
        var key = KeyFileText.random();
        var plan = new NodePlan(Place.MACHINE, cluster, self, key, NodePlan.Origin.GIVEN);
        try (var scratch = ScratchDirectory.make()) {
            var config = scratch.path().resolve("ark.conf");
            NewFiles.write(List.of(
                    new NewFiles.NewFile(scratch.path().resolve("trial.key"), key.secret(), NewFiles.Readers.OWNER),
                    new NewFiles.NewFile(
                            config, plan.config() + "ark.cluster.key-file = trial.key\n", NewFiles.Readers.OWNER)));
            return ConfigFile.load(config).warnings().stream()
                    .map(ConfigProblem::diagnostic)
                    .toList();
        } catch (ConfigRefusedException e) {
            return e.problems().stream().map(ConfigProblem::diagnostic).toList();
        } catch (IOException e) {
            throw Exit.FAILED.failure(
                    "the configuration could not be checked: {}. Next: check that there is space in {}",
                    e,
                    System.getProperty("java.io.tmpdir"));
        }
    }
}
