package io.genericark.kithost.host;

import io.genericark.api.Ability;
import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Guess;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.IgnoredScript;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.kitclient.protocol.UnloadedKit;
import io.genericark.kithost.adapter.Adapters;
import io.genericark.kithost.calls.HasNeeds;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.files.FoundKit;
import io.genericark.kithost.jar.IamPolicy;
import io.genericark.kithost.jar.JarKits;
import io.genericark.kithost.script.ExecutableKit;
import io.genericark.kithost.script.InstalledKit;
import io.genericark.kithost.script.KeptKit;
import io.genericark.kithost.script.KeptKits;
import io.genericark.kithost.script.ScriptKits;
import io.genericark.kithost.script.ShippedKits;
import io.genericark.kithost.supervision.Declaration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The kits that this process can run, by name. When a kit is not found, the disk is read again. A shipped script is loaded when it is first
 * needed, unless the node has a script or jar of that name. Thread-safe; kits are loaded on a separate thread, so that the timeout of an
 * action does not interrupt it. An action whose script is not loaded yet does not wait for other scripts.
 */
public final class Catalogue {

    private static final Pattern SUFFIX = Pattern.compile("\\.(js|mjs|py|sh|cmd|jar)$");

    private static final Duration BETWEEN_LOADS = Duration.ofSeconds(1);

