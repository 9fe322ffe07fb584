package network.mycelium.repository.maven.feature;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.maven.bundle.SourceJar;
import network.mycelium.repository.maven.feature.Feature.Conditional;
import network.mycelium.repository.maven.feature.Feature.Content;
import network.mycelium.repository.maven.feature.Feature.Position;
import network.mycelium.repository.maven.feature.Feature.Reference;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;

/// A Karaf features file of any schema version. A fault inside a feature refuses that feature alone, when it is used.
///
/// @param repositories the features files that it refers to
public record FeaturesFile(List<Feature> features, List<Link> repositories) {
    static final VersionRange ANY = new VersionRange("0");

    /// Karaf's `karaf.startlevel.bundle`.
    private static final int DEFAULT_START_LEVEL = 80;

    /// The attributes of each element. Karaf 4 ignores `resolver` and `region`; `install` is for its deploy directory.
    private static final Map<String, Set<String>> ATTRIBUTES = Map.of(
            "definition",
                    Set.of("name", "version", "description", "start-level", "hidden", "install", "resolver", "region"),
            "feature", Set.of("version", "prerequisite", "dependency"),
            "condition", Set.of("version", "prerequisite", "dependency"),
            "bundle", Set.of("start-level", "start", "dependency"),
            "config", Set.of("name", "append", "external", "override"),
            "configfile", Set.of("finalname", "override"),
            "requirement", Set.of("prerequisite"),
            "library", Set.of("type", "export", "delegate"));

    private static final Pattern FINAL_NAME = Pattern.compile("(?:\\$\\{(karaf\\.(?:etc|base|home|data))})?/*([^$]*)");

    /// @param position of the element that names the location
    public record Link(String location, Position position) {}

    /// @param origin where the file came from
    public static FeaturesFile read(Path path, String origin) throws RepositoryException {
        Element root = Elements.read(path, origin);
        if (!root.name().equals("features")) {
            throw Elements.invalid(root.position(), "expected <features>, not <%s>".formatted(root.name()));
        }
        var file = new FeaturesFile(new ArrayList<>(), new ArrayList<>());
        List<String> refusals = root.children("resource-repository").stream()
                .map(index -> index.position() + ": <resource-repository> is not supported. Remove it, and give "
                        + index.text() + " as another SOURCE")
                .toList();
        boolean isKarafs = root.attribute("name").matches("(standard|framework)-\\d.*");
        for (Element child : root.children()) {
            switch (child.name()) {
                case "repository" -> file.repositories.add(new Link(child.text(), child.position()));
                case "feature" -> file.features.add(feature(child, isKarafs, refusals));
                case "resource-repository" -> {}
                default -> throw Elements.invalid(child.position(), "unknown element <%s>".formatted(child.name()));
            }
        }
        return file;
    }

