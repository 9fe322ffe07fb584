package network.mycelium.repository.maven.bundle;

import aQute.bnd.header.Parameters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;

/// A bundle file that is ready to be published.
///
/// @param build as [SourceJar#build]
public record PreparedBundle(Path file, Map<String, String> headers, String build) {
    private static final String COMPONENT = "mycelium.component";
    private static final String MEDIATOR = "osgi.serviceloader.";

    /// A second instance of these would compete with the node's own.
    private static final Set<String> CORE_SERVICES =
            Set.of("org.apache.felix.scr", "org.apache.felix.configadmin", "org.eclipse.equinox.cm");

    /// Leaves a released bundle as it is. Anything else is copied with the headers, a SNAPSHOT with its build
    /// in its version: a published version never changes, and the next build must not collide with it.
    ///
    /// @param copy where a changed jar is written
    public static PreparedBundle of(SourceJar jar, Map<String, String> headers, Path copy) throws IOException {
        if (!jar.build().isEmpty()) {
            headers.put(Constants.BUNDLE_VERSION, withBuild(headers.get(Constants.BUNDLE_VERSION), jar.build()));
            Parameters capabilities = Jars.clauses(headers, Constants.PROVIDE_CAPABILITY);
            if (capabilities.containsKey(COMPONENT)
                    && capabilities.get(COMPONENT).containsKey("version")) {
                var component = capabilities.get(COMPONENT);
                component.put("version:Version", withBuild(component.get("version"), jar.build()));
                headers.put(Constants.PROVIDE_CAPABILITY, capabilities.toString());
            }
        }
        if (headers.equals(Jars.headers(jar.file()))) {
            return new PreparedBundle(jar.file(), headers, "");
        }
        Jars.copy(jar.file(), headers, copy);
        return new PreparedBundle(copy, headers, jar.build());
    }

    public static String withBuild(String version, String build) {
        Version base = Version.parseVersion(version);
        String qualifier = base.getQualifier().isEmpty() ? "SNAPSHOT" : base.getQualifier();
        return new Version(base.getMajor(), base.getMinor(), base.getMicro(), qualifier + "-" + build).toString();
    }

    public String symbolicName() {
        return Jars.symbolicName(headers);
    }

    public Version version() {
        return Version.parseVersion(headers.get(Constants.BUNDLE_VERSION));
    }

    /// Whether it is the framework or its API, a jar to compile against, or a service of the node's core.
    public boolean isProvidedByNode() {
        return CORE_SERVICES.contains(symbolicName())
                || Jars.clauses(headers, Constants.EXPORT_PACKAGE).containsKey("org.osgi.framework")
                || Jars.clauses(headers, Constants.REQUIRE_CAPABILITY).containsKey("osgi.unresolvable")
                || Jars.clauses(headers, Constants.REQUIRE_CAPABILITY).containsKey("osgi.compile.time.only");
    }

    /// Whether it does not resolve without a ServiceLoader mediator (OSGi Compendium 133).
    public boolean requiresMediator() {
        return Jars.clauses(headers, Constants.REQUIRE_CAPABILITY).values().stream()
                .filter(requirement -> !"optional".equals(requirement.get("resolution:")))
                .anyMatch(requirement -> requirement.getOrDefault("filter:", "").contains("osgi.extender=" + MEDIATOR));
    }

    public boolean isMediator() {
        return Jars.clauses(headers, Constants.PROVIDE_CAPABILITY).values().stream()
                .anyMatch(capability ->
                        capability.getOrDefault("osgi.extender", "").startsWith(MEDIATOR));
    }
}
