package io.genericark.kitclient.protocol;

import io.genericark.api.Ability;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The table of kit actions. The kit-host, the script loaders, {@code ark kit lint} and {@code ark kit docs} all read it. The names
 * of the constants are sent between the node and the kit-host.
 */
public enum KitAction {
    RESTORE("restore", null, Effect.STARTS, Cancelled.NEVER, Script.ANY_FORM, "puts the resource in service"),
    REMOVE("remove", null, Effect.STOPS, Cancelled.NEVER, Script.ANY_FORM, "takes the resource out of service"),
    QUICK_CHECK(
            "quickCheck",
            Ability.QUICK_CHECK,
            Effect.REPORTS_HEALTH,
            Cancelled.NEVER,
            Script.ANY_FORM,
            "checks that it is in service"),
    RECOVER("recover", Ability.RECOVER, Effect.STARTS, Cancelled.NEVER, Script.ANY_FORM, "repairs it on the same node"),
    PLAN("plan", Ability.PLAN, Effect.READS, Cancelled.BY_START_OR_STOP, Script.IF_EXECUTABLE, "dry run"),
    TRACE(
            "trace",
            Ability.TRACE,
            Effect.READS,
            Cancelled.BY_START_OR_STOP,
            Script.NONE,
            "tracing the path to the VIP (`ark vip verify --hops`)"),
    PREFLIGHT(
            "preflight",
            Ability.PREFLIGHT,
            Effect.READS,
            Cancelled.BY_ANY_FOREGROUND,
            Script.IF_EXECUTABLE,
            "preflight check of permissions and prerequisites"),
    /** A preflight that an operator waits for. One that gave way to checks would never end if it took longer than their interval. */
    REQUESTED_PREFLIGHT(
            "preflight",
            Ability.PREFLIGHT,
            Effect.READS,
            Cancelled.BY_START_OR_STOP,
            Script.NONE,
            "preflight check on request"),
    DEEP_PREFLIGHT(
            "deepPreflight",
            Ability.PREFLIGHT,
            Effect.READS,
            Cancelled.BY_START_OR_STOP,
            Script.NONE,
            "thorough preflight check for a rehearsal"),
    /** The kit-host does this itself, from what the kit declares. */
    REQUIREMENTS(
            "requirements",
            null,
            Effect.READS,
            Cancelled.BY_START_OR_STOP,
            Script.NONE,
            "whether a node has the declared user and data"),
    DEEP_CHECK(
            "deepCheck",
            Ability.DEEP_CHECK,
            Effect.REPORTS_HEALTH,
            Cancelled.NEVER,
            Script.FUNCTION_OR_FILE,
            "deep check"),
    SNAPSHOT(
            "snapshot",
            Ability.SNAPSHOT,
            Effect.READS,
            Cancelled.BY_START_OR_STOP,
            Script.NONE,
            "snapshots of what it observes (`ark vip snapshot`)"),
    STANDBY_CHECK(
            "standbyCheck",
            Ability.STANDBY_CHECK,
            Effect.READS,
            Cancelled.BY_ANY_FOREGROUND,
            Script.FUNCTION_OR_FILE,
            "standby check (finds what runs on a node that does not own the resource)"),
    FENCE(
            "fence",
            Ability.FENCE,
            Effect.CHANGES,
            Cancelled.NEVER,
            Script.FUNCTION_OR_FILE,
            "fence (shuts another node down)"),
    FENCE_CHECK(
            "fenceCheck",
            Ability.FENCE_CHECK,
            Effect.READS,
            Cancelled.BY_FENCE,
            Script.FUNCTION_OR_FILE,
            "fence check (whether that would work)"),
    DATA_CHECK(
            "dataCheck",
            Ability.DATA_CHECK,
            Effect.READS,
            Cancelled.BY_START_OR_STOP,
            Script.FUNCTION_OR_FILE,
            "data check (which nodes have a current copy)"),
    FOLLOW(
            "follow",
            Ability.REPLICATE,
            Effect.REPLICATES,
            Cancelled.BY_START_OR_STOP,
            Script.IF_EXECUTABLE,
            "replication (a primary and its standbys)"),
    UNFOLLOW("unfollow", Ability.REPLICATE, Effect.STOPS, Cancelled.NEVER, Script.IF_EXECUTABLE, "stops a standby"),
    POSITION(
            "position",
            Ability.REPLICATE,
            Effect.REPLICATES,
            Cancelled.BY_START_OR_STOP,
            Script.IF_EXECUTABLE,
            "reads how much a copy has"),
    LEAD(
            "lead",
            Ability.REPLICATE,
            Effect.REPLICATES,
            Cancelled.BY_START_OR_STOP,
            Script.IF_EXECUTABLE,
            "checks the standbys of a primary"),
    WATCH_REPLICA(
            "watchReplica",
            Ability.WATCH_REPLICA,
            Effect.REPLICATES,
            Cancelled.BY_START_OR_STOP,
            Script.NONE,
            "acting on the standbys of a database"),
    NODE_CHECK(
            "nodeCheck",
            Ability.NODE_CHECK,
            Effect.READS,
            Cancelled.NEVER,
            Script.IF_EXECUTABLE,
            "node check (judges the health of the machine)"),
    PREPARE_MOVE(
            "prepareMove",
            Ability.PREPARE_MOVE,
            Effect.READS,
            Cancelled.BY_START_OR_STOP,
            Script.IF_EXECUTABLE,
            "prepares or refuses a planned move"),
    COMPARED_FILES(
            "comparedFiles",
            Ability.COMPARED_FILES,
            Effect.READS,
            Cancelled.BY_ANY_FOREGROUND,
            Script.IF_EXECUTABLE,
            "names the files that should be the same on all nodes (`ark diff`)");

