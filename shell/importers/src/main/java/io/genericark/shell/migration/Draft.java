package io.genericark.shell.migration;

import io.genericark.core.Tag;
import io.genericark.core.TagRules;
import io.genericark.shell.migration.TranslatedResource.Goal;
import io.genericark.text.WrittenCommand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A translation in progress. Its result never starts a hierarchy of which one resource is held or incomplete. For one thread.
 */
public final class Draft {
    /** Leaves room for a number within the longest tag, at four bytes a character. */
    private static final int LONGEST_STEM = 18;

    /** A script of the same name would replace one of these kits for all resources. */
    private static final Set<String> SHIPPED_KITS = Set.of(
            "command",
            "cross-region-tgw",
            "demo",
            "demo-disk",
            "drbd",
            "ebs-volume",
            "ec2-fencing",
            "ec2-routetable",
            "elastic-ip",
            "filesystem",
            "group",
            "haproxy",
            "http-echo",
            "http-service",
            "ip-address",
            "lifekeeper-sample",
            "mariadb",
            "nfs-server",
            "nginx",
            "nlb-health",
            "postgresql",
            "private-ip",
            "redis",
            "route53",
            "samba",
            "vsphere");

    private record Setting(WrittenCommand command, List<TranslatedResource> about) {}

    public final Dependencies dependencies = new Dependencies();

    private final Set<String> names;
    private final AsciiNames kits;
    private final AsciiNames secrets = new AsciiNames(Set.of(), Set.of());
    private final Map<String, TranslatedResource> resources = new LinkedHashMap<>();
    private final Set<TranslatedResource> incomplete = new HashSet<>();
    private final Set<Remark> remarks = new LinkedHashSet<>();
    private final Map<Remark, Step> steps = new HashMap<>();
    private final Set<Step> holdingAll = new HashSet<>();
    private final Map<Step, Set<TranslatedResource>> holding = new HashMap<>();
    private final List<Setting> settings = new ArrayList<>();
    private final List<WrittenCommand> proposals = new ArrayList<>();

    /** @param names those of the other cluster's resources; a tag that has to be made up is none of them */
    public Draft(Collection<String> names) {
        this.names = Set.copyOf(names);
        kits = new AsciiNames(SHIPPED_KITS, names);
    }

    /** Adds a resource. Its tag is the name, if that is a valid tag and free. */
    public TranslatedResource add(String name, String kit, int line) {
        return add(name, new TranslatedResource(tag(name), kit, line));
    }

    /** Adds a resource that the other cluster does not have. Its tag gives way to all names of that cluster. */
    public TranslatedResource addExtra(String name, String kit, int line) {
        return add(madeUpTag(name), kit, line);
    }

    /** Adds a resource whose kit is named after its tag, or after its id if the tag has no ASCII letter or digit. */
    public TranslatedResource addWithOwnKit(String name, String id, int line) {
        var tag = tag(name);
        var resource = add(name, new TranslatedResource(tag, kits.take(tag, id, "app"), line));
        resource.id = id;
        if (!resource.kit.equals(tag)) {
            remark(line, tag + " is taken or invalid as the name of a kit, so its kit is named " + resource.kit);
        }
        return resource;
    }

    /** The name here of each node of the other cluster, which are given with their lines. Call it once. */
    public Map<String, String> nameNodes(Map<String, Integer> lines) {
        var free = new AsciiNames(Set.of(), lines.keySet());
        var nodes = new LinkedHashMap<String, String>();
        lines.forEach((name, line) -> {
            var node = free.take(name, "node");
            nodes.put(name, node);
            if (!node.equals(name)) {
                step(Step.setup(
                        line,
                        "Install the node " + name + " under the name " + node + ", because it cannot keep its name"));
            }
        });
        return nodes;
    }

    /** A valid name for one more secret, as close to this one as possible. */
    public String nameSecret(String name) {
        return secrets.take(name, "secret");
    }

    private TranslatedResource add(String name, TranslatedResource resource) {
        resources.put(resource.tag, resource);
        if (!resource.tag.equals(name)) {
            remark(resource.line, name + " cannot be a tag here, and is named " + resource.tag);
        }
        return resource;
    }

    private String tag(String name) {
        if (!name.isBlank() && TagRules.problem(new Tag(name)).isEmpty() && !resources.containsKey(name)) {
            return name;
        }
        return madeUpTag(name);
    }

    private String madeUpTag(String name) {
        var valid = TagRules.suggestion(name);
        var tag = valid.isEmpty() ? "resource" : valid;
        var stem = tag.codePoints()
                .limit(LONGEST_STEM)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        for (var number = 2; names.contains(tag) || resources.containsKey(tag); number++) {
            tag = stem + "-" + number;
        }
        return tag;
    }

    /** The resources, in the order in which they were added. */
    public List<TranslatedResource> resources() {
        return List.copyOf(resources.values());
    }

    /** The hierarchies, in the order of their first resources. */
    public List<Set<TranslatedResource>> hierarchies() {
        var seen = new HashSet<TranslatedResource>();
        var hierarchies = new ArrayList<Set<TranslatedResource>>();
        for (var resource : resources.values()) {
            if (!seen.contains(resource)) {
                hierarchies.add(dependencies.hierarchy(resource));
                seen.addAll(hierarchies.getLast());
            }
        }
        return hierarchies;
    }