    private static Feature feature(Element element, boolean isKarafs, List<String> refusals)
            throws RepositoryException {
        String name = element.attribute("name");
        if (SourceJar.symbolicName(name).isEmpty() || !name.matches("[^\\p{Cntrl}\"\\\\()*/]+")) {
            throw Elements.invalid(element.position(), "invalid <feature> name \"%s\"".formatted(name));
        }
        var feature = new Feature(
                name,
                version(element.attribute("version")),
                element.attribute("description"),
                element.position(),
                isKarafs,
                new Content(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
        Content content = feature.content();
        content.refusals().addAll(refusals);
        check(element, content, () -> {
            checkAttributes(element, "definition");
            checkVersion(element.attribute("version"));
            int level = startLevel(element, DEFAULT_START_LEVEL);
            for (Element child : element.children()) {
                check(child, content, () -> add(feature, child, level));
            }
        });
        return feature;
    }

    private static void check(Element element, Content content, Runnable reading) {
        try {
            reading.run();
        } catch (IllegalArgumentException e) {
            content.refusals().add(element.position() + ": " + e.getMessage());
        }
    }

    private static void add(Feature feature, Element child, int level) {
        switch (child.name()) {
            case "details" -> {}
            case "capability" -> feature.capabilities().addAll(Clauses.capabilities(leaf(child)));
            case "requirement" -> feature.requirements().addAll(Clauses.requirements(leaf(child)));
            case "conditional" -> feature.conditionals().add(conditional(child, level));
            case "library" -> {
                // A running Karaf does the same: only its assembly puts libraries on the class path.
                if (!flag(child, "export", false)) {
                    throw new IllegalArgumentException(
                            "a <library> without export=\"true\" needs Karaf's class path. Make it a <bundle>");
                }
                feature.content().bundles().add(new Feature.Bundle(leaf(child), true, level, true, child.position()));
            }
            case "scoping" ->
                throw new IllegalArgumentException(
                        "<scoping> is not supported, because a node has no regions. Remove it to share the bundles");
            default -> add(feature.content(), child, level);
        }
    }

    private static void add(Content content, Element child, int level) {
        switch (child.name()) {
            case "bundle" ->
                content.bundles()
                        .add(new Feature.Bundle(
                                leaf(child),
                                flag(child, "dependency", false),
                                startLevel(child, level),
                                flag(child, "start", true),
                                child.position()));
            case "feature" -> content.features().add(reference(child));
            case "config" -> content.configs().add(config(child));
            case "configfile" ->
                content.files()
                        .add(new Feature.ConfigFile(
                                leaf(child),
                                fileName(child.attribute("finalname")),
                                flag(child, "override", false),
                                child.position()));
            default -> throw new IllegalArgumentException("unknown element <%s>".formatted(child.name()));
        }
    }

    private static Conditional conditional(Element element, int level) {
        checkAttributes(element, element.name());
        if (element.children("condition").isEmpty()) {
            throw new IllegalArgumentException("a <conditional> has no <condition>");
        }
        var conditional = new Conditional(new ArrayList<>(), new ArrayList<>(), new Content(), element.position());
        for (Element child : element.children()) {
            if (!child.name().equals("condition")) {
                check(child, conditional.content(), () -> add(conditional.content(), child, level));
            } else if (child.text().startsWith("req:")) {
                conditional
                        .requirements()
                        .addAll(Clauses.requirements(leaf(child).substring("req:".length())));
            } else {
                conditional.features().add(reference(child));
            }
        }
        return conditional;
    }

    private static Reference reference(Element element) {
        String[] parts = leaf(element).split("/", 2);
        if (!parts[0].matches("[^\\p{Cntrl}\"\\\\()*]+")) {
            throw new IllegalArgumentException("invalid feature name \"%s\"".formatted(parts[0]));
        }
        return new Reference(
                parts[0].strip(),
                range(parts.length > 1 ? parts[1].strip() : element.attribute("version")),
                flag(element, "dependency", false),
                flag(element, "prerequisite", false),
                element.position());
    }

    /// As in Karaf, a single version means exactly that one, and none means any.
    static VersionRange range(String text) {
        if (text.matches("[\\[(][^,]*,[^,]*[\\])]")) {
            String[] ends = text.substring(1, text.length() - 1).split(",", 2);
            Stream.of(ends).forEach(FeaturesFile::checkVersion);
            Version upper = ends[1].isBlank() ? null : version(ends[1]);
            return new VersionRange(text.charAt(0), version(ends[0]), upper, text.charAt(text.length() - 1));
        }
        checkVersion(text);
        Version version = version(text);
        return version.equals(Version.emptyVersion) ? ANY : new VersionRange('[', version, version, ']');
    }

    private static void checkVersion(String text) {
        if (!text.strip().matches("[\\w.+-]*")) {
            throw new IllegalArgumentException(
                    "invalid version \"%s\": expected one like 1.2.0, or a range like [1,2)".formatted(text));
        }
    }

    private static Version version(String text) {
        return Version.parseVersion(text.isBlank() ? "0" : SourceJar.osgiVersion(text.strip()));
    }

    private static Feature.Config config(Element element) {
        checkAttributes(element, element.name());
        String name = element.attribute("name");
        if (!name.matches("[\\w.~-]+")) {
            throw new IllegalArgumentException("invalid <config> name \"%s\": expected a PID".formatted(name));
        }
        return new Feature.Config(
                // Karaf writes a factory configuration as FACTORY-NAME.
                name.contains("~") ? name : name.replaceFirst("(?<=.)-", "~"),
                element.text(),
                flag(element, "external", false),
                flag(element, "override", false) ? "override" : flag(element, "append", false) ? "append" : "",
                element.position());
    }

    /// As in Karaf, a name without a directory property is relative to `karaf.base`, even with a leading slash.
    private static String fileName(String finalName) {
        Matcher parts = FINAL_NAME.matcher(finalName.replace('\\', '/'));
        String path = parts.matches() ? Path.of(parts.group(2)).normalize().toString() : "";
        String directory = parts.matches() && parts.group(1) != null ? parts.group(1) : "karaf.base";
        String name = (directory + "/" + path).replaceFirst("^karaf\\.(?:base|home)/(etc|data)/", "karaf.$1/");
        if (name.matches("karaf\\.(base|home)/(deploy|lib|system)/.*")) {
            throw new IllegalArgumentException(
                    "the <configfile> %s installs code by Karaf's directories. Make it a <bundle>"
                            .formatted(finalName));
        }
        // The rest of karaf.base is the node's own state.
        if (!name.matches("karaf\\.(etc|data)/(?!\\.\\.(/|$))\\P{Cntrl}+")) {
            throw new IllegalArgumentException(
                    "invalid finalname \"%s\": expected a path inside ${karaf.etc} or ${karaf.data}"
                            .formatted(finalName));
        }
        if (name.matches("karaf\\.etc/(network\\.mycelium\\..*|[^/]*\\.conf|authorized_keys|container-.*)")) {
            throw new IllegalArgumentException(
                    "the <configfile> %s would be read as the node's own settings. Choose another name"
                            .formatted(finalName));
        }
        return name;
    }

    /// The text of an element that has to have one, and no children.
    private static String leaf(Element element) {
        checkAttributes(element, element.name());
        if (!element.children().isEmpty() || element.text().isEmpty()) {
            throw new IllegalArgumentException("<%s> has to contain text only".formatted(element.name()));
        }
        return element.text();
    }

    private static void checkAttributes(Element element, String kind) {
        for (String attribute : element.attributes().keySet()) {
            if (!ATTRIBUTES.getOrDefault(kind, Set.of()).contains(attribute)) {
                throw new IllegalArgumentException("<%s> has no attribute %s".formatted(element.name(), attribute));
            }
        }
    }

    private static boolean flag(Element element, String attribute, boolean otherwise) {
        return switch (element.attribute(attribute)) {
            case "" -> otherwise;
            case "true", "1" -> true;
            case "false", "0" -> false;
            default ->
                throw new IllegalArgumentException(
                        "invalid %s \"%s\": expected true or false".formatted(attribute, element.attribute(attribute)));
        };
    }

    private static int startLevel(Element element, int otherwise) {
        String text = element.attribute("start-level");
        if (!text.matches("\\d{0,9}")) {
            throw new IllegalArgumentException("invalid start-level \"%s\": expected a number".formatted(text));
        }
        int level = text.isEmpty() ? 0 : Integer.parseInt(text);
        return level == 0 ? otherwise : level;
    }
}