    /** The functions or files that a script kit can have. */
    public static final List<KitAction> FUNCTIONS = Arrays.stream(values())
            .filter(action -> action.script != Script.NONE)
            .toList();

    /** The words of the actions that change nothing. Their processes end with them. */
    public static final Set<String> READING_WORDS = Arrays.stream(values())
            .filter(action -> !action.changes())
            .map(KitAction::word)
            .collect(Collectors.toUnmodifiableSet());

    /** What an action does. */
    private enum Effect {
        /** Starts the service; the processes that it leaves behind keep running. */
        STARTS,
        STOPS,
        /** Repeatedly adjusts the copy of a database on this node, or something that depends on it. */
        REPLICATES,
        /** Changes something other than the service on this node. */
        CHANGES,
        REPORTS_HEALTH,
        READS
    }

    /** Which later action of the same resource cancels an action. */
    private enum Cancelled {
        NEVER,
        BY_START_OR_STOP,
        BY_FENCE,
        /** The action is cancelled by every other one, except a requested preflight and the periodic checks that run in the background. */
        BY_ANY_FOREGROUND
    }

    /** How a script kit provides an action. */
    public enum Script {
        /** Scripts cannot provide the action; only Java kits can. */
        NONE,
        /**
         * A script provides the action as a function, as a file in the kit's directory, or as the first argument of a kit
         * that is one executable.
         */
        ANY_FORM,
        FUNCTION_OR_FILE,
        /**
         * A script provides the action as a function or an executable file. Any other file is ignored, because older kits
         * may have notes of that name.
         */
        IF_EXECUTABLE
    }

    private final String word;
    private final @Nullable Ability ability;
    private final Effect effect;
    private final Cancelled cancelled;
    private final Script script;
    private final String summary;

    KitAction(
            String word, @Nullable Ability ability, Effect effect, Cancelled cancelled, Script script, String summary) {
        this.word = word;
        this.ability = ability;
        this.effect = effect;
        this.cancelled = cancelled;
        this.script = script;
        this.summary = summary;
    }

    /** The first action that needs this ability; empty for one that a kit only declares. */
    public static Optional<KitAction> of(Ability ability) {
        return Arrays.stream(values())
                .filter(action -> action.ability == ability)
                .findFirst();
    }

    /**
     * The actions that a script has, if it has these functions or files. An ability needs all of its actions: by itself, a name like {@code
     * position} may be the script's own.
     */
    public static List<KitAction> ofScript(Predicate<KitAction> has) {
        var found = FUNCTIONS.stream().filter(has).toList();
        return found.stream()
                .filter(action -> action.ability == null
                        || FUNCTIONS.stream()
                                .filter(other -> other.ability == action.ability)
                                .allMatch(found::contains))
                .toList();
    }

    /** The action's name in the contract, which is also the name of a script's function or file. */
    public String word() {
        return word;
    }

    /** What a kit must declare to have it; empty if every kit has it. */
    public Optional<Ability> ability() {
        return Optional.ofNullable(ability);
    }

    public Script script() {
        return script;
    }

    /** How {@code ark kit docs} describes it. */
    public String summary() {
        return summary;
    }

    /** Whether it returns the health of the resource, which is UNKNOWN when the action fails. */
    public boolean isReadOnly() {
        return effect == Effect.REPORTS_HEALTH;
    }

    /** Whether its purpose is to change something. */
    public boolean changes() {
        return switch (effect) {
            case STARTS, STOPS, REPLICATES, CHANGES -> true;
            case REPORTS_HEALTH, READS -> false;
        };
    }

    /** Whether it starts or stops the resource. */
    public boolean startsOrStops() {
        return effect == Effect.STARTS || effect == Effect.STOPS;
    }

    /** Whether it only looks at a resource. The other actions that only read decide where a service may run. */
    public boolean inspects() {
        return !changes() && this != DATA_CHECK && this != PREPARE_MOVE && this != NODE_CHECK && this != FENCE_CHECK;
    }

    /** Whether it is cancelled when that action of its resource arrives, so that it never delays a failover. */
    public boolean givesWayTo(KitAction other) {
        return switch (cancelled) {
            case NEVER -> false;
            case BY_START_OR_STOP -> other.startsOrStops();
            case BY_FENCE -> other == FENCE;
            case BY_ANY_FOREGROUND ->
                other.cancelled != Cancelled.BY_ANY_FOREGROUND
                        && other != REQUESTED_PREFLIGHT
                        && other != DATA_CHECK
                        && !other.replicates();
        };
    }

    /** Whether processes that it starts may keep running after its success. */
    public boolean leavesProcesses() {
        return effect == Effect.STARTS || this == FOLLOW || this == POSITION;
    }

    /** Whether it is one of the actions that are repeated for the copy of a replicated resource. */
    public boolean replicates() {
        return effect == Effect.REPLICATES;
    }
}
