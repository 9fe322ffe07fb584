package network.mycelium.repository.provider.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleSource;
import org.osgi.service.component.annotations.Component;

/// Bundles of directories on this machine, which are asked before anybody else: no other source is as near.
@Component(property = "service.ranking:Integer=100")
public final class FolderBundleSource implements BundleSource {
    @Override
    public String name() {
        return "folder";
    }

    @Override
    public boolean mayHave(BundleRef bundle) {
        try {
            return "file".equals(bundle.location().getScheme()) && Files.isRegularFile(Path.of(bundle.location()));
        } catch (IllegalArgumentException e) {
            // An index may say anything, such as a host.
            return false;
        }
    }

    @Override
    public InputStream open(BundleRef bundle) throws IOException {
        return Files.newInputStream(Path.of(bundle.location()));
    }
}
