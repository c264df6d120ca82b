package io.genericark.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the methods that change state which their caller can see. A method does so if it assigns a field, changes a
 * collection in a field, or calls or refers to a method that does, also in a lambda. Changes to an object that the
 * method has created itself, such as a trial transaction, do not count.
 */
final class StateChanges {
    private static final Pattern CHANGES_A_COLLECTION = Pattern.compile(
            "(add|put|remove|retain|replace|compute|merge|clear|set|poll|push|pop|offer|sort)([A-Z].*)?");

    private final Set<String> ignoredFields;
    private final Map<JavaCodeUnit, Set<JavaClass>> changed = new HashMap<>();

    /** @param ignoredFields the full names of fields on which no answer depends, such as caches */
    StateChanges(Collection<JavaClass> classes, Set<String> ignoredFields) {
        this.ignoredFields = ignoredFields;
        var units = classes.stream().flatMap(c -> c.getCodeUnits().stream()).toList();
        units.forEach(unit -> changed.put(unit, new HashSet<>()));
        var hasGrown = true;
        while (hasGrown) {
            hasGrown = false;
            for (var unit : units) {
                var types = Stream.concat(changedDirectly(unit), changedThroughCalls(unit))
                        .filter(type -> !isItsOwn(unit, type))
                        .toList();
                hasGrown |= changed.computeIfAbsent(unit, _ -> new HashSet<>()).addAll(types);
            }
        }
    }

    List<JavaMethod> methods() {
        return changed.entrySet().stream()
                .filter(each -> each.getKey().isMethod() && !each.getValue().isEmpty())
                .map(each -> (JavaMethod) each.getKey())
                .toList();
    }

    private Stream<JavaClass> changedDirectly(JavaCodeUnit unit) {
        return unit.getFieldAccesses().stream()
                .filter(access -> !ignoredFields.contains(access.getTarget().getFullName()))
                .filter(access -> access.getAccessType() == JavaFieldAccess.AccessType.SET || changesContents(access))
                .map(JavaFieldAccess::getTargetOwner);
    }

    private Stream<JavaClass> changedThroughCalls(JavaCodeUnit unit) {
        return Stream.concat(unit.getCallsFromSelf().stream(), unit.getCodeUnitReferencesFromSelf().stream())
                .flatMap(access -> access.getTarget().resolveMember().stream())
                .flatMap(target -> changed.getOrDefault(target, Set.of()).stream());
    }

    /** ArchUnit does not know the receiver of a call, so a call on the field's type in the same line is taken for one on the field. */
    private static boolean changesContents(JavaFieldAccess read) {
        var type = read.getTarget().getRawType();
        var unit = read.getOrigin();
        if (!type.getName().matches(".*(Map|MapDraft|Set|List|Collection|Deque|Queue)")) {
            return false;
        }
        return Stream.concat(unit.getMethodCallsFromSelf().stream(), unit.getMethodReferencesFromSelf().stream())
                .filter(call -> call.getLineNumber() == read.getLineNumber())
                .filter(call -> CHANGES_A_COLLECTION.matcher(call.getName()).matches())
                .anyMatch(call -> call.getTargetOwner().equals(type)
                        || call.getName().matches("removeIf|removeAll|retainAll")); // on a view, such as keySet()
    }

    /** Whether the only objects of this type that the code has are those that it creates. */
    private static boolean isItsOwn(JavaCodeUnit unit, JavaClass type) {
        if (unit.getOwner().equals(type) && !unit.getModifiers().contains(JavaModifier.STATIC)) {
            return unit.isConstructor();
        }
        return !unit.getRawParameterTypes().contains(type)
                && unit.getOwner().getFields().stream()
                        .noneMatch(field -> field.getRawType().equals(type))
                && unit.getConstructorCallsFromSelf().stream()
                        .anyMatch(call -> call.getTargetOwner().equals(type));
    }
}
