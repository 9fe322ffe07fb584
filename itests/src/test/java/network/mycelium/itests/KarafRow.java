package network.mycelium.itests;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A row of the tables in `karaf/`: an application that uses real features. `README.md` there has the format.
record KarafRow(String name, List<Entry> entries) {
    private static final List<String> TABLES = List.of("services", "data", "web");

    /// @param block the indented lines below it
    record Entry(String key, String value, String block) {}

    static List<KarafRow> all() throws IOException {
        List<KarafRow> rows = new ArrayList<>();
        for (String table : TABLES) {
            String text = resource(table + ".txt").replaceAll("(?m)^#.*\n", "");
            for (String row : text.strip().split("\n+(?=row )", -1)) {
                List<Entry> entries = new ArrayList<>();
                for (String entry : row.split("\n+(?=\\S)", -1)) {
                    String[] parts = (entry + "\n").split("\n", 2);
                    String[] head = (parts[0] + " ").split(" ", 2);
                    if (head[0].equals("like")) {
                        entries.addAll(inherited(rows, head[1].strip()));
                    } else {
                        entries.add(new Entry(
                                head[0],
                                head[1].strip(),
                                parts[1].stripTrailing().stripIndent()));
                    }
                }
                rows.add(new KarafRow(entries.getFirst().value(), entries));
            }
        }
        return rows;
    }

    private static List<Entry> inherited(List<KarafRow> rows, String name) {
        return rows.stream().filter(row -> row.name.equals(name)).findFirst().orElseThrow().entries.stream()
                .filter(entry -> !entry.key.matches("feature|config|karaf-fails|leaves"))
                .toList();
    }

    static String resource(String name) throws IOException {
        try (InputStream in = KarafRow.class.getResourceAsStream("/karaf/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    Stream<Entry> entries(String key) {
        return entries.stream().filter(entry -> entry.key.equals(key));
    }

    List<String> words(String key) {
        return entries(key).flatMap(entry -> Stream.of(entry.value.split(" "))).toList();
    }

    /// Of the last entry with this key.
    String value(String key) {
        return entries(key).map(Entry::value).reduce("", (earlier, later) -> later);
    }

    private String block(String key) {
        return entries(key).map(Entry::block).reduce("", (earlier, later) -> later);
    }

    /// The name of the application's feature.
    String feature() {
        return "probe-" + name;
    }

    /// The symbolic name and the package of the application's bundle.
    String bundle() {
        return "probe." + name.replace("-", "");
    }

    String source() throws IOException {
        return resource("Probe.java.txt")
                .replace("IMPORTS", each(words("import").stream(), "import %s;"))
                .replace("CALL", block("call"))
                .replace("MEMBERS", block("members"))
                .replace("PACKAGE", bundle());
    }

    /// Contents by path.
    Map<String, String> files() {
        return entries("file")
                .collect(Collectors.toMap(
                        Entry::value, file -> file.block.replace("PACKAGE", bundle()), (earlier, later) -> later));
    }

    String featuresFile(String bundleUrl) {
        Stream<String> features = words("feature").stream()
                .map(feature -> (feature + "@0.0.0").split("@"))
                .map(parts -> "<feature version=\"%s\">%s</feature>".formatted(parts[1], parts[0]));
        Stream<String> configs = entries("config")
                .map(config -> "<config name=\"%s\">%n%s%n</config>".formatted(config.value, config.block));
        return """
                <features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0" name="%1$s">
                %2$s
                <feature name="%1$s" version="1.0.0">
                %3$s
                %4$s
                <bundle start-level="90">%5$s</bundle>
                </feature>
                </features>
                """.formatted(
                        feature(),
                        each(words("repository").stream().map(KarafRow::repository), "<repository>%s</repository>"),
                        each(Stream.concat(features, configs), "%s"),
                        each(words("bundle").stream(), "<bundle>%s</bundle>"),
                        bundleUrl);
    }

    private static String repository(String name) {
        return name.startsWith("mvn:")
                ? name
                : "mvn:org.apache.karaf.features/%s/%s/xml/features".formatted(name, KarafProcess.VERSION);
    }

    private static String each(Stream<String> values, String format) {
        return values.map(format::formatted).collect(Collectors.joining("\n"));
    }

    @Override
    public String toString() {
        return name;
    }
}
