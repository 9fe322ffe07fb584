package network.mycelium.repository.maven.feature;

import java.util.ArrayList;
import java.util.List;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;

/// A feature of a Karaf features file.
///
/// @param isKarafs whether the file is one of Karaf's own, which define its boot features
/// @param capabilities in the syntax of `Provide-Capability`
/// @param requirements in the syntax of `Require-Capability`
/// @param conditionals content that applies if other features are present
public record Feature(
        String name,
        Version version,
        String description,
        Position position,
        boolean isKarafs,
        Content content,
        List<String> capabilities,
        List<String> requirements,
        List<Conditional> conditionals) {

    /// @param origin the features file, as a path or URL
    public record Position(String origin, int line) {
        @Override
        public String toString() {
            return origin + ", line " + line;
        }
    }

    /// @param refusals why it cannot be converted, each with its position
    public record Content(
            List<Bundle> bundles,
            List<Reference> features,
            List<Config> configs,
            List<ConfigFile> files,
            List<String> refusals) {
        Content() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    /// @param dependency installed only if another bundle can use it
    public record Bundle(String location, boolean dependency, int startLevel, boolean start, Position position) {}

    /// @param dependency installed only if something needs it
    /// @param prerequisite its bundles start before all others
    public record Reference(
            String name, VersionRange versions, boolean dependency, boolean prerequisite, Position position) {}

    /// @param pid that of a factory configuration is `FACTORY~NAME`
    /// @param text the values, or their location if it is external
    /// @param mode `override`, `append` or empty
    public record Config(String pid, String text, boolean external, String mode, Position position) {}

    /// @param name `PROPERTY/PATH`, where the property names one of Karaf's directories
    public record ConfigFile(String location, String name, boolean override, Position position) {}

    /// @param features the features that have to be installed
    /// @param requirements that have to be met, in the syntax of `Require-Capability`
    public record Conditional(
            List<Reference> features, List<String> requirements, Content content, Position position) {}

    public String id() {
        return name + "/" + version;
    }
}
