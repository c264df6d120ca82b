package io.genericark.shell.pacemaker;

import static io.genericark.shell.migration.TranslatedResource.BLANK;

import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.TranslatedResource;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Translates promotable clones. A clone never becomes a resource of its own agent: one instance on the nodes' own copies of the data would
 * serve an old copy after a failover.
 */
record PromotableAgents(Cib cib) {
    static final String DRBD = "drbd";

    private static final Set<String> DRBD_AGENTS = Set.of("ocf:linbit:drbd", "ocf:heartbeat:drbd");
    private static final String DRBD_GUIDE = "docs/guides/replicated-disk.md";

    /** The resource that stands for the promoted instance; empty if there is none, and a step says what to do. */
    Optional<TranslatedResource> translate(XmlElement clone) {
        var primitives = Cib.primitives(clone).toList();
        if (hasSeveralPrimaries(clone)
                && primitives.stream().map(cib::agentName).anyMatch(DRBD_AGENTS::contains)) {
            cib.leaveOut(clone, Obstacles.clusterStorage(clone));
            return Optional.empty();
        }
        var agent = primitives.size() == 1 && !hasSeveralPrimaries(clone) ? cib.agentName(primitives.getFirst()) : "";
        return switch (agent) {
            case String known when DRBD_AGENTS.contains(known) -> Optional.of(drbd(primitives.getFirst()));
            case "ocf:heartbeat:pgsql", "ocf:heartbeat:pgsqlms" -> Optional.of(postgresql(primitives.getFirst()));
            default -> {
                var alternatives = primitives.stream()
                        .map(primitive -> alternative(cib.agentName(primitive)))
                        .distinct()
                        .collect(Collectors.joining("; "));
                cib.leaveOut(
                        clone,
                        Step.review(
                                clone.line(),
                                "Replace the promotable clone " + clone.id()
                                        + ", because here only the owner runs an instance: " + alternatives));
                yield Optional.empty();
            }
        };
    }

    private boolean hasSeveralPrimaries(XmlElement clone) {
        return Score.of(cib.meta(clone).get("promoted-max", "master-max").orElse("1")) > 1;
    }

    private TranslatedResource drbd(XmlElement primitive) {
        var given = cib.parameters(primitive);
        var resource = cib.draft.add(primitive.id(), DRBD, primitive.line());
        var name = given.get("drbd_resource").orElse(BLANK);
        resource.parameters.put("resource", name);
        // the kit refuses to promote without its handler
        cib.draft.step(Step.setup(
                primitive.line(),
                "Replace Pacemaker's handlers in the DRBD resource " + name
                        + " by those of the kit, and bring it up at boot: " + DRBD_GUIDE));
        if (name.equals(BLANK)) {
            cib.draft.leaveIncomplete(resource, "Add the missing parameters of " + resource.tag);
        }
        var file = given.get("drbdconf").orElse("/etc/drbd.conf");
        if (!file.equals("/etc/drbd.conf")) {
            cib.draft.step(
                    Step.setup(primitive.line(), "Include " + file + " in /etc/drbd.conf, which the kit drbd reads"));
        }
        return resource;
    }

    /** Translates a PostgreSQL agent. The result stays incomplete, because the kit takes over only one node's data. */
    private TranslatedResource postgresql(XmlElement primitive) {
        var given = cib.parameters(primitive);
        var resource = cib.draft.add(primitive.id(), "postgresql", primitive.line());
        // with datadir, pgsqlms has only the configuration in pgdata
        resource.parameters.put("data-directory", given.get("datadir", "pgdata").orElse(BLANK));
        if (given.get("datadir").isPresent()) {
            resource.parameters.put("config-file", given.get("pgdata").orElse(BLANK) + "/postgresql.conf");
        }
        given.copy("config", "config-file", resource);
        given.copy("pgport", "port", resource);
        given.copy("pgdba", "user", resource);
        given.copy("system_user", "user", resource);
        given.copy("bindir", "bin-directory", resource);
        var program = given.get("pgctl").orElse("");
        if (program.endsWith("/pg_ctl")) {
            resource.parameters.put("bin-directory", program.substring(0, program.lastIndexOf('/')));
        }
        switch (given.get("rep_mode").orElse("")) {
            case "sync" -> resource.policies.put("replication", "synchronous");
            case "async" -> {
                resource.policies.put("replication", "asynchronous");
                resource.policies.put("accept-loss", BLANK); // with its default, no replica takes over
            }
            default -> resource.policies.put("replication", BLANK);
        }
        cib.draft.leaveIncomplete(
                resource,
                "Hand " + resource.tag + " over to the kit postgresql: keep the primary's data, move the replicas' data"
                        + " away, and give the primary's node the best priority: docs/guides/postgresql.md");
        return resource;
    }

    private static String alternative(String agent) {
        return switch (agent) {
            case "ocf:heartbeat:pgsql", "ocf:heartbeat:pgsqlms" ->
                "use the kit postgresql, which replicates: docs/guides/postgresql.md";
            case "ocf:heartbeat:redis" -> "use the kit redis, which replicates: docs/guides/applications.md";
            case "ocf:heartbeat:galera", "ocf:heartbeat:mariadb" ->
                "use the kit mariadb, which replicates: docs/guides/mariadb.md";
            case "ocf:heartbeat:mysql" ->
                "put the data on a shared or replicated disk, and use --kit " + agent + ": docs/kits/adapters.md";
            case "ocf:linbit:drbd", "ocf:heartbeat:drbd" ->
                "use the kit drbd for each DRBD resource, with one primary: " + DRBD_GUIDE;
            default -> "for " + agent + ", see \"Promotable agents\" in docs/kits/adapters.md";
        };
    }
}
