package network.mycelium.repository.maven.bundle;

import aQute.bnd.header.Parameters;
import aQute.bnd.osgi.Analyzer;
import aQute.bnd.osgi.Jar;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;

/// Makes a bundle of a plain jar with bndlib. All its packages are exported. A package that it uses is a mandatory
/// import if one of its dependencies has it, so that the dependency is installed with it, and optional otherwise.
public final class JarWrapper {
    private JarWrapper() {}

    /// @param instructions manifest headers in bnd's syntax, which override the defaults
    /// @param problems receives what bnd objects to
    /// @return the headers of the bundle
    public static Map<String, String> headers(
            SourceJar jar, List<SourceJar> dependencies, Map<String, String> instructions, Consumer<String> problems)
            throws IOException {
        Map<String, String> headers;
        try (var analyzer = new Analyzer()) {
            analyzer.setJar(new Jar(jar.file().toFile()));
            String version = SourceJar.osgiVersion(instructions.getOrDefault(Constants.BUNDLE_VERSION, jar.version()));
            analyzer.setProperty(Constants.BUNDLE_SYMBOLICNAME, jar.name());
            analyzer.setProperty(Constants.EXPORT_PACKAGE, "*;-noimport:=true;version=" + withoutQualifier(version));
            analyzer.setProperty(Constants.IMPORT_PACKAGE, "*;resolution:=optional");
            for (String option : List.of("-noextraheaders", "-noimportjava", "-noee")) {
                analyzer.setProperty(option, "true");
            }
            // Annotations would add requirements that the jar's author never had to meet.
            analyzer.setProperty("-bundleannotations", "!*");
            instructions.forEach(analyzer::setProperty);
            analyzer.setProperty(Constants.BUNDLE_VERSION, version);
            headers = Jars.headers(analyzer.calcManifest());
            analyzer.getErrors().forEach(problems);
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("bnd cannot analyze it: " + e, e);
        }
        if (!instructions.containsKey(Constants.IMPORT_PACKAGE) && headers.containsKey(Constants.IMPORT_PACKAGE)) {
            headers.put(Constants.IMPORT_PACKAGE, imports(headers, dependencies));
        }
        return headers;
    }

    private static String imports(Map<String, String> headers, List<SourceJar> dependencies) throws IOException {
        Map<String, String> offered = new HashMap<>();
        for (SourceJar dependency : dependencies) {
            packages(dependency).forEach(offered::putIfAbsent);
        }
        Parameters imports = Jars.clauses(headers, Constants.IMPORT_PACKAGE);
        imports.forEach((name, attributes) -> {
            if (offered.containsKey(name)) {
                attributes.remove("resolution:");
                // No upper limit: a plain jar promises nothing by its version numbers.
                Version version = Version.parseVersion(offered.get(name));
                attributes.put(Constants.VERSION_ATTRIBUTE, version.getMajor() + "." + version.getMinor());
            }
        });
        return imports.toString();
    }

    /// The packages that a jar exports, or will export once it is wrapped, with their versions.
    private static Map<String, String> packages(SourceJar jar) throws IOException {
        Map<String, String> packages = new HashMap<>();
        Map<String, String> headers = Jars.headers(jar.file());
        if (Jars.isBundle(headers)) {
            Jars.clauses(headers, Constants.EXPORT_PACKAGE)
                    .forEach((name, attributes) ->
                            packages.put(name, attributes.getOrDefault(Constants.VERSION_ATTRIBUTE, "0")));
            return packages;
        }
        try (var zip = new ZipFile(jar.file().toFile())) {
            zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class") && name.contains("/"))
                    .map(name -> name.substring(0, name.lastIndexOf('/')).replace('/', '.'))
                    .forEach(name -> packages.put(name, jar.version()));
        }
        return packages;
    }

    private static String withoutQualifier(String version) {
        Version parsed = Version.parseVersion(version);
        return new Version(parsed.getMajor(), parsed.getMinor(), parsed.getMicro()).toString();
    }
}
