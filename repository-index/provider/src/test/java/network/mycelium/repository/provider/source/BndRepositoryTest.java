package network.mycelium.repository.provider.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aQute.bnd.osgi.repository.SimpleIndexer;
import aQute.bnd.osgi.repository.XMLResourceGenerator;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryIndex.Request;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.provider.Repositories;
import network.mycelium.repository.provider.index.IndexLimits;
import network.mycelium.repository.provider.index.IndexReader;
import network.mycelium.repository.provider.index.IndexedResource;
import network.mycelium.repository.provider.publish.SourceCollector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Version;

/// Repositories of OSGi Compendium 132 as bnd's own indexer writes them.
class BndRepositoryTest {
    @TempDir
    Path temp;

    private Repositories files;
    private IndexRegistry registry;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        files = new Repositories(temp);
        registry = registry();
        server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), temp, SimpleFileServer.OutputLevel.NONE);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private IndexRegistry registry() throws IOException {
        return new IndexRegistry(temp.resolve("home"), Optional.empty(), InstantSource.system());
    }

    private URI web(String path) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + path);
    }

    private SimpleIndexer indexer(Path... jars) {
        return new SimpleIndexer()
                .files(Stream.of(jars).map(Path::toFile).toList())
                .base(temp.toUri());
    }

    /// An index `NAME.xml` with the bundle `NAME`.
    private void referring(String name, Map<String, Integer> depths) throws IOException {
        var generator = new XMLResourceGenerator().base(temp.toFile().toURI());
        depths.forEach((url, depth) -> generator.referral(URI.create(url), depth));
        generator
                .resources(indexer(files.bundle(name, "1.0.0")).getResources())
                .save(temp.resolve(name + ".xml").toFile());
    }

    private List<String> names() {
        return registry.search("").stream().map(BundleRef::symbolicName).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "index.xml, '', false",
        "index.xml, index.xml, false",
        "index.xml.gz, '', true",
        "index.xml.gz, index.xml.gz, true",
        "releases.xml, releases.xml, false",
        "catalog, catalog, true"
    })
    void an_index_of_any_name_is_read_from_disk_and_web_and_survives_a_restart(String file, String given, boolean gzip)
            throws Exception {
        Path jar = files.bundle("a", "1.0.0");
        indexer(jar).compress(gzip).index(temp.resolve(file).toFile());
        for (URI location : List.of(temp.resolve(given).toUri(), web(given))) {
            assertThat(registry.add(location, Optional.empty()).bundles()).isEqualTo(1);
            registry = registry();
            try (var in = new UrlReader().open(registry.search("a").getFirst().location())) {
                assertThat(in).hasBinaryContent(Files.readAllBytes(jar));
            }
            registry.remove(location);
            assertThat(registry.sources()).isEmpty();
        }
    }

    @Test
    void jars_elsewhere_resolve_and_plain_jars_are_passed_over() throws Exception {
        Path plain = temp.resolve("plain.jar");
        add(plain, "readme.txt", "no manifest");
        Path index = Files.createDirectory(temp.resolve("elsewhere")).resolve("index.xml");
        new SimpleIndexer()
                .files(List.of(
                        files.bundle("app", "1.0.0", "Import-Package", "p;version=\"[1,2)\"")
                                .toFile(),
                        files.bundle("lib", "1.0.0", "Export-Package", "p;version=1.5")
                                .toFile(),
                        plain.toFile()))
                .index(index.toFile());
        registry.add(index.toUri(), Optional.empty());
        assertThat(resolved("app")).containsExactlyInAnyOrder("app", "lib");
    }

    private List<String> resolved(String name) throws Exception {
        var request = new Request(
                List.of("osgi.identity;filter:=\"(osgi.identity=" + name + ")\""), List.of(), Map.of(), Set.of());
        return registry.resolve(request).install().values().stream()
                .map(BundleRef::symbolicName)
                .toList();
    }

    private static void add(Path jar, String name, String text) throws IOException {
        try (var zip = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            Path file = zip.getPath("/" + name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        }
    }

    @Test
    void typed_attributes_and_lists_keep_their_values() throws Exception {
        String capability = "x;n:Long=7;d:Double=1.5;v:List<Version>=\"1.1, 2\";s:List<String>=\"a\\,b,c\"";
        indexer(files.bundle("a", "1.0.0", "Provide-Capability", capability))
                .index(temp.resolve("index.xml").toFile());
        IndexedResource resource = IndexReader.read(
                        temp.toUri(), Files.readAllBytes(temp.resolve("index.xml")), Optional.empty())
                .resources()
                .getFirst();
        assertThat(resource.getCapabilities("x").getFirst().getAttributes())
                .containsEntry("n", 7L)
                .containsEntry("d", 1.5)
                .containsEntry("s", List.of("a,b", "c"))
                .containsEntry("v", List.of(new Version(1, 1, 0), new Version(2, 0, 0)));
    }

    @Test
    void a_multi_release_jar_has_the_requirements_of_this_java_in_bnds_index_and_in_ours() throws Exception {
        Path jar = files.bundle("multi", "1.0.0", "Multi-Release", "true");
        for (int release : List.of(9, 11, 99)) {
            add(
                    jar,
                    "META-INF/versions/" + release + "/OSGI-INF/MANIFEST.MF",
                    "Manifest-Version: 1.0\nImport-Package: p" + release + "\n");
        }
        Path library = files.bundle("lib", "1.0.0", "Export-Package", "p11");
        Path java = files.bundle("java", "1.0.0", "Provide-Capability", "osgi.ee;osgi.ee=JavaSE;version:Version=25");
        indexer(jar, library, java).index(temp.resolve("index.xml").toFile());
        assertThat(temp.resolve("index.xml")).content().contains("bnd.multirelease");

        registry.add(temp.toUri(), Optional.empty());
        assertThat(resolved("multi")).containsExactlyInAnyOrder("multi", "lib", "java");

        registry.remove(temp.toUri());
        registry.add(files.publish("ours", jar, library), Optional.of(files.id("ours")));
        assertThat(resolved("multi")).containsExactlyInAnyOrder("multi", "lib");
    }

    @Test
    void referrals_are_followed_to_their_depth_and_cycles_end() throws Exception {
        referring("a", Map.of("b.xml", 2, "x.xml", 0));
        referring("b", Map.of("a.xml", 0, "c.xml", 5));
        referring("c", Map.of("too-deep.xml", 0));
        referring("x", Map.of("y.xml", 1, "x.xml", 0));
        referring("y", Map.of("too-deep.xml", 0));
        registry.add(web("a.xml"), Optional.empty());
        assertThat(names()).containsExactly("a", "b", "c", "x", "y");

        Files.delete(temp.resolve("c.xml"));
        registry = registry();
        assertThat(registry.refresh().getFirst().problem()).contains("c.xml answered 404");
    }

    @Test
    void a_node_restarts_with_its_copy_of_what_was_referred_to() throws Exception {
        referring("a", Map.of("b.xml", 0));
        referring("b", Map.of());
        registry.add(web("a.xml"), Optional.empty());
        Files.delete(temp.resolve("b.xml"));
        registry = registry();
        assertThat(names()).containsExactly("a", "b");
    }

    @Test
    void a_web_server_cannot_refer_to_the_disk() throws Exception {
        referring("b", Map.of());
        referring("a", Map.of(temp.resolve("b.xml").toUri().toString(), 0));
        assertThatThrownBy(() -> registry.add(web("a.xml"), Optional.empty())).hasMessageContaining("may only refer");
    }

    @Test
    void a_compressed_index_is_limited_by_its_real_size() throws Exception {
        try (var out = new GZIPOutputStream(Files.newOutputStream(temp.resolve("bomb.xml.gz")))) {
            out.write(new byte[IndexLimits.INDEX_BYTES + 1]);
        }
        assertThatThrownBy(() -> registry.add(web("bomb.xml.gz"), Optional.empty()))
                .hasMessageContaining("larger than");
    }

    @Test
    void an_index_is_a_source_to_publish_and_a_changed_jar_in_it_is_refused() throws Exception {
        referring("a", Map.of("b.xml", 0));
        referring("b", Map.of());
        var collector = new SourceCollector(new UrlReader(), temp::resolve);
        collector.add(web("a.xml").toString());
        assertThat(collector.download(Files.createTempDirectory(temp, "work"), new ArrayList<>(), _ -> {}))
                .extracting(BundleFile::source)
                .containsExactly(
                        web("jars/a-1.0.0.jar").toString(),
                        web("jars/b-1.0.0.jar").toString());

        files.bundle("b", "1.0.0", "Changed", "yes");
        assertThatThrownBy(
                        () -> collector.download(Files.createTempDirectory(temp, "work"), new ArrayList<>(), _ -> {}))
                .hasMessageContainingAll("b 1.0.0 cannot be downloaded", "Nothing was published");
    }

    @Test
    void what_is_no_bundle_is_left_to_the_converter_and_what_is_nothing_is_refused() throws Exception {
        add(temp.resolve("plain.jar"), "readme.txt", "no manifest");
        Files.writeString(temp.resolve("features.xml"), "<features/>");
        Files.writeString(temp.resolve("notes.txt"), "hello");
        var collector = new SourceCollector(new UrlReader(), temp::resolve);
        for (String source : List.of("mvn:g/a/1", "g:a:1", "wrap:plain.jar$A=b:c", "plain.jar", "features.xml")) {
            collector.add(source);
        }
        assertThat(collector.foreign())
                .containsExactly(
                        "mvn:g/a/1",
                        "g:a:1",
                        "wrap:" + temp + "/plain.jar$A=b:c",
                        temp + "/plain.jar",
                        temp + "/features.xml");
        assertThatThrownBy(() -> collector.add("notes.txt")).hasMessageContaining("it is not a jar");
        assertThatThrownBy(() -> collector.add("missing.jar"))
                .hasMessageContainingAll("missing.jar cannot be read", "does not exist", "mvn:GROUP/ARTIFACT/VERSION");
    }
}
