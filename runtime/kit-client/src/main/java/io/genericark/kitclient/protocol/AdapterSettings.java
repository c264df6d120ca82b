package io.genericark.kitclient.protocol;

import java.nio.file.Path;

/**
 * The settings of adapters on this machine.
 *
 * @param ocfRoot where OCF is installed; agents are in {@code resource.d/PROVIDER/NAME} below it; need not exist
 * @param systemctl the program: an absolute path, or a name in PATH
 * @param work files of agents that need not survive a reboot; created when missing
 * @param state files that survive a reboot, such as flags and commands of the runtime; on a file system that allows programs to
 *     run (unlike {@code /run}); created when missing
 * @param releaseScripts for the scripts that release steps run, where whoever releases holds them in memory too
 */
public record AdapterSettings(Path ocfRoot, String systemctl, Path work, Path state, Path releaseScripts) {

    /** Creates settings that keep the release scripts inside the state directory. */
    public AdapterSettings(Path ocfRoot, String systemctl, Path work, Path state) {
        this(ocfRoot, systemctl, work, state, state.resolve("release"));
    }

    /** Makes all paths absolute. */
    public AdapterSettings {
        ocfRoot = ocfRoot.toAbsolutePath();
        work = work.toAbsolutePath();
        state = state.toAbsolutePath();
        releaseScripts = releaseScripts.toAbsolutePath();
    }

    /** Settings with the OCF agents and systemctl in their usual places. */
    public static AdapterSettings usual(Path work, Path state) {
        return new AdapterSettings(
                Path.of("/usr/lib/ocf"), "systemctl", work.resolve("adapters"), state.resolve("kits"));
    }

    /** The directory of the Pacemaker commands that agents call. */
    public Path pacemakerCommands() {
        return state.resolve("pacemaker");
    }

    /** The directory of the Pacemaker commands for resources that are promoted. */
    public Path promotableCommands() {
        return state.resolve("pacemaker-promotable");
    }
}
