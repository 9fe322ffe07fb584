package network.mycelium.repository.provider.index;

import static javax.xml.stream.XMLStreamConstants.DTD;
import static javax.xml.stream.XMLStreamConstants.END_ELEMENT;
import static javax.xml.stream.XMLStreamConstants.ENTITY_REFERENCE;
import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.provider.index.IndexDocument.Referral;
import org.apache.felix.utils.resource.CapabilityImpl;
import org.apache.felix.utils.resource.RequirementImpl;

/// Reads the repository XML of OSGi Compendium 132.5, within [IndexLimits]. Document types and entities are refused.
/// [IndexedBundles] decides which resources are bundles.
public final class IndexReader {
    /// bnd's hash of every class name in a package. It is large, and only bnd's own tools use it.
    private static final String BND_HASHES = "bnd.hashes";

    private final URI location;
    private final XMLStreamReader xml;

    private IndexReader(URI location, XMLStreamReader xml) {
        this.location = location;
        this.xml = xml;
    }

    /// @param location of the document, or of its directory with a trailing slash; relative URLs start from there
    /// @param publisher the key that signed the index; each bundle must then carry a signature of the same key
    public static IndexDocument read(URI location, byte[] document, Optional<String> publisher)
            throws RepositoryException {
        if (document.length > IndexLimits.INDEX_BYTES) {
            throw invalid(location, "it is larger than " + IndexLimits.INDEX_BYTES + " bytes");
        }
        try {
            return new IndexReader(location, open(document)).repository(new IndexedBundles(location, publisher));
        } catch (XMLStreamException e) {
            throw invalid(
                    location,
                    "line " + (e.getLocation() == null ? "?" : e.getLocation().getLineNumber()) + ": "
                            + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        } catch (RuntimeException e) {
            // The XML parser and the OSGi value classes report bad input by unchecked exceptions too.
            throw invalid(location, String.valueOf(e.getMessage()));
        }
    }

    /// The name of a document's root element; empty if it is not XML.
    public static String rootElement(byte[] document) {
        try {
            XMLStreamReader xml = open(document);
            while (xml.hasNext()) {
                if (xml.next() == START_ELEMENT) {
                    return xml.getLocalName();
                }
            }
            return "";
        } catch (XMLStreamException e) {
            return "";
        }
    }

    private static XMLStreamReader open(byte[] document) throws XMLStreamException {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
        return factory.createXMLStreamReader(new ByteArrayInputStream(document));
    }

    private static RepositoryException invalid(URI location, String why) {
        return new RepositoryException(
                Kind.INVALID,
                "The index %s is not valid: %s. Nothing of it is used; tell its publisher."
                        .formatted(IndexDocument.fileOf(location), why));
    }

    private IndexDocument repository(IndexedBundles bundles) throws XMLStreamException {
        if (!nextElement() || !xml.getLocalName().equals("repository")) {
            throw new IllegalArgumentException("it does not begin with <repository>");
        }
        String name = attribute("name", "");
        long sequence = Long.parseLong(attribute("increment", "0").strip());
        if (sequence < 0 && bundles.isSigned()) {
            throw new IllegalArgumentException("its increment is negative");
        }
        List<Referral> referrals = new ArrayList<>();
        for (int count = 1; nextStandardElement(); count++) {
            if (count > IndexLimits.RESOURCES) {
                throw new IllegalArgumentException("it lists more than " + IndexLimits.RESOURCES + " bundles");
            }
            switch (xml.getLocalName()) {
                case "resource" -> bundles.add(resource());
                case "referral" -> referrals.add(referral());
                default -> throw unknown(xml.getLocalName());
            }
        }
        xml.close();
        return new IndexDocument(name, Math.max(sequence, 0), bundles.all(), List.copyOf(referrals));
    }

    private Referral referral() throws XMLStreamException {
        String url = attribute("url", "").strip();
        int depth = Integer.parseInt(attribute("depth", "" + Integer.MAX_VALUE).strip());
        if (url.isEmpty() || depth < 1) {
            throw new IllegalArgumentException("a <referral> needs a url, and a depth of at least 1");
        }
        skipElement();
        return new Referral(IndexedBundles.resolve(location, url), depth);
    }

    private IndexedResource resource() throws XMLStreamException {
        var resource = new IndexedResource();
        int clauses = 0;
        while (nextStandardElement()) {
            String kind = xml.getLocalName();
            String namespace = attribute("namespace", "");
            if (namespace.isEmpty() || ++clauses > IndexLimits.CLAUSES) {
                throw new IllegalArgumentException("a <" + kind + "> has no namespace, or a bundle has too many");
            }
            Map<String, Object> attributes = new HashMap<>();
            Map<String, String> directives = new HashMap<>();
            clause(attributes, directives);
            switch (kind) {
                case "capability" ->
                    resource.addCapability(new CapabilityImpl(resource, namespace, directives, attributes));
                case "requirement" ->
                    resource.addRequirement(new RequirementImpl(resource, namespace, directives, attributes));
                default -> throw unknown(kind);
            }
        }
        return resource;
    }

    private void clause(Map<String, Object> attributes, Map<String, String> directives) throws XMLStreamException {
        while (nextStandardElement()) {
            String name = attribute("name", "");
            if (!name.equals(BND_HASHES)) {
                String value = attribute("value", "");
                if (name.isEmpty() || value.length() > IndexLimits.VALUE_CHARS) {
                    throw new IllegalArgumentException(
                            "an attribute has no name, or is longer than " + IndexLimits.VALUE_CHARS);
                }
                switch (xml.getLocalName()) {
                    case "attribute" -> attributes.put(name, AttributeValues.parse(attribute("type", "String"), value));
                    case "directive" -> directives.put(name, value);
                    default -> throw unknown(xml.getLocalName());
                }
            }
            skipElement();
        }
    }

    private static IllegalArgumentException unknown(String element) {
        return new IllegalArgumentException("unknown element <" + element + ">");
    }

    private String attribute(String name, String otherwise) {
        String value = xml.getAttributeValue("", name);
        return value == null ? otherwise : value;
    }

    /// As [#nextElement], skipping the extension elements of other XML namespaces that the schema allows.
    private boolean nextStandardElement() throws XMLStreamException {
        while (nextElement()) {
            String namespace = xml.getNamespaceURI();
            if (namespace == null || namespace.isEmpty() || namespace.startsWith(IndexDocument.XML_NAMESPACES)) {
                return true;
            }
            skipElement();
        }
        return false;
    }

    /// Moves to the next child element.
    ///
    /// @return false at the end of the current element
    private boolean nextElement() throws XMLStreamException {
        while (xml.hasNext()) {
            switch (xml.next()) {
                case START_ELEMENT -> {
                    return true;
                }
                case END_ELEMENT -> {
                    return false;
                }
                case DTD, ENTITY_REFERENCE ->
                    throw new IllegalArgumentException("document types and entities are not allowed");
                default -> {}
            }
        }
        return false;
    }

    private void skipElement() throws XMLStreamException {
        for (int depth = 1; depth > 0; ) {
            depth += nextElement() ? 1 : -1;
        }
    }
}
