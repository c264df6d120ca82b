package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.Step;
import java.util.Optional;
import java.util.Set;

/** Resources that work only with Pacemaker, or only if they run on several nodes at once. */
record Obstacles(Cib cib) {
    private static final Set<String> CLUSTER_FILE_SYSTEMS = Set.of("gfs", "gfs2", "ocfs2");
    private static final Set<String> CLUSTER_LOCKING = Set.of(
            "controld",
            "dlm",
            "cman",
            "o2cb",
            "clvm",
            "clvmd",
            "cmirrord",
            "lvmlockd",
            "EvmsSCC",
            "Evmsd",
            "LVM",
            "LVM-activate");
    private static final Set<String> SETTING_ATTRIBUTES = Set.of(
            "HealthCPU",
            "HealthIOWait",
            "HealthSMART",
            "SysInfo",
            "SystemHealth",
            "attribute",
            "diskd",
            "storage-mon",
            "azure-events",
            "azure-events-az");

    /** The step that says why a clone or a bundle cannot be translated; empty if nothing is known against it. */
    Optional<Step> ofClone(XmlElement clone) {
        if (clone.name().equals("bundle")) {
            return Optional.of(unsupported(clone, "there are no bundles here"));
        }
        return Cib.primitives(clone)
                .flatMap(primitive -> ofInstance(clone, primitive).stream())
                .findFirst();
    }

    private Optional<Step> ofInstance(XmlElement clone, XmlElement primitive) {
        var type = cib.agent(primitive).get("type");
        var fileSystem = cib.parameters(primitive).peek().getOrDefault("fstype", "");
        if (CLUSTER_LOCKING.contains(type) || CLUSTER_FILE_SYSTEMS.contains(fileSystem)) {
            return Optional.of(clusterStorage(clone));
        } else if (type.equals("db2")) {
            return Optional.of(unsupported(clone, "Db2 HADR needs Pacemaker"));
        }
        return ofAgent(clone, primitive);
    }

    /** The obstacle to migrating a primitive that is not a clone, if there is one. */
    Optional<Step> ofPrimitive(XmlElement primitive) {
        var fileSystem = cib.parameters(primitive).peek().getOrDefault("fstype", "");
        return CLUSTER_FILE_SYSTEMS.contains(fileSystem)
                ? Optional.of(clusterStorage(primitive))
                : ofAgent(primitive, primitive);
    }

    private Optional<Step> ofAgent(XmlElement resource, XmlElement primitive) {
        var agent = cib.agentName(primitive);
        var type = agent.startsWith("ocf:") ? cib.agent(primitive).get("type") : "";
        if (type.startsWith("SAPHana")) {
            return Optional.of(unsupported(resource, "HANA system replication needs Pacemaker"));
        } else if (agent.equals("ocf:mssql:ag")) {
            return Optional.of(unsupported(resource, "an availability group of SQL Server needs Pacemaker"));
        } else if (agent.equals("ocf:pacemaker:remote")) {
            return Optional.of(remoteNode(resource.line(), resource.id()));
        } else if (SETTING_ATTRIBUTES.contains(type)) {
            return Optional.of(
                    Step.review(
                            resource.line(),
                            "Replace " + resource.id()
                                    + " by a check of your own, because its agent needs Pacemaker: docs/operate/node-health.md"));
        }
        return Optional.empty();
    }

    static Step remoteNode(int line, String name) {
        return unsupported(line, name, "there are no remote or guest nodes here");
    }

    static Step clusterStorage(XmlElement resource) {
        return unsupported(resource, "a disk that several nodes use at once needs Pacemaker and its lock manager");
    }

    private static Step unsupported(XmlElement resource, String why) {
        return unsupported(resource.line(), resource.id(), why);
    }

    private static Step unsupported(int line, String name, String why) {
        return Step.unsupported(
                line, "Keep " + name + " on Pacemaker, with all that needs it. It cannot be migrated: " + why);
    }
}