    /** Lets a resource that only carries a name depend on another one. It is not created before that one is complete. */
    public void cover(TranslatedResource name, TranslatedResource child) {
        dependencies.add(name, child);
        if (incomplete.contains(child)) {
            incomplete.add(name);
        }
    }

    /** Notes it if the service of this resource has another name. Call it when all dependencies are known. */
    public void remarkOnService(TranslatedResource resource) {
        dependencies.roots(resource).stream()
                .findFirst()
                .filter(root -> !root.equals(resource))
                .ifPresent(root -> remark(
                        resource.line,
                        resource.tag + " moves with " + root.tag + ", and status and alerts call the service "
                                + root.tag));
    }

    /** Adds a command that comes before anything is started. */
    public void set(WrittenCommand command, List<TranslatedResource> about) {
        settings.add(new Setting(command, List.copyOf(about)));
    }

    /** Adds a command that a person has to complete. */
    public void propose(WrittenCommand command) {
        proposals.add(command);
    }

    /** Notes something that has no exact counterpart. */
    public void remark(int line, String text) {
        remarks.add(new Remark(line, text));
    }

    /** Notes something that a person has to do, and that no hierarchy waits for. */
    public void step(Step step) {
        remarks.add(step.asRemark());
        steps.put(step.asRemark(), step);
    }

    /** Notes a step without which the hierarchies of these resources must not start. */
    public void hold(Collection<TranslatedResource> held, Step step) {
        step(step);
        holding.computeIfAbsent(step, _ -> new HashSet<>()).addAll(held);
    }

    /** Holds the hierarchies of these resources for a review. */
    public void hold(Collection<TranslatedResource> held, int line, String text) {
        hold(held, Step.review(line, text));
    }

    /** Notes a step without which nothing may start. */
    public void holdAll(Step step) {
        step(step);
        holdingAll.add(step);
    }

    /** Holds everything for a review. */
    public void holdAll(int line, String text) {
        holdAll(Step.review(line, text));
    }

    /** Holds a resource whose commands a person has to complete. */
    public void leaveIncomplete(TranslatedResource resource, String text) {
        incomplete.add(resource);
        hold(List.of(resource), resource.line, text);
    }

    public Translation finish() {
        hierarchies().forEach(each -> dependencies.roots(each.iterator().next()).forEach(this::remarkOnService));
        var sorted =
                remarks.stream().sorted(Comparator.comparingInt(Remark::line)).toList();
        var numbered = sorted.stream()
                .flatMap(each -> Stream.ofNullable(steps.get(each)))
                .toList();
        var commands = new ArrayList<String>();
        var later = new ArrayList<String>();
        for (var setting : definition()) {
            (Collections.disjoint(setting.about(), incomplete) ? commands : later)
                    .add(setting.command().toString());
        }
        proposals.forEach(command -> later.add(command.toString()));
        var held = new ArrayList<Translation.Held>();
        for (var hierarchy : hierarchies()) {
            var tags = hierarchy.stream()
                    .filter(resource -> isToStart(resource)
                            && dependencies.parents(resource).noneMatch(this::isToStart))
                    .map(resource -> resource.tag)
                    .toList();
            var starts = tags.stream()
                    .map(tag -> new WrittenCommand("resource", "start", tag, "--no-wait").toString())
                    .toList();
            var awaited = IntStream.rangeClosed(1, numbered.size())
                    .filter(number -> holds(numbered.get(number - 1), hierarchy))
                    .boxed()
                    .toList();
            if (awaited.isEmpty()) {
                commands.addAll(starts);
            } else if (!tags.isEmpty()) {
                held.add(new Translation.Held(tags, awaited, starts));
            }
        }
        return new Translation(commands, sorted, numbered, later, held);
    }

    private List<Setting> definition() {
        var all = new ArrayList<Setting>();
        resources.values().forEach(resource -> all.add(new Setting(resource.create(), List.of(resource))));
        for (var edge : dependencies.edges()) {
            var command = new WrittenCommand("resource", "depend", edge.parent().tag, edge.child().tag);
            all.add(new Setting(command, List.of(edge.parent(), edge.child())));
        }
        all.addAll(settings);
        resources
                .values()
                .forEach(resource ->
                        states(resource).forEach(command -> all.add(new Setting(command, List.of(resource)))));
        return all;
    }

    private static Stream<WrittenCommand> states(TranslatedResource resource) {
        var commands = Stream.<WrittenCommand>builder();
        if (resource.goal == Goal.STOPPED) {
            commands.add(new WrittenCommand("resource", "stop", resource.tag));
        }
        if (resource.isInMaintenance) {
            commands.add(new WrittenCommand("resource", "maintenance", resource.tag, "on"));
        }
        return commands.build();
    }

    private boolean isToStart(TranslatedResource resource) {
        return resource.goal == Goal.STARTED
                && dependencies.below(resource).stream().noneMatch(each -> each.goal == Goal.STOPPED);
    }

    private boolean holds(Step step, Set<TranslatedResource> hierarchy) {
        return holdingAll.contains(step) || !Collections.disjoint(holding.getOrDefault(step, Set.of()), hierarchy);
    }
}
