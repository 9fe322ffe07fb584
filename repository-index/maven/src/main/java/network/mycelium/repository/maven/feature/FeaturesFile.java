package network.mycelium.repository.maven.feature;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.maven.bundle.SourceJar;
import network.mycelium.repository.maven.feature.Feature.Conditional;
import network.mycelium.repository.maven.feature.Feature.Content;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// A Karaf `features.xml` of any schema version.
///
/// @param repositories locations of the features files that it refers to
/// @param unsupported what is ignored outside of its features, in words
public record FeaturesFile(List<Feature> features, List<String> repositories, List<String> unsupported) {

    /// @param origin where the file came from
    public static FeaturesFile read(Path file, String origin) throws RepositoryException {
        try {
            var factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            var builder = factory.newDocumentBuilder();
            // The default handler prints errors besides throwing them.
            builder.setErrorHandler(new DefaultHandler());
            return parse(builder.parse(file.toFile()).getDocumentElement(), origin);
        } catch (IOException | SAXException | ParserConfigurationException | IllegalArgumentException e) {
            throw new RepositoryException(
                    Kind.INVALID, "The features file %s is not valid: %s".formatted(origin, e.getMessage()), e);
        }
    }

    private static FeaturesFile parse(Element root, String origin) throws IOException {
        if (!root.getLocalName().equals("features")) {
            throw new IllegalArgumentException("it does not begin with <features>.");
        }
        var file = new FeaturesFile(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Element child : children(root)) {
            switch (child.getLocalName()) {
                case "repository" -> file.repositories.add(text(child));
                case "feature" -> file.features.add(feature(child, origin));
                default -> file.unsupported.add(describe(child));
            }
        }
        return file;
    }

    private static Feature feature(Element element, String origin) throws IOException {
        String name = element.getAttribute("name").strip();
        if (SourceJar.symbolicName(name).isEmpty()) {
            throw new IllegalArgumentException("a <feature> has no name.");
        }
        List<Conditional> conditionals = new ArrayList<>();
        for (Element conditional : children(element, "conditional")) {
            List<String> conditions = children(conditional, "condition").stream()
                    .map(FeaturesFile::text)
                    .toList();
            conditionals.add(new Conditional(conditions, content(conditional)));
        }
        return new Feature(
                name,
                version(element.getAttribute("version")),
                element.getAttribute("description").strip(),
                origin,
                content(element),
                conditionals);
    }

    private static Content content(Element parent) throws IOException {
        var content = new Content(new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new ArrayList<>());
        boolean startLevels = parent.hasAttribute("start-level");
        for (Element child : children(parent)) {
            boolean dependency = Boolean.parseBoolean(child.getAttribute("dependency"));
            switch (child.getLocalName()) {
                case "bundle" -> {
                    content.bundles().add(new Feature.Bundle(text(child), dependency));
                    startLevels |= child.hasAttribute("start-level");
                    if (child.getAttribute("start").equals("false")) {
                        content.unsupported().add("start=\"false\" of " + text(child));
                    }
                }
                case "feature" -> content.features().add(reference(child, dependency));
                case "config" -> configuration(child, content);
                case "details", "conditional", "condition" -> {}
                default -> content.unsupported().add(describe(child));
            }
        }
        if (startLevels) {
            content.unsupported().add("start-level (bundles start after those that they use)");
        }
        return content;
    }

    private static Feature.Reference reference(Element element, boolean dependency) {
        String[] parts = text(element).split("/", 2);
        String versions = parts.length > 1 ? parts[1] : element.getAttribute("version");
        return new Feature.Reference(parts[0], range(versions.strip()), dependency);
    }

    /// As in Karaf, a single version means exactly that one, and none means any.
    private static VersionRange range(String text) {
        if (text.matches("[\\[(].*,.*[\\])]")) {
            String[] ends = text.substring(1, text.length() - 1).split(",", 2);
            return new VersionRange(text.charAt(0), version(ends[0]), version(ends[1]), text.charAt(text.length() - 1));
        }
        Version version = version(text);
        return version.equals(Version.emptyVersion)
                ? new VersionRange("0")
                : new VersionRange('[', version, version, ']');
    }

    private static Version version(String text) {
        return Version.parseVersion(text.isBlank() ? "0" : SourceJar.osgiVersion(text.strip()));
    }

    private static void configuration(Element element, Content content) throws IOException {
        String name = element.getAttribute("name").strip();
        if (!name.matches("[\\w.~-]+")) {
            throw new IllegalArgumentException("invalid <config> name \"%s\": expected a PID.".formatted(name));
        }
        if (Boolean.parseBoolean(element.getAttribute("external"))
                || text(element).startsWith("{")) {
            content.unsupported().add("the external or JSON <config> " + name);
            return;
        }
        if (Boolean.parseBoolean(element.getAttribute("override"))) {
            content.unsupported().add("override=\"true\" of <config> " + name);
        }
        var properties = new Properties();
        properties.load(new StringReader(element.getTextContent()));
        // Karaf writes a factory configuration as FACTORY-NAME.
        String pid = name.contains("~") ? name : name.replaceFirst("-", "~");
        Map<String, String> values = content.configurations().computeIfAbsent(pid, _ -> new TreeMap<>());
        for (String key : properties.stringPropertyNames()) {
            String value = properties.getProperty(key).strip();
            if (value.contains("${") || value.matches("[ILFDXSCBilfdxscb]?[\\[(]\\s*\".*|[ILFDXSCB]\".*\"")) {
                content.unsupported().add("the placeholder or typed value of %s in <config> %s".formatted(key, name));
            } else {
                values.put(key, value);
            }
        }
    }

    private static String describe(Element element) {
        String what = element.hasAttribute("finalname") ? element.getAttribute("finalname") : text(element);
        return ("<" + element.getLocalName() + "> " + what.replaceAll("\\s+", " ")).strip();
    }

    private static String text(Element element) {
        return element.getTextContent().strip();
    }

    private static List<Element> children(Element parent, String name) {
        return children(parent).stream()
                .filter(child -> child.getLocalName().equals(name))
                .toList();
    }

    private static List<Element> children(Element parent) {
        List<Element> children = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element) {
                children.add(element);
            }
        }
        return children;
    }
}
