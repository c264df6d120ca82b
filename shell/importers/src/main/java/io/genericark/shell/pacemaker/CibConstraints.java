package io.genericark.shell.pacemaker;

import static io.genericark.shell.pacemaker.ConstraintPairs.Order.isStart;

import io.genericark.shell.migration.Dependencies;
import io.genericark.shell.migration.TranslatedResource;
import io.genericark.shell.migration.TranslatedResource.Goal;
import io.genericark.shell.pacemaker.ConstraintPairs.Colocation;
import io.genericark.shell.pacemaker.ConstraintPairs.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Translates groups, orders and colocations. A dependency means both: on the same node, and in this order. So colocations decide what forms
 * a hierarchy, and orders decide the direction of its dependencies. A resource whose mandatory constraint has no counterpart is held.
 */
final class CibConstraints {
    /** {@code dependent} makes way for {@code primary}, with a negative score. */
    record Apart(TranslatedResource dependent, TranslatedResource primary, long score, int line) {}

    /** Each resource as the parent of those that Pacemaker places it with. Scores flow along these edges. */
    final Dependencies placedWith = new Dependencies();

    final List<Apart> apart = new ArrayList<>();

    private final Cib cib;
    private final CibResources resources;
    private final NodeServices services;
    private final Dependencies dependencies;

    CibConstraints(Cib cib, CibResources resources, NodeServices services) {
        this.services = services;
        this.cib = cib;
        this.resources = resources;
        dependencies = cib.draft.dependencies;
    }

    void translate(ConstraintPairs pairs) {
        for (var members : resources.all()) {
            for (var i = 1; i < members.size(); i++) {
                dependencies.add(members.get(i), members.get(i - 1));
                placedWith.add(members.get(i), members.get(i - 1));
            }
        }

        var colocations = pairs.colocations.stream().filter(this::isUsable).toList();
        var together = colocations.stream().filter(this::isTogether).toList();
        together.forEach(each -> placedWith.add(first(each.dependent()), last(each.primary())));
        pairs.orders.stream().filter(Order::isMandatory).forEach(this::order);
        pairs.orders.stream().filter(order -> !order.isMandatory()).forEach(this::order);
        together.forEach(this::join);
        stopWithPrimaries();
        colocations.stream().filter(each -> !isTogether(each)).forEach(this::prefer);
        cib.section("constraints").stream()
                .filter(each -> each.name().equals("rsc_ticket"))
                .forEach(this::ticket);
    }

    // ---- colocations ----------------------------------------------------------------------------------------------

    /** Says why not. A resource that only preferred the node of what was left out is held, too: an address may be useless elsewhere. */
    private boolean isUsable(Colocation colocation) {
        var source = colocation.source();
        if (!isTranslated(source, colocation.dependent())) {
            return false;
        }
        String problem;
        if (!List.of("", "#uname").contains(source.get("node-attribute"))) {
            problem = "it compares the attribute " + source.get("node-attribute");
        } else if (services.has(colocation.primary()) && colocation.score() > 0) {
            services.require(colocation.primary(), resources.members(colocation.dependent()));
            if (colocation.score() < Score.INFINITY) {
                cib.remark(source, name(source) + " is now mandatory");
            }
            return false;
        } else if (resources.members(colocation.primary()).isEmpty()) {
            problem = colocation.primary() + " was not translated";
        } else if (!isOwner(colocation, colocation.dependent(), colocation.dependentRole())
                || !isOwner(colocation, colocation.primary(), colocation.primaryRole())) {
            problem = "it is about instances that are not promoted";
        } else {
            return true;
        }
        if (colocation.score() > 0 || colocation.score() <= -Score.INFINITY) {
            hold(source, colocation.dependent(), problem);
        } else {
            cib.remark(source, name(source) + ": " + problem);
        }
        return false;
    }

    /** Whether the role means the one node that owns the resource here. */
    private boolean isOwner(Colocation colocation, String id, Role role) {
        return switch (role) {
            case PROMOTED -> true;
            case STARTED -> colocation.score() > 0 || !resources.isPromotable(id);
            case UNPROMOTED, STOPPED -> false;
        };
    }

    /** What prefers the node of a primary is there to serve it. */
    private boolean isTogether(Colocation colocation) {
        return colocation.score() >= Score.INFINITY
                || (colocation.score() > 0 && resources.isPromotable(colocation.primary()));
    }

    /** Adds a dependency, unless an order has made one of the two wait for the other. */
    private void join(Colocation colocation) {
        var parent = first(colocation.dependent());
        var child = last(colocation.primary());
        if (colocation.score() < Score.INFINITY) {
            cib.remark(colocation.source(), name(colocation.source()) + " is now mandatory");
        }
        if (Cib.isFalse(colocation.source().get("influence"))) {
            cib.remark(
                    colocation.source(),
                    "a failure of " + colocation.dependent() + " now also moves " + colocation.primary());
        }
        if (!needs(parent, child) && !needs(child, parent)) {
            dependencies.add(parent, child);
            cib.remark(
                    colocation.source(),
                    colocation.dependent() + " now also starts after " + colocation.primary()
                            + ", and not only on the same node");
        }
    }

