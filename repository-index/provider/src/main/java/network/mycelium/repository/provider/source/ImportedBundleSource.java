package network.mycelium.repository.provider.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleSource;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// The bundles that were imported on this node. A backup has them and omits the cache, so after a restore they may
/// be the network's only copies.
@Component(property = "service.ranking:Integer=90")
public final class ImportedBundleSource implements BundleSource {
    private final Path directory;

    @Activate
    public ImportedBundleSource(BundleContext context) {
        this.directory = Path.of(context.getProperty("mycelium.home"), "state/imports/repository/bundles");
    }

    @Override
    public String name() {
        return "imports";
    }

    private Optional<Path> find(BundleRef bundle) {
        return Optional.ofNullable(bundle.location().getPath())
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .filter(name -> name.matches("\\w[\\w.-]*"))
                .map(directory::resolve)
                .filter(file -> file.toFile().length() == bundle.size());
    }

    @Override
    public boolean mayHave(BundleRef bundle) {
        return find(bundle).isPresent();
    }

    @Override
    public InputStream open(BundleRef bundle) throws IOException {
        return Files.newInputStream(find(bundle).orElseThrow(() -> new IOException("it was not imported here")));
    }
}
