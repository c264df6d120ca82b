package io.genericark.node.kits;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest.ChangePlugin;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.PluginTrial;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.plugins.PluginFiles.State;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes this node's kit jars while it runs. A jar is tested in a separate kit-host before it is installed; the node's kit-host is then
 * replaced while it is idle, so what is in service stays in service. Blocks; one change at a time.
 */
public final class PluginChanges {
    private static final Logger LOG = LoggerFactory.getLogger(PluginChanges.class);
    private static final long RENEW_SECONDS = 180;
    private static final String OWN_USER = String.valueOf(System.getProperty("user.name"));

    private final KitHosts kitHosts;
    private final Supplier<ClusterState> state;
    private final PluginFiles files;
    private final Path work;
    private final ReentrantLock one = new ReentrantLock();

    PluginChanges(KitHosts kitHosts, Supplier<ClusterState> state, PluginDirectories plugins, Path work) {
        this.kitHosts = kitHosts;
        this.state = state;
        this.files = new PluginFiles(plugins);
        this.work = work;
    }

    /** The change is not possible; nothing was changed. */
    private static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        Refused(String why) {
            super(why);
        }
    }

    public AdminReply list() {
        try {
            var ready = kitHosts.kits();
            var all = files.list();
            return new AdminReply.PluginList(
                    all.stream().map(file -> plugin(file, ready, all)).toList());
        } catch (IOException e) {
            return new AdminReply.Failed(Failure.UNAVAILABLE, "the plugins directory cannot be read: " + e);
        }
    }

    private AdminReply.Plugin plugin(PluginFile file, FromHost.Ready ready, List<PluginFile> all) {
        var kits = kits(ready, file.path()).stream()
                .map(kit -> kit.descriptor().name())
                .toList();
        return new AdminReply.Plugin(
                file.id(),
                file.version(),
                String.valueOf(file.path().getFileName()),
                file.state().name(),
                file.requires(),
                kits,
                problem(file, ready, all, kits));
    }

    private String problem(PluginFile file, FromHost.Ready ready, List<PluginFile> all, List<String> kits) {
        if (file.state() == State.REPLACED) {
            return all.stream()
                    .filter(other -> other.id().equals(file.id()))
                    .findFirst()
                    .map(other -> other.words() + " is installed and replaces it. To use this file again: ark plugin"
                            + " uninstall " + other.id())
                    .orElseThrow();
        }
        if (!kits.isEmpty() && files.isInProgram(file) && !files.cameWithProgram(file)) {
            return "an upgrade of the program may delete it, because it is in "
                    + file.path().getParent() + ". To keep it: ark plugin upgrade " + file.path();
        }
        return ready.refused().stream()
                .filter(refused -> Path.of(refused.file()).equals(file.path()))
                .map(RefusedFile::reason)
                .collect(Collectors.joining("; "));
    }

    private static List<KitInfo> kits(FromHost.Ready ready, Path file) {
        return ready.kits().stream()
                .filter(kit -> Path.of(kit.source()).equals(file))
                .toList();
    }

    public AdminReply change(ChangePlugin change, String by) {
        if (!by.equals(OWN_USER) && !by.equals("root")) {
            return refused("only root and " + OWN_USER + ", the user that runs this node, may change its plugins, not "
                    + by + ". Next: sudo ark plugin " + change.change().word());
        }
        if (!one.tryLock()) {
            return refused("another plugin change is in progress; wait until it is done. Next: ark plugin list");
        }
        try {
            LOG.info("{} asked to {} plugin {}", by, change.change().word(), change.subject());
            var done = done(change);
            LOG.info("{}", done);
            return new AdminReply.PluginChanged(done);
        } catch (Refused | PluginTrial.Unusable e) {
            return refused(e.getMessage() + ". Nothing was changed");
        } catch (IOException e) {
            return new AdminReply.Failed(Failure.UNKNOWN, "the plugins directory could not be changed: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AdminReply.Failed(Failure.UNKNOWN, "the node is stopping");
        } finally {
            one.unlock();
        }
    }

    private static AdminReply refused(String why) {
        return new AdminReply.Failed(Failure.REFUSED, why);
    }

    private String done(ChangePlugin change) throws Refused, PluginTrial.Unusable, IOException, InterruptedException {
        return switch (change.change()) {
            case INSTALL -> install(Path.of(change.subject()));
            case UPGRADE -> upgrade(Path.of(change.subject()));
            case ENABLE -> enable(known(change.subject()));
            case DISABLE -> {
                var file = known(change.subject());
                requireUnused(kits(kitHosts.kits(), file.path()), Set.of(), "be disabled");
                requireNoDependents(file);
                files.disable(file);
                yield file.words() + " is disabled; " + renewed();
            }
            case UNINSTALL -> uninstall(known(change.subject()));
        };
    }

    private String install(Path given) throws Refused, PluginTrial.Unusable, IOException, InterruptedException {
        var file = read(given);
        var same = files.find(file.id());
        if (same.isPresent()) {
            throw new Refused(same.get().words() + " is already installed. Next: ark plugin upgrade " + given);
        }
        try (var trial = PluginTrial.of(file, files.list(), scratch())) {
            requireNewNames(trial.kits(), Optional.empty());
            files.install(trial.file());
            return file.words() + " is installed, with " + words(trial.kits()) + "; " + renewed();
        }
    }

    private String upgrade(Path given) throws Refused, PluginTrial.Unusable, IOException, InterruptedException {
        var file = read(given);
        var old = known(file.id());
        try (var trial = PluginTrial.of(file, files.list(), scratch())) {
            requireNewNames(trial.kits(), Optional.of(old.path()));
            requireUnused(kits(kitHosts.kits(), old.path()), names(trial.kits()), "be replaced by one without it");
            files.replace(old, trial.file());
            return file.words() + " replaces " + old.words() + ", with " + words(trial.kits()) + "; " + renewed();
        }
    }

    private String uninstall(PluginFile file) throws Refused, PluginTrial.Unusable, IOException, InterruptedException {
        if (files.cameWithProgram(file)) {
            throw new Refused(
                    file.words() + " came with the program, so it cannot be uninstalled. To stop using it: ark"
                            + " plugin disable " + file.id());
        }
        var replaced = files.replacedBy(file);
        if (replaced.isPresent()) {
            return revert(file, replaced.get());
        }
        requireUnused(kits(kitHosts.kits(), file.path()), Set.of(), "be uninstalled");
        requireNoDependents(file);
        files.uninstall(file);
        return file.words() + " is uninstalled; " + renewed();
    }

    /** The file that this one replaced takes over, so resources may use its kits meanwhile. */
    private String revert(PluginFile file, PluginFile replaced)
            throws Refused, PluginTrial.Unusable, IOException, InterruptedException {
        try (var trial = PluginTrial.of(replaced, files.list(), scratch())) {
            requireUnused(kits(kitHosts.kits(), file.path()), names(trial.kits()), "be uninstalled");
            files.uninstall(file);
            return file.words() + " is uninstalled, and " + replaced.words() + " in "
                    + replaced.path().getParent() + " is used again; " + renewed();
        }
    }

    private String enable(PluginFile file) throws Refused, PluginTrial.Unusable, IOException, InterruptedException {
        if (file.state() == State.ENABLED) {
            return file.words() + " is already enabled";
        }
        if (file.state() == State.REPLACED) {
            throw new Refused(
                    file.fileName() + " is replaced by an installed plugin. To use this file again: ark plugin"
                            + " uninstall " + file.id());
        }
        try (var trial = PluginTrial.of(file, files.list(), scratch())) {
            requireNewNames(trial.kits(), Optional.empty());
            files.enable(file);
            return file.words() + " is enabled, with " + words(trial.kits()) + "; " + renewed();
        }
    }

    private Path scratch() throws IOException {
        return Files.createTempDirectory(Files.createDirectories(work), "plugin-");
    }

    private static PluginFile read(Path given) throws Refused {
        if (!Files.isReadable(given)) {
            throw new Refused("cannot read " + given + ": no such file, or the node's user may not read it");
        }
        return PluginFiles.read(given);
    }

    private PluginFile known(String name) throws Refused, IOException {
        return files.find(name)
                .orElseThrow(() -> new Refused("there is no plugin " + name + " on this node. Next: ark plugin list"));
    }

    /** Kits with the same name disable each other, and one of them may be in use. */
    private void requireNewNames(List<KitInfo> kits, Optional<Path> instead) throws Refused {
        var names = names(kits);
        for (var kit : kitHosts.kits().kits()) {
            var other = instead.isEmpty() || !Path.of(kit.source()).equals(instead.get());
            if (other && names.contains(kit.descriptor().name())) {
                throw new Refused("kit " + kit.descriptor().name() + " already exists, from " + kit.source());
            }
        }
    }

    /** Without its kit a resource could be neither checked nor removed. */
    private void requireUnused(List<KitInfo> kits, Set<String> kept, String fate) throws Refused {
        for (var kit : kits) {
            var name = kit.descriptor().name();
            var users = state.get().resources().values().stream()
                    .filter(resource ->
                            resource.kit().equals(name) || resource.kit().equals(name + ".jar"))
                    .map(resource -> resource.tag().value())
                    .toList();
            if (!kept.contains(name) && !users.isEmpty()) {
                throw new Refused("kit " + name + " is used by " + String.join(", ", users) + ", so its plugin cannot "
                        + fate + ". Next: ark resource delete " + users.getFirst());
            }
        }
    }

    /** Without it, the others could no longer be loaded. */
    private void requireNoDependents(PluginFile file) throws Refused, IOException {
        for (var other : files.list()) {
            if (other.state() == State.ENABLED && other.needs().contains(file.id())) {
                throw new Refused(other.words() + " needs it. Next: ark plugin disable " + other.id());
            }
        }
    }

    private static Set<String> names(List<KitInfo> kits) {
        return kits.stream().map(kit -> kit.descriptor().name()).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String words(List<KitInfo> kits) {
        return kits.stream()
                .map(kit -> kit.descriptor().name() + " " + kit.descriptor().version())
                .collect(Collectors.joining(", ", kits.size() == 1 ? "kit " : "kits ", ""));
    }

    /** Replaces the kit-host. If that fails, the change still applies: the next kit-host loads it. */
    private String renewed() throws InterruptedException {
        try {
            kitHosts.renew().get(RENEW_SECONDS, TimeUnit.SECONDS);
            files.clean();
            return "running services were not interrupted";
        } catch (IOException e) {
            return "running services were not interrupted; old unpacked files could not be deleted: " + e;
        } catch (ExecutionException e) {
            return "it takes effect when the kit-host is restarted (" + KitAnswers.whyMissing(e) + ")";
        } catch (TimeoutException e) {
            return "it takes effect when the kit-host is next idle";
        }
    }
}
