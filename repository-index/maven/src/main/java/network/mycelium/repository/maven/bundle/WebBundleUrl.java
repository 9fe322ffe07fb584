package network.mycelium.repository.maven.bundle;

import aQute.bnd.header.Parameters;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.osgi.framework.Constants;

/// `webbundle:URL?Header=value&Header=value` (OSGi Compendium 128.4), and Pax URL's `war:`, which makes a web
/// application bundle of a WAR.
///
/// @param instructions manifest headers
public record WebBundleUrl(String location, Map<String, String> instructions) {
    private static final String CONTEXT_PATH = "Web-ContextPath";
    private static final List<String> HEADERS = List.of(
            Constants.BUNDLE_SYMBOLICNAME,
            Constants.BUNDLE_VERSION,
            Constants.BUNDLE_MANIFESTVERSION,
            Constants.IMPORT_PACKAGE,
            CONTEXT_PATH);

    /// What descriptors and JSPs use, which bnd does not read.
    private static final List<String> OPTIONAL = List.of(
            "javax.servlet.annotation",
            "javax.servlet.descriptor",
            "javax.servlet.jsp",
            "javax.servlet.jsp.el",
            "javax.servlet.jsp.tagext",
            "javax.el",
            "org.slf4j",
            "org.apache.commons.logging",
            "org.apache.log4j");

    public static boolean isOne(String source) {
        return source.matches("(war|webbundle):.*");
    }

    /// As Karaf deploys a plain WAR: `shop-1.2.war` is served under `/shop`.
    public static WebBundleUrl ofFile(String fileName) {
        String name = fileName.replaceFirst("(?i)(-\\d.*)?\\.war$", "");
        return new WebBundleUrl(fileName, Map.of(CONTEXT_PATH, "/" + SourceJar.symbolicName(name)));
    }

    /// @throws IllegalArgumentException if it is malformed
    public static WebBundleUrl parse(String source) {
        String[] parts = source.split(":", 2)[1].split("\\?", 2);
        Map<String, String> instructions = new TreeMap<>();
        for (String pair : parts.length == 1 ? new String[0] : parts[1].split("&")) {
            String[] instruction = pair.strip()
                    .replaceFirst("(?i)^Webapp-Context=", CONTEXT_PATH + "=")
                    .split("=", 2);
            String header = HEADERS.stream()
                    .filter(instruction[0]::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "invalid parameter \"%s\": expected one of %s".formatted(instruction[0], HEADERS)));
            String value = instruction.length == 1 ? "" : URLDecoder.decode(instruction[1], StandardCharsets.UTF_8);
            if (value.contains("$")) {
                // bnd's macros can run programs and read files.
                throw new IllegalArgumentException("macros are not supported in " + header);
            }
            instructions.put(header, header.equals(CONTEXT_PATH) && !value.startsWith("/") ? "/" + value : value);
        }
        if (source.startsWith("webbundle:") && !instructions.containsKey(CONTEXT_PATH)) {
            throw new IllegalArgumentException("the parameter Web-ContextPath is missing");
        }
        return new WebBundleUrl(parts[0].strip(), instructions);
    }

    /// The headers of the bundle. A WAR that is a bundle already only gets its context path.
    public Map<String, String> headers(SourceJar war, Consumer<String> problems) throws IOException {
        Map<String, String> headers = Jars.headers(war.file());
        if (!Jars.isBundle(headers)) {
            Map<String, String> all = new TreeMap<>(instructions);
            all.put(Constants.BUNDLE_CLASSPATH, classPath(war));
            all.put(Constants.EXPORT_PACKAGE, "!*");
            all.remove(Constants.IMPORT_PACKAGE);
            headers = JarWrapper.headers(war, List.of(), all, problems);
            Parameters imports = Jars.clauses(headers, Constants.IMPORT_PACKAGE);
            OPTIONAL.forEach(name -> imports.putAll(new Parameters(name + ";resolution:=optional")));
            imports.putAll(new Parameters("javax.servlet,javax.servlet.http"));
            imports.putAll(new Parameters(instructions.getOrDefault(Constants.IMPORT_PACKAGE, "")));
            headers.put(Constants.IMPORT_PACKAGE, imports.toString());
        }
        headers.put(
                CONTEXT_PATH,
                instructions.getOrDefault(CONTEXT_PATH, headers.getOrDefault(CONTEXT_PATH, "/" + war.name())));
        return headers;
    }

    private static String classPath(SourceJar war) throws IOException {
        try (var zip = new ZipFile(war.file().toFile())) {
            List<String> entries = new ArrayList<>(zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches("WEB-INF/lib/[^/]+\\.jar"))
                    .sorted()
                    .toList());
            boolean hasClasses = zip.stream().anyMatch(entry -> entry.getName().startsWith("WEB-INF/classes/"));
            if (hasClasses || entries.isEmpty()) {
                entries.addFirst(hasClasses ? "WEB-INF/classes" : ".");
            }
            return String.join(",", entries);
        }
    }
}
