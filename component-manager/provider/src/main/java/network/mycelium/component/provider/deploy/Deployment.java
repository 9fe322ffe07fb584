package network.mycelium.component.provider.deploy;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/// One content of one file in `deploy/`, as a signed repository of its own. So a file can be replaced without a new
/// version, which a single repository would refuse.
///
/// @param sha256 of the file
/// @param roots what it loads
record Deployment(Path repository, String file, String sha256, List<Root> roots) {
    /// @param sha256 of the component's root bundle
    record Root(String name, String version, String sha256) {
        String spec() {
            return name + "@" + version;
        }
    }

    /// Also when the directory is gone.
    URI location() {
        return URI.create(repository.toUri().toString().replaceFirst("/?$", "/"));
    }
}
