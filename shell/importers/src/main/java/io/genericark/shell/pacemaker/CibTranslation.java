package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * The commands that make an empty cluster do what a Pacemaker cluster did.
 *
 * <pre>
 * {@link CibNodes}         standby, maintenance, and the attributes that {@link Rules} ask for
 * {@link CibResources}     primitives, groups and clones; {@link AwsAgents} and {@link PromotableAgents} become kits
 * {@link NodeServices}     clones that become checks of the nodes' health
 * {@link CibLocations}     locations: the scores of each resource
 * {@link CibConstraints}   orders and colocations, as {@link ConstraintPairs}: dependencies, and what stays apart
 * {@link CibFencing}       fence devices
 * {@link NodeRanking}      the scores as priorities and switchback, the same for a whole hierarchy
 * {@link Utilization}      capacities
 * {@link CibNames}         the names of groups, clones and tags; descriptions
 * {@link Leftovers}        whatever none of them has read
 * </pre>
 */
public final class CibTranslation {
    private CibTranslation() {}

    /** @param now decides which rules have expired */
    public static Translation of(String xml, Instant now) throws UnreadableConfigurationException {
        var cib = new Cib(XmlElement.parse(xml), now);
        options(cib);
        var nodes = new CibNodes(cib);
        nodes.translate();
        var resources = new CibResources(cib, nodes);
        resources.translate();
        var pairs = new ConstraintPairs(cib);
        var locations = new CibLocations(cib, nodes, resources);
        var services = new NodeServices(cib, locations);
        services.choose(resources.clones(), pairs);
        locations.translate(services);
        var constraints = new CibConstraints(cib, resources, services);
        constraints.translate(pairs);
        services.addSteps();
        new CibFencing(cib, nodes, resources).translate();
        new NodeRanking(cib.draft, nodes.names(), resources, constraints, locations).translate();
        new Utilization(cib, resources).translate();
        new CibNames(cib, resources).translate();
        new Leftovers(
                        cib,
                        id -> Stream.concat(resources.members(id).stream(), services.dependents(id).stream())
                                .toList())
                .report();
        return cib.draft.finish();
    }

    private static void options(Cib cib) {
        cib.options
                .find("stop-all-resources")
                .filter(option -> Cib.isTrue(option.value()))
                .ifPresent(option -> cib.draft.holdAll(
                        option.line(), "Decide whether the services may run: Pacemaker has " + option.text()));
        cib.options
                .find("maintenance-mode")
                .filter(option -> Cib.isTrue(option.value()))
                .ifPresent(option -> cib.draft.holdAll(
                        option.line(),
                        "Check that no service runs on any node: with " + option.text() + ", Pacemaker stops nothing"));
    }
}
