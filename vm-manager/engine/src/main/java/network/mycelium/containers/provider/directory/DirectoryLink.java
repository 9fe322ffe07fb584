package network.mycelium.containers.provider.directory;

import network.mycelium.spores.service.Directory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Connects the [StableDirectory] to its provider. The reference is mandatory, so the resolver loads a provider.
@Component(immediate = true)
public final class DirectoryLink {
    private final StableDirectory stable;

    @Activate
    public DirectoryLink(@Reference StableDirectory stable, @Reference Directory provider) {
        this.stable = stable;
        stable.attach(provider);
    }

    @Deactivate
    public void deactivate() {
        stable.detach();
    }
}
