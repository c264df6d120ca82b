package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.UnreadableConfigurationException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An XML element without its text, and the line where it begins. It remembers what the translation has asked for, so that {@link Leftovers}
 * finds the rest. For one thread.
 */
final class XmlElement {
    /** The deepest nesting that is accepted: more than any CIB needs, and a deeper one would exhaust the stack. */
    private static final int DEEPEST = 100;

    private final String name;
    private final int line;
    private final Map<String, String> attributes;
    private final List<XmlElement> children;
    private final Set<String> readAttributes = new HashSet<>();
    private boolean isRead;
    private boolean isCovered;

    private XmlElement(String name, int line, Map<String, String> attributes, List<XmlElement> children) {
        this.name = name;
        this.line = line;
        this.attributes = attributes;
        this.children = children;
    }

    /** The root of a document. A document type, and so any entity of its own, is refused. */
    static XmlElement parse(String xml) throws UnreadableConfigurationException {
        if (xml.isBlank()) {
            throw new UnreadableConfigurationException("it is empty, as after a command that failed");
        }
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        try {
            var reader = factory.createXMLStreamReader(new StringReader(xml));
            while (reader.next() != XMLStreamConstants.START_ELEMENT) {
                if (reader.getEventType() == XMLStreamConstants.DTD) {
                    throw new UnreadableConfigurationException("it has a document type, and a CIB has none");
                }
            }
            var root = element(reader, 0);
            while (reader.hasNext()) {
                reader.next();
            }
            return root;
        } catch (XMLStreamException e) {
            var at = e.getLocation();
            throw new UnreadableConfigurationException(
                    "it is not valid XML" + (at == null ? "" : " at line " + at.getLineNumber()) + ": " + reason(e));
        }
    }

    /** The message without the place, which the parser puts in front. */
    private static String reason(XMLStreamException e) {
        var text = String.valueOf(e.getMessage());
        var message = text.indexOf("Message: ");
        return (message < 0 ? text : text.substring(message + "Message: ".length())).replaceFirst("\\.$", "");
    }

    private static XmlElement element(XMLStreamReader reader, int depth)
            throws XMLStreamException, UnreadableConfigurationException {
        if (depth > DEEPEST) {
            throw new UnreadableConfigurationException("its elements are nested more than " + DEEPEST + " deep");
        }
        var line = reader.getLocation().getLineNumber();
        var name = reader.getLocalName();
        var attributes = new LinkedHashMap<String, String>();
        for (var i = 0; i < reader.getAttributeCount(); i++) {
            attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
        }
        var children = new ArrayList<XmlElement>();
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.getEventType() == XMLStreamConstants.START_ELEMENT) {
                children.add(element(reader, depth + 1));
            }
        }
        return new XmlElement(name, line, attributes, children);
    }

    String name() {
        return name;
    }

    int line() {
        return line;
    }

    /** Reads none of them. */
    List<XmlElement> children() {
        return children;
    }

    /** Reads an attribute; empty if it is missing. */
    String get(String attribute) {
        readAttributes.add(attribute);
        return peek(attribute);
    }

    /** The value of an attribute, which does not count as read. */
    String peek(String attribute) {
        return attributes.getOrDefault(attribute, "");
    }

    /** The values of all attributes, which do not count as read. */
    Collection<String> values() {
        return attributes.values();
    }

    String get(String attribute, String otherwise) {
        return get(attribute).isEmpty() ? otherwise : get(attribute);
    }

    String id() {
        return get("id");
    }

    /** Reads the children of this name, but neither their attributes nor their own children. */
    Stream<XmlElement> all(String child) {
        return children.stream().filter(each -> each.name.equals(child)).map(XmlElement::read);
    }

    Optional<XmlElement> first(String child) {
        return all(child).findFirst();
    }

    /** Notes that the translation knows this element. */
    XmlElement read() {
        isRead = true;
        return this;
    }

    boolean isRead() {
        return isRead;
    }

    /** Notes that a remark or a step covers this element with everything in it, or that none of it has an effect. */
    void cover() {
        isCovered = true;
    }

    boolean isCovered() {
        return isCovered;
    }

    Stream<String> unreadAttributes() {
        return attributes.keySet().stream().filter(attribute -> !readAttributes.contains(attribute));
    }

    /** This element and everything in it. Reads none of them. */
    Stream<XmlElement> descendants() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(XmlElement::descendants));
    }
}
