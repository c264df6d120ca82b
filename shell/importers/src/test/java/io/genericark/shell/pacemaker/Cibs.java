package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** CIBs for tests, all valid for Pacemaker's schema: usual layouts in files, and parts for small ones. */
public final class Cibs {
    static final Path DIRECTORY = Path.of(
            Objects.requireNonNullElse(System.getProperty("ark.root"), ".."),
            "shell/importers/src/test/resources/io/genericark/shell/pacemaker");

    private Cibs() {}

    /** Translates a CIB at noon UTC on 1 June 2025. */
    public static Translation translate(String xml) throws UnreadableConfigurationException {
        return CibTranslation.of(xml, Instant.parse("2025-06-01T12:00:00Z"));
    }

    public static List<String> layouts() throws IOException {
        try (var files = Files.list(DIRECTORY)) {
            return files.map(file -> DIRECTORY.relativize(file).toString())
                    .filter(name -> name.endsWith(".xml"))
                    .map(name -> name.replace(".xml", ""))
                    .sorted()
                    .toList();
        }
    }

    public static String layout(String name) throws IOException {
        return Files.readString(DIRECTORY.resolve(name + ".xml"));
    }

    /** Nodes from node-a on, of which node-b has the attribute rack=2; options as NAME=VALUE, separated by spaces. */
    public static String cib(int nodes, String options, String resources, String constraints) {
        var listed = IntStream.range(0, nodes)
                .mapToObj(i -> "<node id='%d' uname='node-%c'>%s</node>"
                        .formatted(i + 1, 'a' + i, i == 1 ? set("instance_attributes", "b", "rack=2") : ""))
                .collect(Collectors.joining());
        return """
                <cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
                <configuration>
                <crm_config>%s</crm_config>
                <nodes>%s</nodes>
                <resources>%s</resources>
                <constraints>%s</constraints>
                </configuration><status/></cib>
                """.formatted(set("cluster_property_set", "options", options), listed, resources, constraints);
    }

    public static String set(String kind, String owner, String pairs) {
        var id = owner + "-" + kind;
        return Stream.of(pairs.split(" ", -1))
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .map(pair -> "<nvpair id='%s-%s' name='%2$s' value='%s'/>".formatted(id, pair[0], pair[1]))
                .collect(Collectors.joining("", "<" + kind + " id='" + id + "'>", "</" + kind + ">"));
    }

    /** @param agent the attributes class, provider and type */
    static String primitive(String id, String agent, String parameters) {
        return "<primitive id='%s' %s>%s</primitive>".formatted(id, agent, set("instance_attributes", id, parameters));
    }

    static String device(String id, String type, String parameters) {
        return primitive(id, "class='stonith' type='" + type + "'", parameters);
    }

    /** Primitives without parameters, each with a monitor and this stickiness. */
    public static String units(int stickiness, String... ids) {
        return Stream.of(ids)
                .map(id -> "<primitive id='%s' class='ocf' provider='heartbeat' type='Dummy'>%s%s</primitive>"
                        .formatted(id, set("meta_attributes", id, "resource-stickiness=" + stickiness), monitor(id)))
                .collect(Collectors.joining());
    }

    private static String monitor(String id) {
        return "<operations><op id='" + id + "-monitor' name='monitor' interval='10s'/></operations>";
    }

    public static String group(String id, String members) {
        return "<group id='" + id + "'>" + members + "</group>";
    }

    public static String location(String resource, String node, Object score) {
        return "<rsc_location id='%1$s-on-%2$s' rsc='%s' node='%s' score='%s'/>".formatted(resource, node, score);
    }

    public static String rule(String resource, String score, String expression) {
        return "<rsc_location id='%1$s-l' rsc='%1$s'><rule id='%1$s-r' score='%2$s'><expression id='%1$s-e' %3$s/></rule>"
                        .formatted(resource, score, expression)
                + "</rsc_location>";
    }

    public static String colocation(String resource, String with, Object score) {
        return "<rsc_colocation id='%1$s-with-%2$s' rsc='%s' with-rsc='%s' score='%s'/>"
                .formatted(resource, with, score);
    }

    public static String resourceSet(String id, String attributes, String... members) {
        return Stream.of(members)
                .map(member -> "<resource_ref id='" + member + "'/>")
                .collect(
                        Collectors.joining("", "<resource_set id='" + id + "' " + attributes + ">", "</resource_set>"));
    }
}
