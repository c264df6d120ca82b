package io.genericark.kithost.script;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueType;
import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.DaemonKit.StopSignal;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kithost.calls.Needs;
import io.genericark.kithost.child.Placeholders;
import io.genericark.kithost.supervision.Declaration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses the description of a script: {@code kit.conf} of a directory, or the {@code kit} object in a file of functions.
 *
 * <pre>
 * type     = daemon
 * stopSignal = TERM
 * user     = shop
 * dataDirectory = directory
 * summary  = "a web server"
 * version  = "1.0"
 * needs    = [exec, network]
 * remote   = false
 * checkAfterRemove = true
 * python   = system
 * synchronous = true
 * address  = false
 * mount    = false
 * exclusiveDisk = false
 * linuxOnly = false
 * concurrentInspections = false
 * standalonePreflight = false
 * timeouts { restore = 30s, remove = 10s, quickCheck = 5s, recover = 30s, release = 0s }
 * parameters {
 *   port { type = integer, default = 8080, min = 1, max = 65535, help = "TCP port" }
 *   mode { type = text, required = true, values = [fast, safe], live = true, help = "..." }
 * }
 * </pre>
 *
 * A daemon also has the {@link SurroundingsKeys}. Everything is optional; unknown keys are rejected with their line. Pure.
 */
final class ScriptDescription {

    private static final Set<String> KEYS = Set.of(
            "name",
            "type",
            "dataDirectory",
            "summary",
            "version",
            "timeouts",
            "parameters",
            "needs",
            "remote",
            "synchronous",
            "python",
            "checkAfterRemove",
            "address",
            "mount",
            "exclusiveDisk",
            "linuxOnly",
            "concurrentInspections",
            "standalonePreflight");

    /** The keys that only a daemon has. */
    static final List<String> DAEMON_KEYS = Stream.concat(
                    Stream.of("stopSignal", "user"), SurroundingsKeys.KEYS.stream())
            .toList();

    private static final Set<String> TIMEOUTS = Set.of("restore", "remove", "quickCheck", "recover", "release");
    private static final Set<String> PARAMETER =
            Set.of("type", "default", "min", "max", "values", "required", "live", "help");

    /** What JavaScript, Python and JSON Schema call the types of parameters. */
    private static final Map<String, ParameterType> USUAL_TYPES = Map.of(
            "STRING", ParameterType.TEXT,
            "STR", ParameterType.TEXT,
            "INT", ParameterType.INTEGER,
            "BOOLEAN", ParameterType.FLAG,
            "BOOL", ParameterType.FLAG);

    private static final List<Flag> FLAGS = List.of(
            new Flag("checkAfterRemove", true, Ability.CHECK_AFTER_REMOVE),
            new Flag("checkAfterRemove", false, Ability.NO_CHECK_AFTER_REMOVE),
            new Flag("remote", true, Ability.NO_CHECK_AFTER_REMOVE),
            new Flag("synchronous", false, Ability.ASYNCHRONOUS_ONLY),
            new Flag("address", true, Ability.ADDRESS),
            new Flag("mount", true, Ability.MOUNT),
            new Flag("exclusiveDisk", true, Ability.EXCLUSIVE_DISK),
            new Flag("linuxOnly", true, Ability.LINUX_ONLY),
            new Flag("concurrentInspections", true, Ability.CONCURRENT_INSPECTIONS),
            new Flag("standalonePreflight", true, Ability.STANDALONE_PREFLIGHT));

    /** The flag, and its value, by which a script declares an ability that has no action. */
    private record Flag(String key, boolean value, Ability ability) {}

    private ScriptDescription() {}

