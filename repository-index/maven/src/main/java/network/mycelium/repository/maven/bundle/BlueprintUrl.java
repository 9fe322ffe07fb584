package network.mycelium.repository.maven.bundle;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import network.mycelium.files.Sha256;
import org.osgi.framework.Constants;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/// Karaf's `blueprint:URL`, which makes a bundle of a Blueprint file.
public final class BlueprintUrl {
    public static final String SCHEME = "blueprint:";

    private static final String NAMESPACE = "http://www.osgi.org/xmlns/blueprint/v1.0.0";
    private static final List<String> TYPE_ATTRIBUTES = List.of("class", "interface", "type", "value-type", "key-type");
    private static final Pattern VERSIONED = Pattern.compile("(.+?)-(\\d+(?:\\.\\d+).*)\\.xml");

    private BlueprintUrl() {}

    /// @param fileName gives the name and version, unless a `<manifest>` element in the file does
    /// @param build as [SourceJar#build]
    public static SourceJar write(Path file, String fileName, String build, Path to) throws IOException {
        Document document = parse(file);
        Matcher versioned = VERSIONED.matcher(fileName);
        String name = SourceJar.symbolicName(versioned.matches() ? versioned.group(1) : fileName);
        String version = SourceJar.osgiVersion(versioned.matches() ? versioned.group(2) : "0");
        Map<String, String> headers = new TreeMap<>(Map.of(
                Constants.BUNDLE_MANIFESTVERSION,
                "2",
                Constants.BUNDLE_SYMBOLICNAME,
                name,
                Constants.BUNDLE_VERSION,
                version,
                Constants.DYNAMICIMPORT_PACKAGE,
                "*"));
        Set<String> packages = packages(document);
        if (!packages.isEmpty()) {
            headers.put(Constants.IMPORT_PACKAGE, String.join(",", packages));
        }
        for (Element manifest : elements(document.getElementsByTagName("manifest"))) {
            var properties = new Properties();
            properties.load(new StringReader(manifest.getTextContent()));
            properties
                    .stringPropertyNames()
                    .forEach(key -> headers.put(key, properties.getProperty(key).strip()));
            manifest.getParentNode().removeChild(manifest);
        }
        var xml = new ByteArrayOutputStream();
        try {
            TransformerFactory.newDefaultInstance()
                    .newTransformer()
                    .transform(new DOMSource(document), new StreamResult(xml));
        } catch (TransformerException e) {
            throw new IOException(e.getMessage(), e);
        }
        // A published version never changes, and such a file rarely has one.
        if (headers.get(Constants.BUNDLE_VERSION).equals("0.0.0")) {
            byte[] content = (headers + xml.toString(StandardCharsets.ISO_8859_1)).getBytes(StandardCharsets.UTF_8);
            headers.put(Constants.BUNDLE_VERSION, "0.0.0." + Sha256.of(content).substring(0, 8));
        }
        Jars.write(headers, Map.of("OSGI-INF/blueprint/" + name + ".xml", xml.toByteArray()), to);
        return new SourceJar(to, name, version, build);
    }

    private static Document parse(Path file) throws IOException {
        try {
            var factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            var builder = factory.newDocumentBuilder();
            // The default handler prints errors besides throwing them.
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(file.toFile());
        } catch (SAXParseException e) {
            throw new IOException("invalid XML at line %d: %s".formatted(e.getLineNumber(), e.getMessage()), e);
        } catch (SAXException | ParserConfigurationException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// The packages of the classes that the file names.
    private static Set<String> packages(Document document) {
        List<String> types = new ArrayList<>();
        for (Element element : elements(document.getElementsByTagNameNS(NAMESPACE, "*"))) {
            if (!element.getLocalName().equals("value")) {
                TYPE_ATTRIBUTES.forEach(attribute -> types.add(element.getAttribute(attribute)));
            } else if ("interfaces".equals(element.getParentNode().getLocalName())) {
                types.add(element.getTextContent());
            }
        }
        Set<String> packages = new TreeSet<>();
        for (String type : types) {
            String plain = type.strip().replaceFirst("[\\[<].*", "");
            if (plain.matches("[\\w.]+\\.[\\w$]+") && !plain.startsWith("java.")) {
                packages.add(plain.substring(0, plain.lastIndexOf('.')));
            }
        }
        return packages;
    }

    private static List<Element> elements(NodeList nodes) {
        List<Element> elements = new ArrayList<>();
        for (int i = 0; i < nodes.getLength(); i++) {
            elements.add((Element) nodes.item(i));
        }
        return elements;
    }
}
