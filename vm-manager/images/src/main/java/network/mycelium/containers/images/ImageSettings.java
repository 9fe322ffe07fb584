package network.mycelium.containers.images;

import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.containers.images.registry.RegistrySettings;
import network.mycelium.containers.images.trust.ImagePolicy;
import network.mycelium.containers.images.unpack.UnpackRules;

/// How a node has its images.
///
/// @param home is made if need be; one process uses it at a time
/// @param quotaBytes of images as they came and unpacked, together
/// @param registries how they are reached
/// @param policy whose images may run
/// @param rules what layers may do
/// @param imports a directory outside of `home` that also gets the names of imported images, so that a backup has them
public record ImageSettings(
        Path home,
        long quotaBytes,
        RegistrySettings registries,
        ImagePolicy policy,
        UnpackRules rules,
        Optional<Path> imports) {
    /// Every image may run, and only registries on the loopback are contacted.
    public static ImageSettings usual(Path home, long quotaBytes) {
        return new ImageSettings(
                home, quotaBytes, RegistrySettings.USUAL, ImagePolicy.ANY, UnpackRules.USUAL, Optional.empty());
    }

    public ImageSettings with(RegistrySettings other) {
        return new ImageSettings(home, quotaBytes, other, policy, rules, imports);
    }

    public ImageSettings with(ImagePolicy other) {
        return new ImageSettings(home, quotaBytes, registries, other, rules, imports);
    }

    public ImageSettings withImports(Path directory) {
        return new ImageSettings(home, quotaBytes, registries, policy, rules, Optional.of(directory));
    }
}
