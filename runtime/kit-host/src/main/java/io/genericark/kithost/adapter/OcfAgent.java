package io.genericark.kithost.adapter;

import io.genericark.api.KitContext;
import io.genericark.kitclient.protocol.AdapterSettings;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One installed OCF agent.
 *
 * @param provider such as {@code heartbeat}
 * @param type its name, such as {@code IPaddr2}
 * @param program the agent's file
 * @param settings the location of OCF and of the Pacemaker commands
 */
record OcfAgent(String provider, String type, Path program, AdapterSettings settings) {

    private static final String API_MAJOR = "1";
    private static final String API_MINOR = "1";

    /**
     * Tells the agent that no other instance can have taken over, so that pgsql removes its lock file. Pacemaker writes an
     * empty list as a space.
     */
    private static final Map<String, String> NONE_UNPROMOTED =
            Map.of("OCF_RESKEY_CRM_meta_notify_unpromoted_uname", " ", "OCF_RESKEY_CRM_meta_notify_slave_uname", " ");

    /** The kit's name. */
    String kit() {
        return "ocf:" + provider + ":" + type;
    }

    /**
     * The environment of all its actions, including {@code meta-data}. Agents find the Pacemaker commands that they call in
     * {@link AdapterSettings#pacemakerCommands}, by PATH and by the variable that Pacemaker's own agents use.
     */
    Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>();
        environment.put("OCF_ROOT", settings.ocfRoot().toString());
        environment.put("OCF_RA_VERSION_MAJOR", API_MAJOR);
        environment.put("OCF_RA_VERSION_MINOR", API_MINOR);
        environment.put("OCF_RESOURCE_CLASS", "ocf");
        environment.put("OCF_RESOURCE_PROVIDER", provider);
        environment.put("OCF_RESOURCE_TYPE", type);
        environment.put("HA_RSCTMP", resourceTemporary().toString());
        environment.putAll(commandsIn(settings.pacemakerCommands()));
        return environment;
    }

    private static Map<String, String> commandsIn(Path directory) {
        return Map.of(
                "HA_SBIN_DIR",
                directory.toString(),
                "PATH",
                directory + ":" + System.getenv().getOrDefault("PATH", "/usr/sbin:/usr/bin:/sbin:/bin"));
    }

    /** Whether this resource is in service only in the promoted role. */
    boolean isPromotable(KitContext ctx) {
        return PromotableAgent.of(this)
                .filter(known -> known.isPromotable(ctx.parameters()))
                .isPresent();
    }

    /**
     * The environment of one action of a resource. It has the parameters that were given, and no defaults. A name with a hyphen is no
     * shell variable and keeps the agent out of its control group, so it is passed only to an agent that declares it.
     *
     * @param action the agent's word for it, such as {@code monitor}
     * @param timeoutMillis the time that the agent has
     * @param intervalMillis of a monitor; 0 for anything else
     */
    Map<String, String> environment(
            KitContext ctx, OcfMetaData metaData, String action, long timeoutMillis, long intervalMillis) {
        Map<String, String> environment = environment();
        environment.put("OCF_RESOURCE_INSTANCE", ctx.tag());
        environment.put("OCF_CHECK_LEVEL", "0");
        ctx.parameters().asTexts().forEach((name, text) -> {
            if (metaData.agentParameters().isAdvisory(name)
                    && (ReleaseScript.isVariable(name) || metaData.declares(name))) {
                // the prefix is the way to give a name that does not begin with a letter
                environment.put(name.startsWith("OCF_RESKEY_") ? name : "OCF_RESKEY_" + name, text);
            }
        });
        environment.put("OCF_RESKEY_CRM_meta_name", action);
        environment.put("OCF_RESKEY_CRM_meta_timeout", Long.toString(timeoutMillis));
        environment.put("OCF_RESKEY_CRM_meta_interval", Long.toString(intervalMillis));
        environment.put("OCF_RESKEY_CRM_meta_on_node", ctx.node());
        if (isPromotable(ctx)) {
            environment.putAll(onlyInstance(ctx));
            if (action.equals("demote")) {
                environment.putAll(NONE_UNPROMOTED);
            }
        }
        return environment;
    }

    /** What Pacemaker tells the only instance of a promotable clone, and where its commands are. */
    private Map<String, String> onlyInstance(KitContext ctx) {
        Map<String, String> environment = new HashMap<>(commandsIn(settings.promotableCommands()));
        environment.put("ARK_OCF_ATTRIBUTES", attributes(ctx).toString());
        environment.put("OCF_RESOURCE_INSTANCE", ctx.tag());
        environment.put("OCF_RESKEY_CRM_meta_on_node", ctx.node());
        environment.put("OCF_RESKEY_CRM_meta_promotable", "true");
        environment.put("OCF_RESKEY_CRM_meta_clone_max", "1");
        environment.put("OCF_RESKEY_CRM_meta_promoted_max", "1");
        environment.put("OCF_RESKEY_CRM_meta_master_max", "1");
        return environment;
    }

    /** Where {@code crm_attribute} keeps the attributes of a promotable resource on this node. */
    Path attributes(KitContext ctx) {
        return settings.work()
                .resolve("attributes")
                .resolve(URLEncoder.encode(ctx.tag(), StandardCharsets.UTF_8) + ".d");
    }

    /** The shell command with which an administrator stops the resource by hand. */
    String stopCommand(KitContext ctx, OcfMetaData metaData) {
        Map<String, String> variables = new TreeMap<>(environment(ctx, metaData, "stop", 0, 0));
        variables.keySet().removeIf(name -> !name.startsWith("OCF_RESKEY_") || name.startsWith("OCF_RESKEY_CRM_"));
        String command = program + " stop";
        if (isPromotable(ctx)) {
            variables.putAll(onlyInstance(ctx));
            command = "sh -c '\"$0\" demote; \"$0\" stop' " + program;
        }
        String env = variables.keySet().stream().allMatch(ReleaseScript::isVariable) ? "" : "env ";
        return variables.entrySet().stream()
                .map(each -> each.getKey() + "=" + ReleaseScript.quoted(each.getValue()) + " ")
                .collect(Collectors.joining("", env + "OCF_ROOT=" + settings.ocfRoot() + " ", command));
    }

    /** Where agents keep small files until the next reboot. */
    Path resourceTemporary() {
        return settings.work().resolve("rsctmp").toAbsolutePath();
    }
}
