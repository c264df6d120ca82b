package io.genericark.shell.pacemaker;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates rules about the nodes' attributes, agents, operations and past dates. For one thread. */
final class Rules {
    private static final String NUMBER = "[-+]?\\d+(\\.\\d+)?";

    /**
     * What a rule is evaluated for.
     *
     * @param resource the id of a resource; empty for the cluster
     * @param agent the element with its class, provider and type
     * @param operation the name of one of its operations, or empty
     */
    record Subject(
            String resource,
            @Nullable XmlElement agent,
            @Nullable String node,
            String operation,
            long intervalMillis) {
        static final Subject CLUSTER = new Subject("", null, null, "", 0);

        Subject on(String name) {
            return new Subject(resource, agent, name, operation, intervalMillis);
        }

        Subject during(String name, long millis) {
            return new Subject(resource, agent, node, name, millis);
        }
    }

    private final Function<XmlElement, XmlElement> resolved;
    private final DateExpressions dates;

    /** The attributes whose values are known, by name and then by node. */
    private final Map<String, Map<String, String>> attributes = new HashMap<>();

    /** @param resolved follows an {@code id-ref} */
    Rules(Function<XmlElement, XmlElement> resolved, DateExpressions dates) {
        this.resolved = resolved;
        this.dates = dates;
    }

    void define(String attribute, String node, String value) {
        attributes.computeIfAbsent(attribute, _ -> new HashMap<>()).put(node, value);
    }

    /** Whether the CIB has this node attribute. False for one that only an agent sets, while the cluster runs. */
    boolean isKnown(String attribute) {
        return attributes.containsKey(attribute);
    }

    Optional<String> value(String attribute, String node) {
        return Optional.ofNullable(attributes.getOrDefault(attribute, Map.of()).get(node));
    }

    /** Whether a date has passed without which the rule is never true. */
    boolean hasExpired(XmlElement rule) {
        return evaluate(rule, Subject.CLUSTER) == Truth.NO;
    }

    /** The nodes for which a rule is true; empty if that is unknown for one of them. */
    Optional<Set<String>> matching(XmlElement rule, Set<String> nodes) {
        var matching = new LinkedHashSet<String>();
        for (var node : nodes) {
            var truth = evaluate(rule, Subject.CLUSTER.on(node));
            if (truth == Truth.UNKNOWN) {
                return Optional.empty();
            } else if (truth == Truth.YES) {
                matching.add(node);
            }
        }
        return nodes.isEmpty() ? Optional.empty() : Optional.of(matching);
    }

    /** The node attributes that a rule asks for. */
    Set<String> attributes(XmlElement rule) {
        var names = new HashSet<String>();
        var seen = new HashSet<XmlElement>();
        for (var todo = new ArrayDeque<>(List.of(rule)); !todo.isEmpty(); ) {
            var each = resolved.apply(todo.remove());
            if (seen.add(each)) {
                names.addAll(List.of(each.peek("attribute"), each.peek("score-attribute")));
                todo.addAll(each.children());
            }
        }
        return names;
    }

    Truth evaluate(XmlElement rule, Subject subject) {
        return evaluate(rule, subject, new HashMap<>());
    }

    /** @param results of the conditions so far. One that refers to itself is unknown */
    private Truth evaluate(XmlElement reference, Subject subject, Map<XmlElement, Truth> results) {
        var condition = resolved.apply(reference.read()).read();
        var earlier = results.putIfAbsent(condition, Truth.UNKNOWN);
        if (earlier != null) {
            return earlier;
        }
        var truth = switch (condition.name()) {
            case "rule" -> rule(condition, subject, results);
            case "expression" -> expression(condition, subject);
            case "rsc_expression" -> agent(condition, subject.agent());
            case "op_expression" -> operation(condition, subject);
            case "date_expression" -> dates.evaluate(condition);
            default -> unknown(condition);
        };
        results.put(condition, truth);
        return truth;
    }

    private Truth rule(XmlElement rule, Subject subject, Map<XmlElement, Truth> results) {
        var isAny = rule.get("boolean-op").equalsIgnoreCase("or");
        return rule.children().stream()
                .map(condition -> evaluate(condition, subject, results))
                .reduce(isAny ? Truth::or : Truth::and)
                .orElse(Truth.UNKNOWN);
    }

    /** Marks a condition as read, and returns unknown. Whatever depends on the result reports the rule. */
    private static Truth unknown(XmlElement condition) {
        condition.cover();
        return Truth.UNKNOWN;
    }

    private static Truth agent(XmlElement expression, @Nullable XmlElement agent) {
        return Stream.of("class", "provider", "type")
                .map(part -> Truth.of(expression.get(part).isEmpty()
                        || (agent != null && expression.get(part).equals(agent.peek(part)))))
                .reduce(Truth.YES, Truth::and);
    }

    private static Truth operation(XmlElement expression, Subject subject) {
        var interval = expression.get("interval");
        return Truth.of(expression.get("name").equals(subject.operation())
                && (interval.isEmpty() || Interval.millis(interval).orElse(-1) == subject.intervalMillis()));
    }

    private Truth expression(XmlElement expression, Subject subject) {
        var attribute = expression.get("attribute");
        var operation = expression.get("operation");
        var type = expression.get("type");
        var other = expression.get("value");
        var isLiteral = List.of("", "literal").contains(expression.get("value-source"));
        var node = subject.node();
        if (node == null || !isKnown(attribute) || !isLiteral || type.equals("version")) {
            return Truth.UNKNOWN;
        }
        // without a type, eq and ne compare text, and the other operations compare numbers
        var isText = type.isEmpty() ? List.of("eq", "ne").contains(operation) : type.equals("string");
        var own = value(attribute, node);
        if (!isText && Stream.concat(own.stream(), Stream.of(other)).anyMatch(Rules::isPartlyANumber)) {
            return Truth.UNKNOWN;
        }
        var sign = own.map(text -> !isText && text.matches(NUMBER) && other.matches(NUMBER)
                ? number(text, type).compareTo(number(other, type))
                : text.compareToIgnoreCase(other));
        return switch (operation) {
            case "defined" -> Truth.of(sign.isPresent());
            case "not_defined" -> Truth.of(sign.isEmpty());
            case "eq" -> is(sign, found -> found == 0);
            case "ne" -> Truth.of(sign.filter(found -> found == 0).isEmpty());
            case "lt" -> is(sign, found -> found < 0);
            case "lte" -> is(sign, found -> found <= 0);
            case "gt" -> is(sign, found -> found > 0);
            case "gte" -> is(sign, found -> found >= 0);
            default -> Truth.UNKNOWN;
        };
    }

    /** Whether a text only begins with a number, such as {@code 10G}. Versions of Pacemaker read those differently. */
    private static boolean isPartlyANumber(String text) {
        return text.matches("\\s*[-+.]?\\d.*") && !text.matches(NUMBER);
    }

    private static BigDecimal number(String text, String type) {
        var number = new BigDecimal(text);
        return type.equals("integer") ? number.setScale(0, RoundingMode.DOWN) : number;
    }

    private static Truth is(Optional<Integer> sign, IntPredicate test) {
        return Truth.of(sign.filter(test::test).isPresent());
    }
}
