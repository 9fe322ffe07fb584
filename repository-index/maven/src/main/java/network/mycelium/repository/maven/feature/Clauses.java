package network.mycelium.repository.maven.feature;

import aQute.bnd.header.Attrs;
import aQute.bnd.header.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.repository.FeatureManifest;
import org.apache.felix.utils.resource.RequirementImpl;
import org.apache.felix.utils.resource.ResourceBuilder;
import org.apache.felix.utils.resource.ResourceImpl;
import org.osgi.framework.BundleException;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;
import org.osgi.resource.Requirement;

/// Writes the clauses of a feature's manifest. Karaf's features exist only in its resolver, so what a feature declares
/// itself is hidden from the framework, which would wire bundles to it.
final class Clauses {
    private Clauses() {}

    static List<String> capabilities(String header) {
        String line = header.replaceAll("\\s*\\R\\s*", " ");
        try {
            ResourceBuilder.parseCapability(new ResourceImpl(), line);
        } catch (BundleException | RuntimeException e) {
            throw new IllegalArgumentException("invalid capability \"%s\": %s".formatted(line, e.getMessage()), e);
        }
        List<String> clauses = new ArrayList<>();
        for (Map.Entry<String, Attrs> clause : new Parameters(line, null, true).entrySet()) {
            Attrs attributes = clause.getValue();
            attributes.put("effective:", FeatureManifest.DECLARED);
            attributes.remove("uses:");
            clauses.add(namespace(clause.getKey().replaceFirst("~+$", "")) + ";" + attributes);
        }
        return clauses;
    }

    /// Each has a filter, which Karaf makes of the attributes if there is none. An optional one has no effect.
    static List<String> requirements(String header) {
        String line = header.replaceAll("\\s*\\R\\s*", " ");
        try {
            List<String> clauses = new ArrayList<>();
            for (Requirement requirement : ResourceBuilder.parseRequirement(new ResourceImpl(), line)) {
                if (!RequirementImpl.isOptional(requirement)) {
                    clauses.add(requirement(requirement));
                }
            }
            return clauses;
        } catch (BundleException | RuntimeException e) {
            throw new IllegalArgumentException("invalid requirement \"%s\": %s".formatted(line, e.getMessage()), e);
        }
    }

    private static String requirement(Requirement requirement) {
        String namespace = namespace(requirement.getNamespace());
        if (requirement.getAttributes().isEmpty()
                && !requirement.getDirectives().containsKey("filter")) {
            return namespace;
        }
        String filter = RequirementImpl.getFilter(requirement).toString();
        // This is how Karaf's resolver knows a feature.
        if (namespace.equals("osgi.identity") && filter.contains("(type=karaf.feature)")) {
            namespace = FeatureManifest.FEATURE;
            filter = filter.replace("(type=karaf.feature)", "(karaf.feature=*)")
                    .replace("(osgi.identity=", "(karaf.feature=");
        }
        return filtered(namespace, filter);
    }

    private static String namespace(String name) {
        if (name.startsWith("osgi.wiring.")) {
            throw new IllegalArgumentException("only a bundle can use the namespace " + name);
        }
        return name;
    }

    static String filtered(String namespace, String filter) {
        return "%s;filter:=\"%s\""
                .formatted(namespace, filter.replace("\\", "\\\\").replace("\"", "\\\""));
    }

    static String feature(String name, VersionRange versions) {
        String range = versions.getRight() != null && versions.getLeft().equals(versions.getRight())
                ? exactly(versions.getLeft().toString())
                : versions.equals(FeaturesFile.ANY) ? "" : versions.toFilterString("version");
        return filtered(FeatureManifest.FEATURE, "(&(%s=%s)%s)".formatted(FeatureManifest.FEATURE, name, range));
    }

    static String featureFrom(String name, Version lowest) {
        return "%s;%s:=true".formatted(feature(name, new VersionRange(lowest.toString())), FeatureManifest.LOWEST);
    }

    static String bundle(String name, String version) {
        return filtered("osgi.identity", "(&(osgi.identity=%s)%s)".formatted(name, exactly(version)));
    }

    private static String exactly(String version) {
        return "(version>=%s)(version<=%1$s)".formatted(version);
    }

    /// Not wired, so that an update of the base restarts only its users, and nodes without one ignore it.
    static String base(String namespace, String name) {
        return filtered(namespace, "(%s=%s)".formatted(namespace, name)) + ";effective:=active";
    }

    /// A requirement that only the resolver's rules for features read.
    static String note(String requirement, String effective) {
        return requirement + ";resolution:=optional;effective:=" + effective;
    }
}
