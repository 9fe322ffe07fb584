package network.mycelium.node.setting;

import static network.mycelium.node.setting.XmlElements.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.xml.stream.XMLStreamReader;

/// The settings of one pid.
///
/// @param isFactory whether it takes one configuration for each name
/// @param settings by their names, in the order of the description
/// @param implicit those that only [ComponentDescriptions] give: properties and the targets of references
/// @param isOpen whether no metatype describes the PID, so that it takes any key, with or without a factory's name
public record Metatype(
        boolean isFactory, Map<String, Setting> settings, Map<String, Setting> implicit, boolean isOpen) {
    /// The directory of a bundle that has the descriptions, each a file `*.xml`.
    public static final String FOLDER = "OSGI-INF/metatype";

    /// Of a PID that a bundle uses and does not describe.
    public static final Metatype OPEN = new Metatype(false, Map.of(), Map.of(), true);

    private static final List<String> RESERVED = List.of(
            "service.pid",
            "service.factoryPid",
            "service.bundleLocation",
            "service.id",
            "component.name",
            "component.id");

    public Metatype {
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        implicit = Map.copyOf(implicit);
    }

    /// One that takes these settings only.
    public Metatype(boolean isFactory, Map<String, Setting> settings) {
        this(isFactory, settings, Map.of(), false);
    }

    /// That of a pid; `PID~NAME` has that of its factory `PID`.
    public static Optional<Metatype> of(String pid, Map<String, Metatype> all) {
        return Optional.ofNullable(all.get(pid.split("~", 2)[0]));
    }

    /// Whether OSGi sets that key itself, so that nobody else may.
    public static boolean isReserved(String key) {
        return RESERVED.stream().anyMatch(key::equalsIgnoreCase);
    }

    /// Whether a setting is described or implicit.
    public boolean declares(String name) {
        return settings.containsKey(name) || implicit.containsKey(name);
    }

    /// @throws IllegalArgumentException if there is no setting of that name
    public Setting get(String name) {
        if (declares(name)) {
            return settings.getOrDefault(name, implicit.get(name));
        }
        if (isOpen && !isReserved(name)) {
            // The framework ignores a ranking of another type.
            String type = name.equals("service.ranking") ? "Integer" : "String";
            return new Setting(name, type, false, "", "", "", "", List.of());
        }
        throw new IllegalArgumentException(
                isOpen
                        ? name + " is no setting: such keys are OSGi's own"
                        : "there is no setting %s. There are: %s"
                                .formatted(name, String.join(", ", settings.keySet())));
    }

    /// This and a later description of the same PID together. Of two metatypes the later one counts.
    public Metatype with(Metatype later) {
        Metatype described = later.isOpen ? this : later;
        Map<String, Setting> both = new LinkedHashMap<>(implicit);
        both.putAll(later.implicit);
        return new Metatype(described.isFactory, described.settings, both, described.isOpen);
    }

    /// Reads one description, of a mebibyte at most; nothing that it refers to is read.
    ///
    /// @return by pid
    /// @throws IOException if it is none, or cannot be read
    public static Map<String, Metatype> read(InputStream in) throws IOException {
        var parser = new Parser();
        XmlElements.read(in, parser::element);
        return parser.done();
    }

    /// A designate may come before the class that it names.
    private static final class Parser {
        private final Map<String, Map<String, Setting>> classes = new HashMap<>();
        private final Map<String, String> classOfPid = new HashMap<>();
        private final Map<String, Boolean> factories = new HashMap<>();
        private String current = "";
        private String setting = "";
        private String pid = "";

        void element(XMLStreamReader xml) {
            switch (xml.getLocalName()) {
                case "OCD" -> {
                    current = text(xml, "id");
                    classes.put(current, new LinkedHashMap<>());
                }
                case "AD" -> {
                    setting = text(xml, "id");
                    ofClass().put(setting, setting(xml));
                }
                case "Option" ->
                    ofClass().computeIfPresent(setting, (name, before) -> with(before, text(xml, "value")));
                case "Designate" -> {
                    String factory = text(xml, "factoryPid");
                    pid = factory.isEmpty() ? text(xml, "pid") : factory;
                    factories.put(pid, !factory.isEmpty());
                }
                case "Object" -> classOfPid.put(pid, text(xml, "ocdref"));
                default -> {}
            }
        }

        private Map<String, Setting> ofClass() {
            return classes.computeIfAbsent(current, id -> new LinkedHashMap<>());
        }

        private Setting setting(XMLStreamReader xml) {
            String cardinality = text(xml, "cardinality");
            return new Setting(
                    setting,
                    text(xml, "type"),
                    !cardinality.isEmpty() && !cardinality.equals("0"),
                    text(xml, "default"),
                    text(xml, "description"),
                    number(text(xml, "min")),
                    number(text(xml, "max")),
                    List.of());
        }

        private static Setting with(Setting one, String option) {
            List<String> options = new ArrayList<>(one.options());
            options.add(option);
            return new Setting(
                    one.name(),
                    one.type(),
                    one.several(),
                    one.standard(),
                    one.meaning(),
                    one.least(),
                    one.most(),
                    options);
        }

        /// A bound that is no number bounds nothing.
        private static String number(String text) {
            return text.matches("-?[0-9]{1,40}(\\.[0-9]{1,40})?") ? text : "";
        }

        Map<String, Metatype> done() {
            Map<String, Metatype> found = new TreeMap<>();
            classOfPid.forEach((name, id) -> found.put(
                    name, new Metatype(factories.getOrDefault(name, false), classes.getOrDefault(id, Map.of()))));
            return found;
        }
    }
}