    /**
     * Parses a description.
     *
     * @param name the kit's name, from its file
     * @param moreKeys those that only this form of kit has, and that the caller reads
     * @throws IllegalArgumentException when it is invalid; the message has the line and the accepted values
     */
    static KitDescriptor read(String name, Config config, String... moreKeys) {
        if (config.hasPath("releaseStep")) {
            throw new IllegalArgumentException(
                    where(config)
                            + "releaseStep is gone; in place of none, declare type = external, and in place of remove, type = managed");
        }
        try {
            onlyKnown(
                    config,
                    Stream.of(KEYS, DAEMON_KEYS, List.of(moreKeys))
                            .flatMap(Collection::stream)
                            .collect(Collectors.toSet()));
            if (config.hasPath("name") && !config.getString("name").equals(name)) {
                throw new IllegalArgumentException("the kit's name is " + config.getString("name")
                        + ", but its file is called " + name + "; rename one of them, or delete the name");
            }
            return new KitDescriptor(
                    name,
                    text(config, "version", "0"),
                    text(config, "summary", ""),
                    parameters(section(config, "parameters")),
                    timeouts(section(config, "timeouts")));
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Returns the needs that the kit declares.
     *
     * @throws IllegalArgumentException when one is unknown; the message lists the known ones
     */
    static Needs needs(Config config) {
        try {
            return config.hasPath("needs") ? Needs.of(config.getStringList("needs")) : Needs.UNDECLARED;
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Returns whether its checks ask AWS or another machine.
     *
     * @throws IllegalArgumentException when it is neither true nor false
     */
    static boolean remote(Config config) {
        try {
            return config.hasPath("remote") && config.getBoolean("remote");
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Adds the abilities that the kit declares to those of its actions.
     *
     * @throws IllegalArgumentException when a declaration is neither true nor false
     */
    static Set<Ability> abilities(Config config, Set<Ability> ofActions) {
        try {
            Set<Ability> abilities = new HashSet<>(ofActions);
            for (Flag each : FLAGS) {
                if (config.hasPath(each.key()) && config.getBoolean(each.key()) == each.value()) {
                    abilities.add(each.ability());
                }
            }
            if (abilities.contains(Ability.MOUNT) && !config.hasPath("parameters.directory")) {
                throw new IllegalArgumentException(
                        where(config)
                                + "a kit with mount = true names its mount point in the parameter 'directory'; declare that parameter");
            }
            if (abilities.contains(Ability.CONCURRENT_INSPECTIONS)
                    && !Set.of(ServiceType.MANAGED, ServiceType.EXTERNAL).contains(serviceType(config))) {
                throw new IllegalArgumentException(
                        where(config)
                                + "concurrentInspections needs the type managed or external, because a check would take the processes of an inspection for the service; remove the key");
            }
            if (config.hasPath("timeouts.release")
                    && config.getDuration("timeouts.release").isZero()) {
                abilities.add(Ability.QUICK_RELEASE);
            }
            abilities.addAll(
                    switch (serviceType(config)) {
                        case UNDECLARED -> Set.<Ability>of();
                        case DAEMON -> Set.of(Ability.DAEMON, Ability.QUICK_CHECK); // ark checks its processes
                        case MANAGED -> Set.of(Ability.MANAGED);
                        case EXTERNAL -> Set.of(Ability.EXTERNAL);
                    });
            return abilities;
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Returns what the kit declares about its service.
     *
     * @param has whether the kit has a function or file for an action
     * @throws IllegalArgumentException when a value is unknown, or does not fit the type
     */
    static Declaration declaration(Config config, Predicate<KitAction> has) {
        ServiceType type = serviceType(config);
        for (String key : DAEMON_KEYS) {
            if (type != ServiceType.DAEMON && config.hasPath(key)) {
                throw new IllegalArgumentException(
                        where(config) + key + " is for daemons; declare type = daemon, or delete it");
            }
        }
        if (type == ServiceType.DAEMON && has.test(KitAction.FOLLOW)) {
            throw new IllegalArgumentException(
                    where(config)
                            + "ark would stop the standby of a daemon before its restore; a kit that replicates needs type = managed");
        }
        return new Declaration(
                type,
                stopSignal(config),
                Optional.of(SurroundingsKeys.text(config, "user")).filter(user -> !user.isEmpty()),
                SurroundingsKeys.read(config),
                dataParameter(config),
                Declaration.OPTIONAL.stream().filter(has).collect(Collectors.toUnmodifiableSet()));
    }

    /** @throws IllegalArgumentException when the value is unknown */
    static ServiceType serviceType(Config config) {
        if (!config.hasPath("type")) {
            return ServiceType.UNDECLARED;
        }
        return switch (String.valueOf(config.getAnyRef("type"))) {
            case "daemon" -> ServiceType.DAEMON;
            case "managed" -> ServiceType.MANAGED;
            case "external" -> ServiceType.EXTERNAL;
            case String other ->
                throw new IllegalArgumentException(where(config) + "type '" + other
                        + "' is unknown; use daemon if restore starts the service's processes, managed if another program"
                        + " keeps the service, or external if nothing on the node has to end");
        };
    }

    private static Optional<String> dataParameter(Config config) {
        if (!config.hasPath("dataDirectory")) {
            return Optional.empty();
        }
        String name = String.valueOf(config.getAnyRef("dataDirectory"));
        if (!section(config, "parameters").root().containsKey(name)) {
            throw new IllegalArgumentException(
                    where(config) + "dataDirectory names the parameter that has the path, but '" + name
                            + "' is no parameter of this kit; declare one, with the path as its default");
        }
        return Optional.of(name);
    }

    /** A signal, or the placeholder of a parameter whose values are all signals. */
    private static String stopSignal(Config config) {
        String text = config.hasPath("stopSignal") ? SurroundingsKeys.text(config, "stopSignal") : "TERM";
        List<String> names = Placeholders.namesIn(text).stream()
                .filter(name -> text.equals("%{" + name + "}"))
                .map(name -> ConfigUtil.joinPath("parameters", name, "values"))
                .filter(config::hasPath)
                .map(config::getStringList)
                .findFirst()
                .orElse(List.of(text));
        for (String name : names) {
            if (Declaration.signalNamed(name).isEmpty()) {
                throw new IllegalArgumentException(where(config) + "stopSignal '" + name + "' is unknown; use one of "
                        + Arrays.toString(StopSignal.values()) + ", or %{NAME} for a parameter with such values");
            }
        }
        return text;
    }

    private static ActionTimeouts timeouts(Config config) {
        onlyKnown(config, TIMEOUTS);
        ActionTimeouts defaults = ActionTimeouts.DEFAULT;
        return new ActionTimeouts(
                timeout(config, "restore", defaults.restore()),
                timeout(config, "remove", defaults.remove()),
                timeout(config, "quickCheck", defaults.quickCheck()),
                timeout(config, "recover", defaults.recover()),
                timeout(config, "release", defaults.release()));
    }

    private static Duration timeout(Config config, String action, Duration otherwise) {
        return config.hasPath(action) ? config.getDuration(action) : otherwise;
    }

    private static List<ParameterSpec> parameters(Config config) {
        List<ParameterSpec> specs = new ArrayList<>();
        for (Map.Entry<String, ?> entry : config.root().entrySet()) {
            specs.add(parameter(entry.getKey(), config.getConfig('"' + entry.getKey() + '"')));
        }
        specs.sort((a, b) -> a.name().compareTo(b.name()));
        return specs;
    }

    private static ParameterSpec parameter(String name, Config config) {
        String where = where(config) + "parameter " + name + ": ";
        onlyKnown(config, PARAMETER, where);
        ParameterType type = type(config, where);
        String help = text(config, "help", "");
        boolean required = config.hasPath("required") && config.getBoolean("required");
        ParameterSpec spec = required ? ParameterSpec.required(name, type, help) : byDefault(config, name, type, help);
        ParameterSpec bounded = config.hasPath("min") || config.hasPath("max")
                ? spec.within(bound(config, "min", Long.MIN_VALUE, type), bound(config, "max", Long.MAX_VALUE, type))
                : spec;
        ParameterSpec listed = config.hasPath("values")
                ? bounded.oneOf(config.getStringList("values").toArray(String[]::new))
                : bounded;
        return config.hasPath("live") && config.getBoolean("live") ? listed.asLive() : listed;
    }

    private static ParameterSpec byDefault(Config config, String name, ParameterType type, String help) {
        if (!config.hasPath("default")) {
            return ParameterSpec.optional(name, type, help);
        }
        String text = config.getValue("default").valueType() == ConfigValueType.LIST
                ? String.join(",", config.getStringList("default"))
                : config.getString("default");
        return ParameterSpec.optional(name, type, text, help);
    }

    private static long bound(Config config, String key, long otherwise, ParameterType type) {
        if (!config.hasPath(key)) {
            return otherwise;
        }
        return type == ParameterType.DURATION ? config.getDuration(key).toMillis() : config.getLong(key);
    }

    private static ParameterType type(Config config, String where) {
        String word = text(config, "type", "text");
        String name = word.toUpperCase(Locale.ROOT);
        return Arrays.stream(ParameterType.values())
                .filter(type -> type == USUAL_TYPES.get(name) || type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        where + "type '" + word + "' is unknown; use text, integer, flag, duration or list"));
    }

    private static String text(Config config, String key, String otherwise) {
        return config.hasPath(key) ? config.getString(key) : otherwise;
    }

    private static Config section(Config config, String key) {
        return config.hasPath(key) ? config.getConfig(key) : ConfigFactory.empty();
    }

    private static void onlyKnown(Config config, Set<String> known) {
        onlyKnown(config, known, where(config));
    }

    private static void onlyKnown(Config config, Set<String> known, String where) {
        for (String key : config.root().keySet()) {
            if (!known.contains(key)) {
                throw new IllegalArgumentException(where + "'" + key + "' is unknown here; use one of "
                        + String.join(", ", known.stream().sorted().toList()));
            }
        }
    }

    private static String where(Config config) {
        return config.root().origin().description() + ": ";
    }
}
