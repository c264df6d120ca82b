package io.genericark.shell.command.cluster;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** Pacemaker's own scheduler, run by {@code crm_simulate} on a CIB in a file. At first all nodes are up, and nothing runs. */
final class SimulatedPacemaker {
    private final Path directory;
    private final Map<String, String> ids = new LinkedHashMap<>();
    private Document cib;

    SimulatedPacemaker(String configuration, Path directory) throws IOException {
        this.directory = directory;
        // Debian's Pacemaker is older than some files, and knows these options by their former names
        cib = parse(configuration.replaceAll("name=([\"'])fencing-", "name=$1stonith-"));
        var root = cib.getDocumentElement();
        root.setAttribute("validate-with", "none");
        root.removeAttribute("crm_feature_set");
        root.setAttribute("have-quorum", "1");
        root.removeAttribute("execution-date");
        all(root, "status").forEach(root::removeChild);
        add(root, "status");
        for (var node : all(root, "node")) {
            if (!List.of("remote", "ping").contains(node.getAttribute("type"))) {
                ids.put(node.getAttribute("uname"), node.getAttribute("id"));
            }
        }
        ids.keySet().forEach(this::start);
    }

    Set<String> nodes() {
        return ids.keySet();
    }

    /** Marks a node as cleanly down, so that it runs nothing. */
    void stop(String node) {
        state(node, "in_ccm", "false", "crmd", "offline", "join", "down", "expected", "down");
    }

    /** Marks a node as online, with the attributes that agents set while the network works and the data is current. */
    void start(String node) {
        var state = state(node, "in_ccm", "true", "crmd", "online", "join", "member", "expected", "member");
        var set = add(
                add(state, "transient_attributes", "id", state.getAttribute("id")),
                "instance_attributes",
                "id",
                "status-" + node);
        for (var primitive : all(cib.getDocumentElement(), "primitive")) {
            var given = new HashMap<String, String>();
            all(primitive, "nvpair").forEach(pair -> given.put(pair.getAttribute("name"), pair.getAttribute("value")));
            var hosts = given.getOrDefault("host_list", "").strip().split("\\s+", -1).length;
            var attribute = switch (primitive.getAttribute("type")) {
                case "ping", "pingd" ->
                    Map.entry(
                            given.getOrDefault("name", "pingd"),
                            hosts * Long.parseLong(given.getOrDefault("multiplier", "1")));
                case "ethmonitor" -> Map.entry(given.getOrDefault("name", "ethmonitor-" + given.get("interface")), 1L);
                default -> Map.entry("master-" + primitive.getAttribute("id"), 10_000L);
            };
            add(
                    set,
                    "nvpair",
                    "id",
                    node + "-" + primitive.getAttribute("id"),
                    "name",
                    attribute.getKey(),
                    "value",
                    attribute.getValue().toString());
        }
    }

    /** Carries out one transition. Returns the node of each primitive that is started or promoted. */
    Map<String, String> settle() throws IOException, InterruptedException {
        var before = directory.resolve("before.xml");
        var after = directory.resolve("after.xml");
        try {
            TransformerFactory.newDefaultInstance()
                    .newTransformer()
                    .transform(new DOMSource(cib), new StreamResult(before.toFile()));
        } catch (TransformerException e) {
            throw new IOException(e);
        }
        var process = new ProcessBuilder(
                        "crm_simulate", "-S", "-x", before.toString(), "-O", after.toString(), "--output-as=xml")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("crm_simulate has failed: " + output);
        }
        cib = parse(Files.readString(after));
        var places = new TreeMap<String, String>();
        for (var resource : all(
                all(parse(output).getDocumentElement(), "revised_cluster_status")
                        .getFirst(),
                "resource")) {
            if (resource.getAttribute("role").matches("Started|Promoted")
                    && !resource.getAttribute("resource_agent").startsWith("stonith")) {
                all(resource, "node")
                        .forEach(node -> places.put(
                                resource.getAttribute("id").replaceFirst(":\\d+$", ""), node.getAttribute("name")));
            }
        }
        return places;
    }

    private Element state(String node, String... attributes) {
        var status = all(cib.getDocumentElement(), "status").getFirst();
        all(status, "node_state").stream()
                .filter(state -> state.getAttribute("uname").equals(node))
                .forEach(status::removeChild);
        var state = add(status, "node_state", attributes);
        state.setAttribute("id", Objects.requireNonNull(ids.get(node)));
        state.setAttribute("uname", node);
        return state;
    }

    /** @param attributes names and values in turn */
    private Element add(Element parent, String name, String... attributes) {
        var child = cib.createElement(name);
        for (var i = 0; i < attributes.length; i += 2) {
            child.setAttribute(attributes[i], attributes[i + 1]);
        }
        parent.appendChild(child);
        return child;
    }

    private static List<Element> all(Element parent, String name) {
        var found = parent.getElementsByTagName(name);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) Objects.requireNonNull(found.item(i)))
                .toList();
    }

    private static Document parse(String xml) throws IOException {
        try {
            var factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            return factory.newDocumentBuilder().parse(new InputSource(new StringReader(xml)));
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(e);
        }
    }
}
