package network.mycelium.repository.provider.resolve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex.Request;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import network.mycelium.repository.provider.index.BundleInspector;
import network.mycelium.repository.provider.index.IndexedResource;
import org.junit.jupiter.api.Test;

/// The resolution before a publication, and the limit of any resolution.
class PublicationCheckTest {
    private final List<IndexedResource> bundles = new ArrayList<>();

    /// @param headers name and value in turns
    private IndexedResource bundle(String name, String... headers) throws RepositoryException {
        Map<String, String> all = new HashMap<>(
                Map.of("Bundle-ManifestVersion", "2", "Bundle-SymbolicName", name, "Bundle-Version", "1.0.0"));
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        IndexedResource bundle = BundleInspector.resource(name, all);
        bundle.ref(new BundleRef(name, "1.0.0", name, 1, URI.create(name), Optional.empty(), "", "", List.of()));
        bundles.add(bundle);
        return bundle;
    }

    private IndexedResource feature(String name, String member, String requirements) throws RepositoryException {
        return bundle(
                "karaf.feature." + name,
                "Provide-Capability",
                "karaf.feature;karaf.feature=%1$s,mycelium.component;mycelium.component=%1$s,".formatted(name)
                        + "karaf.feature.bundle;karaf.feature.bundle=%s;version:Version=1".formatted(member),
                "Require-Capability",
                "osgi.identity;filter:=\"(osgi.identity=%s)\"%s".formatted(member, requirements));
    }

    private List<String> check(IndexedResource bundle) throws RepositoryException {
        return new PublicationCheck(Map.of(), new IndexCatalog(List.of()), bundles, _ -> {})
                .check(Map.of(bundle, "the source"));
    }

    @Test
    void a_feature_that_does_not_resolve_is_refused_and_a_bundle_gets_a_warning() throws Exception {
        IndexedResource app = bundle("app", "Import-Package", "absent");
        IndexedResource feature = feature("f", "app", ",manager;effective:=karaf");
        assertThatThrownBy(() -> check(feature))
                .hasMessageContainingAll(
                        "the source", "app 1.0.0 requires package absent", "requires manager", "Nothing was published");
        assertThat(check(app)).singleElement().asString().contains("the source", "package absent");
    }

    @Test
    void a_feature_that_relies_on_another_one_is_accepted_with_its_name() throws Exception {
        bundle("app", "Import-Package", "api");
        bundle("server", "Export-Package", "api");
        assertThat(check(feature("http", "server", ""))).isEmpty();
        assertThat(check(feature("f", "app", ""))).singleElement().asString().contains("load these first: http");
    }

    /// Each of the libraries wants another copy of the API than all others, and can choose among them.
    private Request contradiction() throws RepositoryException {
        int count = 9;
        for (int i = 0; i < count; i++) {
            bundle("api" + i, "Export-Package", "api;version=" + (i + 1));
            bundle(
                    "lib" + i,
                    "Export-Package",
                    "lib%d;uses:=api".formatted(i),
                    "Import-Package",
                    "api;version=\"[%s)\"".formatted(i == 0 ? "1,3" : i == 1 ? "5,99" : "1,99"));
        }
        bundle(
                "app",
                "Import-Package",
                IntStream.range(0, count).mapToObj(i -> "lib" + i).collect(Collectors.joining(",", "api,", "")));
        return new Request(List.of("osgi.identity;filter:=\"(osgi.identity=app)\""), List.of(), Map.of(), Set.of());
    }

    @Test
    void a_search_ends_at_its_limit_and_names_the_rival_providers() throws Exception {
        Request request = contradiction();
        var resolver = new IndexResolver(new PresentCapabilities(bundles, Map.of()), 500, false);
        assertThatThrownBy(() -> resolver.resolve(request))
                .hasMessageContainingAll("reached its limit", "api (api0 1.0.0, api1 1.0.0")
                .matches(e -> ((Unresolvable) e).isAbandoned());
    }

    @Test
    void a_search_ends_when_its_thread_is_interrupted() throws Exception {
        Request request = contradiction();
        var resolver = new IndexResolver(new PresentCapabilities(bundles, Map.of()), Long.MAX_VALUE, false);
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> resolver.resolve(request)).hasMessageContaining("cancelled");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
