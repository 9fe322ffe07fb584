package network.mycelium.launcher.framework;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.felix.framework.Logger;
import org.apache.felix.framework.util.manifestparser.ManifestParser;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRevision;

/// Which framework properties a setting may change. A directive reaches all nodes, and these take effect at a later
/// boot that no canary sees, so no accepted value can keep the core from starting.
final class FrameworkPropertyRules {
    /// A setting adds to the node's own entries.
    private static final Set<String> LISTS = Set.of(
            Constants.FRAMEWORK_BOOTDELEGATION,
            Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA,
            Constants.FRAMEWORK_SYSTEMCAPABILITIES_EXTRA);

    private static final Set<String> OTHERS_OF_FELIX = Set.of(
            Constants.FRAMEWORK_LANGUAGE,
            Constants.FRAMEWORK_LIBRARY_EXTENSIONS,
            Constants.FRAMEWORK_EXECPERMISSION,
            "felix.bootdelegation.implicit",
            "felix.bundlecodesource.usecachedurls");

    private static final List<String> RESERVED = List.of(
            "mycelium.",
            "org.osgi.framework.",
            "felix.bundlecache.",
            "felix.cache.",
            "felix.cm.",
            "felix.resolver.",
            "felix.service.",
            "felix.startlevel.",
            "felix.systembundle.",
            "felix.systempackages.",
            "ds.",
            "gosh.",
            "h2.",
            "java.security.manager",
            "java.util.logging.",
            "jdk.virtualThreadScheduler.",
            "karaf.base",
            "karaf.etc",
            "karaf.home");

    private FrameworkPropertyRules() {}

    static boolean isList(String key) {
        return LISTS.contains(key);
    }

    static boolean needsRestart(String key) {
        return isList(key) || OTHERS_OF_FELIX.contains(key);
    }

    static boolean isReserved(String key) {
        return key.isEmpty() || (!needsRestart(key) && RESERVED.stream().anyMatch(key::startsWith));
    }

    /// What is wrong with a value, if anything is.
    static Optional<String> invalid(String key, String value) {
        if (isList(key) && Stream.of(value.split(",", -1)).anyMatch(String::isBlank)) {
            return Optional.of("the list has an empty entry");
        }
        try {
            return switch (key) {
                case Constants.FRAMEWORK_BOOTDELEGATION ->
                    Stream.of(value.split("[, ]+"))
                            .filter(FrameworkPropertyRules::coversTheNode)
                            .findFirst()
                            .map("\"%s\" covers packages of the node; name the packages of Java"::formatted);
                case Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA ->
                    parse(Constants.EXPORT_PACKAGE, value).stream()
                            .map(export -> export.getAttributes().get(BundleRevision.PACKAGE_NAMESPACE))
                            .filter(name -> name != null && !isInJava(name))
                            .findFirst()
                            .map("this node's Java has no package %s; load it as a bundle"::formatted);
                case Constants.FRAMEWORK_SYSTEMCAPABILITIES_EXTRA ->
                    parse(Constants.PROVIDE_CAPABILITY, value).stream()
                            .filter(FrameworkPropertyRules::isOfTheCore)
                            .findFirst()
                            .map(capability -> "the core provides " + capability.getAttributes());
                default -> Optional.empty();
            };
        } catch (BundleException | RuntimeException e) {
            return Optional.of("invalid value: " + e.getMessage());
        }
    }

    private static boolean coversTheNode(String pattern) {
        String prefix = pattern.replace("*", "");
        return Stream.of("network.mycelium.", "org.osgi.", "org.apache.felix.")
                .anyMatch(own -> prefix.startsWith(own) || (pattern.endsWith("*") && own.startsWith(prefix)));
    }

    private static boolean isInJava(Object name) {
        return ModuleLayer.boot().modules().stream()
                .anyMatch(module -> module.getPackages().contains(name));
    }

    /// Declarative Services leaves a bundle alone that is wired to another extender.
    private static boolean isOfTheCore(BundleCapability capability) {
        return capability.getNamespace().startsWith("mycelium.")
                || "osgi.component".equals(capability.getAttributes().get("osgi.extender"));
    }

    private static List<BundleCapability> parse(String header, String value) throws BundleException {
        Map<String, Object> headers = new HashMap<>(
                Map.of(Constants.BUNDLE_MANIFESTVERSION, "2", Constants.BUNDLE_SYMBOLICNAME, "extra", header, value));
        return new ManifestParser(new Logger(), Map.of(), null, headers).getCapabilities();
    }
}
