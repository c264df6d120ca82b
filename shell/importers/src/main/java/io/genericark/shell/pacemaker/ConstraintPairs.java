package io.genericark.shell.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The orders and colocations of a CIB, each between two resources: sets, tags and templates are expanded as Pacemaker expands them. */
final class ConstraintPairs {
    /** {@code then} does its action after {@code first} has done its own. */
    record Order(
            XmlElement source,
            String first,
            String firstAction,
            String then,
            String thenAction,
            boolean isMandatory,
            boolean isSymmetrical) {
        static boolean isStart(String action) {
            return action.equalsIgnoreCase("start") || action.equalsIgnoreCase("promote");
        }

        /** The resource that one of these waits for before it starts. A symmetrical order also holds in reverse. */
        Optional<String> awaitedBy(List<String> ids) {
            if (isStart(thenAction) && ids.contains(then)) {
                return Optional.of(first);
            }
            return isSymmetrical && !isStart(firstAction) && ids.contains(first) ? Optional.of(then) : Optional.empty();
        }
    }

    /** {@code dependent} is placed relative to {@code primary}. */
    record Colocation(
            XmlElement source, String dependent, Role dependentRole, String primary, Role primaryRole, long score) {}

    final List<Order> orders = new ArrayList<>();
    final List<Colocation> colocations = new ArrayList<>();

    private final Cib cib;

    ConstraintPairs(Cib cib) {
        this.cib = cib;
        for (var constraint : cib.section("constraints")) {
            var sets = constraint.all("resource_set").map(cib::resolved).toList();
            if (constraint.name().equals("rsc_order")) {
                orders(constraint.read(), sets);
            } else if (constraint.name().equals("rsc_colocation")) {
                colocations(constraint.read(), sets);
            }
        }
    }

    /** Adds the pairs of an order constraint. Both the members of a set and the sets start in the order of the document. */
    private void orders(XmlElement source, List<XmlElement> sets) {
        if (sets.isEmpty()) {
            var action = source.get("first-action", "start");
            order(
                    source,
                    source,
                    cib.referredTo(source.get("first")),
                    action,
                    cib.referredTo(source.get("then")),
                    source.get("then-action", action));
        }
        for (var i = 0; i < sets.size(); i++) {
            var set = sets.get(i);
            var members = cib.members(set);
            for (var j = 1; isSequential(set) && j < members.size(); j++) {
                order(source, set, List.of(members.get(j - 1)), action(set), List.of(members.get(j)), action(set));
            }
            if (i > 0) {
                var before = sets.get(i - 1);
                order(source, source, tail(before), action(before), head(set), action(set));
            }
        }
    }

    /** @param scope the set or the constraint; a set may override the kind and the symmetry */
    private void order(
            XmlElement source,
            XmlElement scope,
            List<String> firsts,
            String firstAction,
            List<String> thens,
            String thenAction) {
        var kind = scope.get("kind", source.get("kind"));
        var score = Score.of(source.get("score", "INFINITY"));
        var isMandatory = kind.isEmpty() ? score != 0 : kind.equalsIgnoreCase("Mandatory");
        var isSymmetrical = !Cib.isFalse(scope.get("symmetrical", source.get("symmetrical")));
        for (var first : firsts) {
            for (var then : thens) {
                orders.add(new Order(source, first, firstAction, then, thenAction, isMandatory, isSymmetrical));
            }
        }
    }

    /** A member of a set depends on the member before it, but a set depends on the set after it. */
    private void colocations(XmlElement source, List<XmlElement> sets) {
        var score = Score.of(source.get("score"));
        Stream.of("node-attribute", "influence").forEach(source::get); // they count for each pair that is translated
        sets.forEach(set -> set.get("role"));
        if (sets.isEmpty()) {
            colocate(
                    source,
                    cib.referredTo(source.get("rsc")),
                    source.get("rsc-role"),
                    cib.referredTo(source.get("with-rsc")),
                    source.get("with-rsc-role"),
                    score);
        }
        for (var i = 0; i < sets.size(); i++) {
            var set = sets.get(i);
            within(source, set);
            if (i > 0) {
                var before = sets.get(i - 1);
                colocate(source, head(before), before.get("role"), tail(set), set.get("role"), score);
            }
        }
    }

    /** Adds the colocations within one set. With a negative score, each member avoids all members before it. */
    private void within(XmlElement source, XmlElement set) {
        var score = Score.of(set.get("score", source.get("score")));
        var isReversed = score > 0 && set.get("ordering").equals("listed");
        var members = isReversed ? cib.members(set).reversed() : cib.members(set);
        for (var i = 1; isSequential(set) && i < members.size(); i++) {
            var primaries = members.subList(score < 0 ? 0 : i - 1, i);
            colocate(source, List.of(members.get(i)), set.get("role"), primaries, set.get("role"), score);
        }
    }

    private void colocate(
            XmlElement source,
            List<String> dependents,
            String dependentRole,
            List<String> primaries,
            String primaryRole,
            long score) {
        for (var dependent : dependents) {
            for (var primary : primaries) {
                if (score != 0 && !dependent.equals(primary)) {
                    colocations.add(new Colocation(
                            source, dependent, Role.of(dependentRole), primary, Role.of(primaryRole), score));
                }
            }
        }
    }

    /** The first member of a sequential set, and all members of any other. */
    private List<String> head(XmlElement set) {
        var members = cib.members(set);
        return isSequential(set) ? members.stream().limit(1).toList() : members;
    }

    /** The last member of a sequential set, and all members of any other. */
    private List<String> tail(XmlElement set) {
        var members = cib.members(set);
        return isSequential(set) ? members.reversed().stream().limit(1).toList() : members;
    }

    private static boolean isSequential(XmlElement set) {
        return !Cib.isFalse(set.get("sequential"));
    }

    private static String action(XmlElement set) {
        return set.get("action", "start");
    }
}
