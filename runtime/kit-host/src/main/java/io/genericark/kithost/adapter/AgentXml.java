package io.genericark.kithost.adapter;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads the XML in which OCF agents and fence agents describe themselves. Pure: external entities and documents are not loaded. */
final class AgentXml {

    private AgentXml() {}

    /**
     * Returns the element {@code resource-agent}.
     *
     * @throws IllegalArgumentException what is wrong
     */
    static Element agent(String xml) {
        Element agent = parse(xml);
        if (!agent.getTagName().equals("resource-agent")) {
            throw new IllegalArgumentException(
                    "its meta-data begins with <" + agent.getTagName() + "> instead of <resource-agent>");
        }
        return agent;
    }

    private static Element parse(String xml) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://xml.org/sax/features/external-general-entities", false);
            factory.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
            factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_SCHEMA, "");
            factory.setXIncludeAware(false);
            factory.setExpandEntityReferences(false);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler()); // throws fatal errors and prints nothing
            return builder.parse(new InputSource(new StringReader(xml))).getDocumentElement();
        } catch (SAXException | IOException e) {
            throw new IllegalArgumentException("its meta-data is not well-formed XML: " + e.getMessage(), e);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("no hardened XML parser in this Java: " + e.getMessage(), e);
        }
    }

    static String version(Element agent) {
        String attribute = agent.getAttribute("version");
        String element = text(agent, "version");
        return !attribute.isEmpty() ? attribute : element.isEmpty() ? "0" : element;
    }

    /** The description of a parameter, in one line. */
    static String help(Element parameter) {
        String brief = text(parameter, "shortdesc");
        String whole = brief.isEmpty() ? text(parameter, "longdesc") : brief;
        return whole.replaceAll("\\s+", " ").strip();
    }

    static List<Element> below(Element parent, String list, String each) {
        return children(parent, list).stream()
                .flatMap(found -> children(found, each).stream())
                .toList();
    }

    static String text(Element parent, String tag) {
        return children(parent, tag).stream()
                .findFirst()
                .map(element -> String.valueOf(element.getTextContent()).strip())
                .orElse("");
    }

    static List<Element> children(Element parent, String tag) {
        List<Element> found = new ArrayList<>();
        NodeList nodes = parent.getChildNodes();
        for (int i = 0; i < nodes.getLength(); i++) {
            if (nodes.item(i) instanceof Element element && element.getTagName().equals(tag)) {
                found.add(element);
            }
        }
        return found;
    }
}
