package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.TranslatedResource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Accounts for every element, attribute and name-value pair that the translation has not read, and for pairs whose condition is unknown. Each
 * one is reported, unless it has no effect. If it may forbid something, it holds the services that it is about. It runs last.
 */
final class Leftovers {
    private static final Set<String> SETS = Set.of(Cib.META, Cib.PARAMETERS, Cib.OPTIONS, Cib.UTILIZATION);

    private final Cib cib;
    private final Function<String, List<TranslatedResource>> affected;
    private final List<TranslatedResource> everything;

    /** @param affected the resources that stand for the resource of this id, or that need it */
    Leftovers(Cib cib, Function<String, List<TranslatedResource>> affected) {
        this.cib = cib;
        this.affected = affected;
        everything = cib.draft.resources();
    }

    void report() {
        cib.configuration.unreadAttributes().forEach(name -> attribute(cib.configuration, name, everything));
        for (var section : cib.configuration.children()) {
            if (section.isRead() || !section.children().isEmpty()) {
                visit(section, cib.configuration, everything, new HashSet<>());
            }
        }
        cib.undecided.forEach(this::undecided);
    }

    /** @param seen the elements that were reached from this resource or constraint; references may form a circle */
    private void visit(XmlElement element, XmlElement parent, List<TranslatedResource> around, Set<XmlElement> seen) {
        if (element.isCovered() || !seen.add(element)) {
            return;
        }
        var scope = scope(element, parent).orElse(around);
        var reached = scope.equals(around) ? seen : new HashSet<>(List.of(element));
        var isSet = SETS.contains(element.name());
        if (!element.isRead() && !isSet) {
            report(KnownNames.of(element.name(), ""), scope, element.line(), name(element));
            return;
        }
        var referred = cib.resolved(element);
        if (isSet) {
            element.get("score"); // the order of the sets
            cib.pairs(element, parent).filter(pair -> !pair.element().isRead()).forEach(pair -> unread(pair, scope));
        }
        element.unreadAttributes().toList().forEach(name -> attribute(element, name, scope));
        for (var child : element.children()) {
            if (isSet && child.name().equals("nvpair")) {
                child.unreadAttributes().toList().forEach(name -> attribute(child, name, scope));
            } else if (isSet && child.name().equals("rule")) {
                cib.rules.evaluate(child, Rules.Subject.CLUSTER); // reads it, if no pair was asked for
                child.descendants().forEach(each -> each.get("score")); // counts only in a location
                visit(child, element, scope, reached);
            } else {
                visit(child, element, scope, reached);
            }
        }
        visit(referred, parent, scope, reached);
    }

    /** The resources that an element is about; empty if they are those of its parent. */
    private Optional<List<TranslatedResource>> scope(XmlElement element, XmlElement parent) {
        if (parent.name().equals("constraints")) {
            var named = element.descendants()
                    .flatMap(each -> each.values().stream())
                    .flatMap(id -> cib.referredTo(id).stream())
                    .filter(id -> cib.find(id).filter(Leftovers::isResource).isPresent())
                    .toList();
            return named.isEmpty() ? Optional.empty() : Optional.of(affected(named));
        }
        return isResource(element) ? Optional.of(affected(cib.referredTo(element.id()))) : Optional.empty();
    }

    private static boolean isResource(XmlElement element) {
        return List.of("primitive", "template", "group", "clone", "master", "bundle")
                .contains(element.name());
    }

    private List<TranslatedResource> affected(List<String> ids) {
        return ids.stream().flatMap(id -> affected.apply(id).stream()).toList();
    }

    private void attribute(XmlElement element, String name, List<TranslatedResource> scope) {
        var value = element.peek(name);
        report(
                KnownNames.of(name, value),
                scope,
                element.line(),
                ImportedPasswords.shown(name, value) + " of " + element.get("id", element.name()));
    }

    /** A parameter forbids nothing. Its value may be a password. */
    private void unread(Attributes.Pair pair, List<TranslatedResource> scope) {
        if (pair.kind().equals(Cib.PARAMETERS)) {
            cib.remark(pair.line(), "parameter " + pair.name() + " of " + pair.ownerName());
        } else {
            report(KnownNames.ofPair(pair.name(), pair.value()), scope, pair.line(), text(pair));
        }
    }

    private void undecided(Cib.Undecided undecided) {
        var pair = undecided.pair();
        var scope = undecided.resource().isEmpty() ? everything : affected.apply(undecided.resource());
        var isSetting = pair.kind().equals(Cib.META) || pair.kind().equals(Cib.OPTIONS);
        if (scope.isEmpty()
                || (isSetting && KnownNames.ofPair(pair.name(), pair.value()) != KnownNames.Effect.UNKNOWN)) {
            cib.remark(
                    pair.line(),
                    pair.name() + " of " + pair.ownerName() + ": its condition can change while the cluster runs");
        } else {
            cib.draft.hold(
                    scope,
                    pair.line(),
                    "Decide whether " + pair.name() + " of " + pair.ownerName()
                            + " applies: its condition can change while the cluster runs");
        }
    }

    private void report(KnownNames.Effect effect, List<TranslatedResource> scope, int line, String what) {
        if (effect == KnownNames.Effect.UNKNOWN && !scope.isEmpty()) {
            cib.draft.hold(scope, line, "Check " + what + ": it was not translated, and may forbid something");
        } else if (effect != KnownNames.Effect.NONE) {
            cib.remark(line, what);
        }
    }

    private static String text(Attributes.Pair pair) {
        return pair.kind().equals(Cib.OPTIONS)
                ? "cluster option " + pair.text()
                : pair.text() + " of " + pair.ownerName();
    }

    private static String name(XmlElement element) {
        return element.id().isEmpty() ? element.name() : element.name() + " " + element.id();
    }
}
