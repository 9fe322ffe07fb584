package network.mycelium.repository.maven.feature;

import java.util.List;
import java.util.Map;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;

/// A feature of a Karaf features file.
///
/// @param origin the file that defines it, as a path or URL
/// @param conditionals content that applies if other features are present
public record Feature(
        String name,
        Version version,
        String description,
        String origin,
        Content content,
        List<Conditional> conditionals) {

    /// @param configurations by PID; that of a factory configuration is `FACTORY~NAME`
    /// @param unsupported what is ignored, in words
    public record Content(
            List<Bundle> bundles,
            List<Reference> features,
            Map<String, Map<String, String>> configurations,
            List<String> unsupported) {}

    /// @param dependency installed only if another bundle needs it
    public record Bundle(String location, boolean dependency) {}

    /// @param dependency its bundles are installed only if another bundle needs them
    public record Reference(String name, VersionRange versions, boolean dependency) {}

    /// @param conditions names of features
    public record Conditional(List<String> conditions, Content content) {}

    public String id() {
        return name + "/" + version;
    }
}
