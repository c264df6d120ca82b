package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.UnreadableConfigurationException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out whether the import would notice something that Pacemaker gets later. */
public final class FutureCib {
    private static final Pattern START_TAG = Pattern.compile("<([a-z][\\w-]*)(?=[\\s/>])");

    private FutureCib() {}

    /**
     * Gives every element of the configuration an unknown attribute, and returns those whose attribute the import does not account for. That
     * takes a remark on the attribute, or one that leaves out an element around it, or an element without effect.
     */
    public static List<String> unnoticed(String xml) throws UnreadableConfigurationException {
        var count = new AtomicInteger();
        var marked = START_TAG
                .matcher(xml)
                .replaceAll(tag -> "\n<" + tag.group(1) + " future='" + count.incrementAndGet() + "'");
        var remarks = Cibs.translate(marked.strip()).remarks();
        var root = XmlElement.parse(marked.strip());
        var unnoticed = new ArrayList<String>();
        var noticed = remarks.stream().map(Remark::line).collect(Collectors.toSet());
        var itemized = remarks.stream()
                .filter(remark -> remark.text().contains("future="))
                .map(Remark::line)
                .collect(Collectors.toSet());
        var ignored = withoutEffect(root);
        var todo = new ArrayDeque<>(List.of(root.first("configuration").orElse(root)));
        while (!todo.isEmpty()) {
            var element = todo.remove();
            if (itemized.contains(element.line())) {
                todo.addAll(element.children());
            } else if (!noticed.contains(element.line()) && !ignored.contains(element)) {
                unnoticed.add(element.name() + " " + element.id());
            }
        }
        return unnoticed;
    }

    /** The list in docs/guides/migrate.md, and conditions that are reported with what depends on them. */
    private static Set<XmlElement> withoutEffect(XmlElement root) {
        var templates = root.descendants().map(each -> each.peek("template")).collect(Collectors.toSet());
        return root.descendants()
                .flatMap(each -> switch (each.name()) {
                    case "utilization", "date_expression" -> Stream.of(each);
                    case "template" -> Stream.of(each).filter(template -> !templates.contains(template.id()));
                    case "configuration" ->
                        each.children().stream()
                                .filter(section -> section.children().isEmpty());
                    default -> Stream.<XmlElement>empty();
                })
                .collect(Collectors.toSet());
    }
}