    /** Pacemaker runs nothing that must be with a stopped resource. A dependency says that only for what starts later. */
    private void stopWithPrimaries() {
        var stopped = cib.draft.resources().stream()
                .filter(resource -> resource.goal == Goal.STOPPED)
                .toList();
        for (var primary : stopped) {
            placedWith.above(primary).stream()
                    .filter(dependent -> !needs(dependent, primary))
                    .forEach(dependent -> dependent.goal = Goal.STOPPED);
        }
    }

    private void prefer(Colocation colocation) {
        var source = colocation.source();
        var dependent = first(colocation.dependent());
        var primary = first(colocation.primary());
        if (colocation.score() < 0 && !placedWith.hierarchy(dependent).contains(primary)) {
            apart.add(new Apart(dependent, primary, colocation.score(), source.line()));
        } else if (colocation.score() <= -Score.INFINITY) {
            hold(source, colocation.dependent(), "other constraints put it on the node of " + colocation.primary());
        } else {
            cib.remark(
                    source,
                    "colocation of " + colocation.dependent() + " with " + colocation.primary() + ", score "
                            + colocation.score());
        }
    }

    // ---- orders ---------------------------------------------------------------------------------------------------

    private void order(Order order) {
        if (isStart(order.firstAction()) && isStart(order.thenAction())) {
            startOrder(order, order.first(), order.then());
        } else if (!isStart(order.firstAction()) && !isStart(order.thenAction()) && order.isSymmetrical()) {
            startOrder(order, order.then(), order.first());
        } else if (order.isMandatory() && isStart(order.thenAction())) {
            // the inverse of "stop A, then start B" is "stop B, then start A"
            Stream.of(order.then(), order.first())
                    .limit(order.isSymmetrical() ? 2 : 1)
                    .filter(id -> isTranslated(order.source(), id))
                    .forEach(id -> hold(order.source(), id, "one has to stop before the other starts"));
        } else {
            cib.remark(
                    order.source(),
                    "order to " + order.firstAction() + " " + order.first() + ", then " + order.thenAction() + " "
                            + order.then());
        }
    }

    private void startOrder(Order order, String first, String then) {
        var source = order.source();
        if (first.equals(then) || !isTranslated(source, then)) {
            return;
        }
        String problem;
        if (services.has(first) && order.isMandatory()) {
            services.require(first, resources.members(then));
            return;
        } else if (resources.members(first).isEmpty()) {
            problem = first + " was not translated";
        } else if (!placedWith.hierarchy(first(then)).contains(last(first))) {
            problem = first + " may run on another node, and a dependency would put both on one";
        } else if (needs(last(first), first(then))) {
            problem = "other constraints start it before " + first;
        } else {
            if (!needs(first(then), last(first))) {
                dependencies.add(first(then), last(first));
            }
            if (!order.isMandatory() || !order.isSymmetrical()) {
                cib.remark(source, then + " now also stops and restarts with " + first);
            }
            return;
        }
        if (order.isMandatory()) {
            hold(source, then, problem);
        } else {
            cib.remark(source, "optional order of " + first + " before " + then + ": " + problem);
        }
    }

    // ---- all kinds ------------------------------------------------------------------------------------------------

    /** A ticket lets only one of several clusters run a resource. */
    private void ticket(XmlElement constraint) {
        constraint.cover();
        var ids = Stream.concat(
                        cib.referredTo(constraint.get("rsc")).stream(),
                        constraint.all("resource_set").flatMap(set -> cib.members(cib.resolved(set)).stream()))
                .filter(id -> !resources.members(id).isEmpty())
                .toList();
        ids.forEach(id -> hold(constraint, id, "it has no counterpart"));
        if (ids.isEmpty()) {
            cib.remark(constraint, name(constraint));
        }
    }

    private boolean isTranslated(XmlElement constraint, String id) {
        if (resources.members(id).isEmpty() && !services.has(id)) {
            cib.remark(constraint, name(constraint) + ", because " + id + " was not translated");
        }
        return !resources.members(id).isEmpty();
    }

    private void hold(XmlElement constraint, String id, String problem) {
        cib.draft.hold(
                resources.members(id),
                constraint.line(),
                "Make sure that " + id + " is safe without the " + name(constraint) + ": " + problem);
    }

    private static String name(XmlElement constraint) {
        return constraint.name().replace("rsc_", "") + " " + constraint.id();
    }

    private boolean needs(TranslatedResource parent, TranslatedResource child) {
        return dependencies.below(parent).contains(child);
    }

    /** The first member of a group starts first. */
    private TranslatedResource first(String id) {
        return resources.members(id).getFirst();
    }

    /** The last member of a group needs all others. */
    private TranslatedResource last(String id) {
        return resources.members(id).getLast();
    }
}
