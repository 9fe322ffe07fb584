package network.mycelium.node.setting;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.stream.XMLStreamReader;

/// The settings that Declarative Services components take without any metatype (OSGi Compendium 112.6): all keys under
/// their configuration PIDs, among them `REFERENCE.target` and `REFERENCE.cardinality.minimum`.
public final class ComponentDescriptions {
    /// The manifest header that names the descriptions.
    public static final String HEADER = "Service-Component";

    private final List<String> patterns;

    /// @param header the value of [#HEADER], or null
    public ComponentDescriptions(String header) {
        this.patterns = Arrays.stream(Objects.requireNonNullElse(header, "").split(",", -1))
                .map(path -> path.strip().replace("\"", "").replaceFirst("^/", ""))
                .filter(path -> !path.isEmpty())
                .toList();
    }

    /// The directories of the bundle in which the descriptions are.
    public Set<String> directories() {
        return patterns.stream()
                .map(path -> path.contains("/") ? path.substring(0, path.lastIndexOf('/')) : "/")
                .collect(Collectors.toSet());
    }

    /// Whether an entry of the bundle is a description.
    public boolean includes(String path) {
        return !path.endsWith("/")
                && patterns.stream()
                        .anyMatch(pattern -> path.matches(Pattern.quote(pattern).replace("*", "\\E[^/]*\\Q")));
    }

    /// Reads one document, of a mebibyte at most.
    ///
    /// @return open metatypes, by PID
    /// @throws IOException if it is no XML, or cannot be read
    public static Map<String, Metatype> read(InputStream in) throws IOException {
        var parser = new Parser();
        XmlElements.read(in, parser::element);
        parser.endComponent();
        return parser.found;
    }

    private static final class Parser {
        private final Map<String, Metatype> found = new TreeMap<>();
        private final List<String> pids = new ArrayList<>();
        private final Map<String, Setting> settings = new LinkedHashMap<>();
        private String name = "";

        void element(XMLStreamReader xml) {
            switch (xml.getLocalName()) {
                case "component" -> {
                    endComponent();
                    name = XmlElements.text(xml, "name");
                    if (!XmlElements.text(xml, "configuration-policy").equals("ignore")) {
                        String listed =
                                XmlElements.text(xml, "configuration-pid").strip();
                        pids.addAll(listed.isEmpty() ? List.of("$") : List.of(listed.split("\\s+", -1)));
                    }
                }
                case "implementation" -> name = name.isEmpty() ? XmlElements.text(xml, "class") : name;
                case "property" -> {
                    String type = XmlElements.text(xml, "type");
                    // One without the attribute has several values in its body.
                    boolean several = xml.getAttributeValue(null, "value") == null;
                    add(XmlElements.text(xml, "name"), type.isEmpty() ? "String" : type, several, "");
                }
                case "reference" -> {
                    String given = XmlElements.text(xml, "name");
                    String reference = given.isEmpty() ? XmlElements.text(xml, "interface") : given;
                    add(reference + ".target", Setting.FILTER, false, "");
                    add(reference + ".cardinality.minimum", "Integer", false, "0");
                }
                default -> {}
            }
        }

        private void add(String key, String type, boolean several, String least) {
            if (!Metatype.isReserved(key)) {
                settings.put(key, new Setting(key, type, several, "", "", least, "", List.of()));
            }
        }

        void endComponent() {
            var open = new Metatype(false, Map.of(), settings, true);
            pids.forEach(pid -> found.merge(pid.equals("$") ? name : pid, open, Metatype::with));
            pids.clear();
            settings.clear();
        }
    }
}