    private final Path directory;
    private final Set<String> wanted;
    private final ScriptKits scripts;
    private final Optional<ShippedKits> shipped;
    private final JarKits jars;
    private final Adapters adapters;
    private final Children children;
    private final KitsInService inService;
    private final ExecutorService reader = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("read-kits").daemon().factory());
    private CompletableFuture<FromHost.Ready> latest = CompletableFuture.completedFuture(FromHost.Ready.NOTHING);
    private volatile Map<String, RecoveryKit> kits = Map.of();
    private final AtomicBoolean isReportOutdated = new AtomicBoolean();
    private volatile FromHost.Ready known = FromHost.Ready.NOTHING;

    /**
     * Creates an empty catalogue for directories that need not exist.
     *
     * @param scripts script kits; each load reads what has changed
     * @param plugins kit jars, read only by the first load: a new jar needs a new process
     * @param python the interpreter for Python files
     * @param work the directory for copies of scripts
     * @param adapters kits that are created on demand
     * @param copies of the script kits that resources are in service with
     */
    public Catalogue(
            ScriptDirectories scripts,
            PluginDirectories plugins,
            Children children,
            Python python,
            Path work,
            Adapters adapters,
            KeptKits copies) {
        this.directory = scripts.own();
        this.wanted = scripts.wanted().stream().map(Catalogue::bare).collect(Collectors.toSet());
        this.scripts = new ScriptKits(directory, children, python, work.resolve("scripts"), this::isWanted);
        this.shipped = scripts.shipped().map(from -> new ShippedKits(from, children, python, work.resolve("shipped")));
        this.jars = new JarKits(plugins);
        this.adapters = adapters;
        this.children = children;
        this.inService = new KitsInService(
                this, copies, Optional.of(copies.started(directory)).filter(_ -> wanted.isEmpty()));
    }

    /** The empty catalogue of a kit-host with these settings. */
    public static Catalogue of(HostSettings settings, Children children) {
        Path copies = settings.adapters().state().resolve("in-service");
        return new Catalogue(
                settings.scripts(),
                settings.plugins(),
                children,
                settings.python(),
                settings.work(),
                new Adapters(
                        settings.adapters(),
                        settings.scripts().shipped().orElse(settings.scripts().own()),
                        children),
                new KeptKits(copies, children, settings.python(), settings.plugins()));
    }

    private boolean isWanted(Path entry) {
        return wanted.isEmpty() || wanted.contains(bare(String.valueOf(entry.getFileName())));
    }

    /** Reads the directories. The result is complete when all kits are loaded. */
    public synchronized CompletableFuture<FromHost.Ready> load() {
        latest = CompletableFuture.supplyAsync(this::read, reader);
        return latest;
    }

    /** Whether something has changed since the last load; the caller then loads and reports the kits. */
    boolean hasChanged() {
        return isReportOutdated.getAndSet(false)
                || scripts.hasChanged()
                || shipped.filter(ShippedKits::hasChanged).isPresent();
    }

    /** Starts to load the shipped scripts among these kits. Empty if all were requested before, or are known otherwise. */
    synchronized Optional<CompletableFuture<FromHost.Ready>> request(Collection<String> names) {
        boolean isNeeded = false;
        for (String name : names) {
            boolean isNew = shipped.filter(all -> all.request(bare(name))).isPresent();
            isNeeded |= isNew && !kits.containsKey(bare(name)) && !Adapters.isAdapted(name);
        }
        return isNeeded ? Optional.of(load()) : Optional.empty();
    }

    /** The version of a kit that is in use has changed, although its files have not. */
    void reportAgain() {
        isReportOutdated.set(true);
    }

    KitsInService inService() {
        return inService;
    }

    /** Whether actions of this kit can start at once. */
    boolean isLoaded(String name) {
        return Adapters.isAdapted(name) || kits.containsKey(bare(name));
    }

    /** False while the kit is not loaded, or the resource uses an earlier version of it. Does not block. */
    boolean allowsConcurrentInspections(ActionRequest request) {
        RecoveryKit kit = kits.get(bare(request.kit()));
        return kit != null
                && kit.abilities().contains(Ability.CONCURRENT_INSPECTIONS)
                && !inService.heldBack().contains(request.tag());
    }

    /** The usable script or jar with this name, if any. Waits for the first load, and for one that may find the kit. */
    Optional<InstalledKit> installed(String name) throws KitException {
        if (Adapters.isAdapted(name)) {
            return Optional.empty();
        }
        String bare = bare(name);
        Optional<InstalledKit> early = kits.containsKey(bare) ? Optional.empty() : awaitKit(bare);
        if (early.isPresent()) {
            return early;
        }
        return kits.containsKey(bare)
                ? scripts.installed(bare)
                        .or(() -> jars.find(bare).map(InstalledKit::ofJar))
                        .or(() -> shipped.flatMap(loaded -> loaded.installed(bare)))
                : Optional.empty();
    }

    /**
     * Whether the kit is in one of this project's jars. Those are built with this runtime's classes, so an earlier version
     * of one may not run.
     */
    boolean isJarOfTheProject(String name) {
        return jars.find(bare(name))
                .filter(jar -> jar.plugin().isOfTheProject())
                .isPresent();
    }

    Children children() {
        return children;
    }

    private static List<Guess> guesses(FoundKit found) {
        return found.kit() instanceof ExecutableKit executable
                ? executable.guess().stream().toList()
                : List.of();
    }

    String whyNotInstalled(String name) {
        return refusal(bare(name)).orElse("it is no longer in " + directory);
    }

    static String bare(String name) {
        return SUFFIX.matcher(name).replaceFirst("");
    }

    /** Joins a load in progress that will find the kit, or starts one, so that waiting actions share it. */
    private synchronized CompletableFuture<FromHost.Ready> current(String name) {
        var loading = request(List.of(name));
        if (loading.isPresent()) {
            return loading.get().whenComplete((_, _) -> reportAgain());
        }
        var next = latest.isDone() ? load() : latest;
        return known.isUnloaded(name) ? next.whenComplete((_, _) -> reportAgain()) : next;
    }

    /** Refuses all kits that share a name. */
    private FromHost.Ready read() {
        List<RefusedFile> refused = new ArrayList<>();
        Map<String, List<FoundKit>> byName = new TreeMap<>();
        Consumer<FoundKit> found =
                each -> byName.computeIfAbsent(each.kit().descriptor().name(), name -> new ArrayList<>())
                        .add(each);
        scripts.load(found, refused::add);
        if (wanted.isEmpty() || !names(byName, refused).containsAll(wanted)) {
            jars.load(found, refused::add);
        }
        Set<String> own = names(byName, refused);
        List<UnloadedKit> unloaded =
                shipped.map(all -> all.load(own::contains, found, refused::add)).orElse(List.of());
        Map<String, RecoveryKit> usable = new TreeMap<>();
        List<KitInfo> infos = new ArrayList<>();
        byName.forEach((name, same) -> {
            if (same.size() == 1) {
                FoundKit only = same.getFirst();
                Optional<KeptKit> inUse = inService.heldBackVersion(name);
                usable.put(name, only.kit());
                infos.add(new KitInfo(
                        only.kit().descriptor(),
                        abilities(only.kit()),
                        only.source(),
                        inUse.map(KeptKit::hash).orElse(only.hash()),
                        needs(only.kit()),
                        IamPolicy.of(only.kit()),
                        jars.find(name).map(JarKits.LoadedJar::findings).orElse(List.of()),
                        guesses(only),
                        Optional.empty(),
                        Optional.of(inUse.map(KeptKit::ownHash)
                                        .orElse(only.own().hash()))
                                .filter(hash -> !hash.isEmpty()),
                        Declaration.of(only.kit()).leftToArk()));
            } else {
                same.forEach(each -> refused.add(new RefusedFile(each.source(), duplicate(name, same))));
            }
        });
        kits = usable;

        known = new FromHost.Ready(
                infos, refused, adapters.families(), unloaded, scripts.warnings(), inService.heldBack());
        return known;
    }

    private static Set<String> names(Map<String, List<FoundKit>> found, List<RefusedFile> refused) {
        Set<String> names = new TreeSet<>(found.keySet());
        refused.forEach(file -> names.add(file.kit()));
        return names;
    }

    /** A daemon in Java inherits the ability to recover, even without the method. */
    private static SortedSet<Ability> abilities(RecoveryKit kit) {
        var abilities = new TreeSet<>(kit.abilities());
        if (Declaration.of(kit).leftToArk().contains(KitAction.RECOVER)) {
            abilities.remove(Ability.RECOVER);
        }
        return abilities;
    }

    private static List<String> needs(RecoveryKit kit) {
        return kit instanceof HasNeeds held ? held.needs().words() : List.of();
    }

    private static String duplicate(String name, List<FoundKit> same) {
        return "the kit name " + name + " is used by "
                + String.join(" and ", same.stream().map(FoundKit::source).toList()) + "; rename or remove all but one";
    }

    /** The usable kits of the last load. */
    Collection<RecoveryKit> kits() {
        return kits.values();
    }

    /**
     * Finds a kit by name, with or without file extension. Waits for a load in progress.
     *
     * @throws InterruptedException when the action was stopped in the meantime
     */
    RecoveryKit find(String name) throws KitException, InterruptedException {
        if (Adapters.isAdapted(name)) {
            return adapters.find(name);
        }
        String bare = bare(name);
        while (true) {
            RecoveryKit kit = kits.get(bare);
            if (kit == null) {
                kit = awaitKit(bare).flatMap(InstalledKit::kit).orElseGet(() -> kits.get(bare));
            }
            if (kit != null) {
                return kit;
            }
            if (known.refused().stream().noneMatch(file -> file.kit().equals(bare) && file.willBeRetried())) {
                throw unusable(name, bare);
            }
            try {
                Thread.sleep(BETWEEN_LOADS);
            } catch (InterruptedException e) {
                throw stillLoading(bare, e);
            }
        }
    }

    private KitException unusable(String name, String bare) {
        Optional<String> ignored = refusal(bare).isEmpty() ? IgnoredScript.why(directory, bare) : Optional.empty();
        if (ignored.isPresent()) {
            return new KitException(
                    KitException.Kind.DENIED, "kit " + name + " cannot be used on this node", ignored.get(), "");
        }
        return new KitException(
                KitException.Kind.DENIED,
                "kit " + name + " cannot be used on this node",
                whyNot(bare),
                "copy or fix its files in " + directory + ", or for a kit in a jar: ark plugin install FILE");
    }

    /**
     * Describes one kit: it is created on demand, or the last {@link #load} has found it.
     *
     * @throws KitException of kind DENIED when this node cannot use it
     * @throws InterruptedException when the calling thread was interrupted
     */
    KitInfo describe(String name) throws KitException, InterruptedException {
        if (Adapters.isAdapted(name)) {
            return adapters.describe(name);
        }
        if (known.isUnloaded(name)) {
            awaitLoad(name, current(name));
        }
        return known.kits().stream()
                .filter(kit -> kit.descriptor().name().equals(name))
                .findFirst()
                .orElseThrow(() -> unusable(name, name));
    }

    /** Returns the kit if it is loaded before the others; otherwise returns when all are loaded. */
    private Optional<InstalledKit> awaitKit(String name) throws KitException {
        var all = current(name);
        if (wanted.isEmpty() && !all.isDone() && refusal(name).isEmpty()) {
            try {
                var early = CompletableFuture.supplyAsync(
                        () -> loadAhead(name),
                        work -> Thread.ofPlatform()
                                .name("find." + name)
                                .daemon()
                                .start(work));
                CompletableFuture.anyOf(early, all).get();
                if (!all.isDone() && early.get().isPresent()) {
                    return early.get();
                }
            } catch (InterruptedException e) {
                throw stillLoading(name, e);
            } catch (ExecutionException e) {
                throw new IllegalStateException("cannot load kits: " + e.getCause(), e);
            }
        }
        awaitLoad(name, all);
        if (!kits.containsKey(name)) { // that load may have read the directory before the kit was there
            awaitLoad(name, current(name));
        }
        return Optional.empty();
    }

    /**
     * Loads one kit before the others. Only a jar itself knows its kits, so all jars are loaded for one of them, and for a
     * shipped kit that one might override.
     */
    private Optional<InstalledKit> loadAhead(String name) {
        try {
            if (scripts.entryFor(name).isPresent()) {
                return scripts.loadAhead(name);
            }
            Optional<InstalledKit> inJar = jars.loadAhead(name).map(InstalledKit::ofJar);
            return inJar.isPresent() || shipped.isEmpty() || jars.mentions(name)
                    ? inJar
                    : shipped.get().loadAhead(name);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Waits until a kit is loaded, also while the load of a shipped kit is retried after a timeout. */
    private void awaitLoad(String name, CompletableFuture<FromHost.Ready> first) throws KitException {
        try {
            for (var load = first; load.get().isUnloaded(name); load = current(name)) {
                Thread.sleep(BETWEEN_LOADS);
            }
        } catch (InterruptedException e) {
            throw stillLoading(name, e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot load kits: " + e.getCause(), e);
        }
    }

    private KitException stillLoading(String name, InterruptedException cause) {
        return new KitException(
                KitException.Kind.TRANSIENT,
                "kit " + name + " is still loading",
                refusal(name).orElse("the action has not started"),
                "",
                cause);
    }

    private String whyNot(String name) {
        Set<String> names = new TreeSet<>(kits.keySet());
        known.unloaded().forEach(kit -> names.add(kit.name()));
        return refusal(name)
                .orElse(names.isEmpty() ? "no kits are installed" : "available kits: " + String.join(", ", names));
    }

    private Optional<String> refusal(String name) {
        for (RefusedFile refused : known.refused()) {
            if (refused.kit().equals(name)) {
                return Optional.of(refused.file() + ": " + refused.reason());
            }
        }
        return Optional.empty();
    }
}
