package io.genericark.kitclient.protocol;

import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.logging.OutputFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The settings of a kit-host.
 *
 * @param node the node's name
 * @param peers the other nodes of the cluster
 * @param scripts the directories of script kits
 * @param plugins the directories of kit jars
 * @param work the directory for the output of scripts; created when missing
 * @param releaseDir the directory for the release steps of resources
 * @param secrets the directory of secrets; need not exist
 * @param state the directory for the state that resources keep on this node; created when missing
 * @param adapters the settings for kits that are created on demand
 * @param longestCall the timeout for one external call of a kit
 * @param python the interpreter for Python files
 */
public record HostSettings(
        String node,
        List<PeerNode> peers,
        ScriptDirectories scripts,
        PluginDirectories plugins,
        Path work,
        Path releaseDir,
        Path secrets,
        Path state,
        AdapterSettings adapters,
        Duration longestCall,
        Python python) {

    private static final JsonMapper JSON = JsonMapper.shared();

    public HostSettings {
        peers = List.copyOf(peers);
    }

    /** The file of {@link io.genericark.release.CallsInFlight}. */
    public Path callsFile() {
        return work.resolve("calls-end");
    }

    /** The directory for what daemons print, next to that of the resources' state. */
    public Path output() {
        return state.resolveSibling(OutputFiles.DIRECTORY);
    }

    /** Exists while the node's resources need nothing but programs, so that the next kit-host can be smaller. */
    public Path programsOnlyFile() {
        return adapters.state().resolve("programs-only");
    }

    /** The settings of a kit-host that runs only this kit, next to the node's own. */
    public HostSettings only(String kit, Path ownWork) {
        return new HostSettings(
                node,
                peers,
                new ScriptDirectories(scripts.own(), scripts.shipped(), Set.of(kit)),
                plugins,
                ownWork,
                releaseDir,
                secrets,
                state,
                adapters,
                longestCall,
                python);
    }

    /** The settings as one command-line argument. */
    public String toArgument() {
        return JSON.writeValueAsString(this);
    }

    /**
     * Parses the output of {@link #toArgument}.
     *
     * @throws IllegalArgumentException when it is anything else
     */
    public static HostSettings ofArgument(String argument) {
        try {
            return JSON.readValue(argument, HostSettings.class);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("not the settings of a kit-host: " + e.getOriginalMessage(), e);
        }
    }
}
