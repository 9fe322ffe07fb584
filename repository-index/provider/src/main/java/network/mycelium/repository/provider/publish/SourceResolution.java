package network.mycelium.repository.provider.publish;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.provider.compat.DetachedSignature;
import network.mycelium.repository.provider.index.BundleInspector;
import network.mycelium.repository.provider.index.IndexDocument;
import network.mycelium.repository.provider.index.IndexReader;
import network.mycelium.repository.provider.index.IndexedResource;
import network.mycelium.repository.provider.index.SignedIndex;
import network.mycelium.repository.provider.resolve.PublicationCheck;
import network.mycelium.repository.provider.source.IndexRegistry;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.resource.Resource;
import org.osgi.resource.Wiring;

/// Gathers what a [PublicationCheck] needs: this node's core, its indexes, the repository and the new bundles.
///
/// @param repository the directory that the bundles will be published in
public record SourceResolution(BundleContext context, IndexRegistry index, Path repository) {
    /// How the location of a bundle of a component starts.
    private static final String COMPONENT_LOCATION = "mycelium:";

    /// Resolves the requested features and foreign bundles. The build has resolved a bundle that was written for
    /// Mycelium.
    ///
    /// @return warnings
    public List<String> check(List<BundleFile> bundles, List<BundleFile> requested, Consumer<String> progress)
            throws RepositoryException {
        Map<IndexedResource, String> sources = new LinkedHashMap<>();
        for (BundleFile file : requested) {
            IndexedResource bundle = describe(file);
            if (bundle.component().isEmpty() || FeatureManifest.isFeature(bundle)) {
                sources.put(bundle, file.source());
            }
        }
        if (sources.isEmpty()) {
            return List.of();
        }
        List<IndexedResource> publication = new ArrayList<>();
        for (BundleFile file : bundles) {
            publication.add(describe(file));
        }
        publication.addAll(published());
        return new PublicationCheck(core(), index.catalog(), publication, progress).check(sources);
    }

    /// The digest is not needed, so the name and version stand in for it.
    private static IndexedResource describe(BundleFile file) throws RepositoryException {
        long size = RepositoryPublisher.size(file.file());
        try (InputStream in = Files.newInputStream(file.file())) {
            Map<String, String> headers = BundleInspector.inspect(file.source(), in);
            IndexedResource bundle = BundleInspector.resource(file.source(), headers);
            String name =
                    headers.get(Constants.BUNDLE_SYMBOLICNAME).split(";", 2)[0].strip();
            String version =
                    Version.parseVersion(headers.get(Constants.BUNDLE_VERSION)).toString();
            bundle.ref(new BundleRef(
                    name, version, name + version, size, file.file().toUri(), Optional.empty(), "", "", List.of()));
            return bundle;
        } catch (IOException e) {
            throw new RepositoryException(Kind.NOT_FOUND, "%s cannot be read: %s.".formatted(file.source(), e), e);
        }
    }

    /// The signature is checked when the index is extended.
    private List<IndexedResource> published() throws RepositoryException {
        Path file = repository.resolve(IndexDocument.FILE);
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            byte[] document = SignedIndex.parse(DetachedSignature.read(file)).document();
            return IndexReader.read(repository.toUri(), document, Optional.empty())
                    .resources();
        } catch (IOException | IllegalArgumentException e) {
            throw new RepositoryException(
                    Kind.INVALID, "The index in %s cannot be read: %s.".formatted(repository, e), e);
        }
    }

    private Map<Resource, Wiring> core() {
        Map<Resource, Wiring> core = new LinkedHashMap<>();
        for (Bundle bundle : context.getBundles()) {
            BundleWiring wiring = bundle.adapt(BundleWiring.class);
            if (wiring != null && !bundle.getLocation().startsWith(COMPONENT_LOCATION)) {
                core.put(wiring.getRevision(), wiring);
            }
        }
        return core;
    }
}
