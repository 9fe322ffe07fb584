package network.mycelium.repository.provider.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.files.Sha256;
import network.mycelium.repository.provider.publish.RepositoryPublisher;
import network.mycelium.testing.Format1Fixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Format1IndexTest {
    @TempDir
    Path temp;

    private String publisher;
    private Path shop;
    private RepositoryPublisher publishing;
    private HttpServer server;
    private Instant now = Instant.EPOCH;

    @BeforeEach
    void unpack() throws IOException {
        publisher = Format1Fixture.publisher(Format1Fixture.unpack(temp));
        shop = temp.resolve("shop");
        publishing = new RepositoryPublisher(temp.resolve("birch/data/archives"));
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop(0);
        }
    }

    private URI serveShop() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] bytes = Files.readAllBytes(
                    shop.resolve(exchange.getRequestURI().getPath().substring(1)));
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.start();
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    private IndexRegistry registry(String home) throws IOException {
        return new IndexRegistry(temp.resolve(home), Optional.empty(), () -> now);
    }

    private void assertWhole(IndexRegistry registry, int sources) {
        assertThat(registry.sources()).hasSize(sources).allSatisfy(source -> {
            assertThat(source.problem()).isEmpty();
            assertThat(source.publisher()).contains(publisher);
            assertThat(source.bundles()).isEqualTo(5);
        });
    }

    @Test
    void trusted_sources_and_the_networks_index_are_read() throws Exception {
        assertWhole(registry("founder"), 2);
        assertWhole(registry("cedar"), 1);
    }

    @Test
    void the_old_copy_of_a_web_index_is_used_while_its_server_is_down() throws Exception {
        URI web = serveShop();
        server.stop(0);
        Path copies = Files.createDirectories(temp.resolve("home/cache/indexes"));
        String name = Sha256.of(web.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 32);
        Files.copy(shop.resolve("index.xml"), copies.resolve(name + ".xml"));
        Files.copy(shop.resolve("index.xml.sig"), copies.resolve(name + ".xml.sig"));
        Files.writeString(
                Files.createDirectories(temp.resolve("home/state")).resolve("sources"),
                "%s 1 %s %s\n".formatted(publisher, Sha256.of(shop.resolve("index.xml")), web));
        assertWhole(registry("home"), 1);
        assertWhole(registry("home"), 1);
    }

    @Test
    void a_changed_index_or_a_damaged_or_missing_signature_is_refused() throws Exception {
        IndexRegistry registry = registry("home");
        Path index = shop.resolve("index.xml");
        String document = Files.readString(index);
        Files.writeString(index, document.replace("tuner", "tunes"));
        assertThatThrownBy(() -> registry.add(shop.toUri(), Optional.of(publisher)))
                .hasMessageContaining("its signature is not by");
        Files.writeString(index, document);
        Files.writeString(shop.resolve("index.xml.sig"), "\0?");
        assertThatThrownBy(() -> registry.add(shop.toUri(), Optional.of(publisher)))
                .hasMessageContaining("no valid index.xml.sig");
        Files.delete(shop.resolve("index.xml.sig"));
        assertThatThrownBy(() -> registry.add(shop.toUri(), Optional.of(publisher)))
                .hasMessageContaining("no valid index.xml.sig");
        assertThat(registry.sources()).isEmpty();
    }

    @Test
    void a_web_server_cannot_return_to_the_old_signature_once_its_publisher_has_renewed() throws Exception {
        IndexRegistry registry = registry("home");
        registry.add(serveShop(), Optional.of(publisher));
        assertWhole(registry, 1);
        byte[] old = Files.readAllBytes(shop.resolve("index.xml"));

        publishing.publish(shop, temp.resolve("shop.key"), List.of(), now.plusSeconds(60));
        assertThat(registry.refresh().getFirst().problem()).isEmpty();
        Files.write(shop.resolve("index.xml"), old);
        assertThat(registry("home").refresh().getFirst().problem()).contains("replaying an old index");
        now = now.plusSeconds(61);
        assertThat(registry.search("")).isEmpty();
    }

    @Test
    void an_old_repository_is_verified_and_exported_and_an_old_archive_imported() throws Exception {
        assertThat(publishing.verify(shop, publisher))
                .hasSize(5)
                .allMatch(check -> check.problem().isEmpty());
        publishing.exportArchive(shop, publisher, temp.resolve("again.zip"));
        for (String archive : List.of("shop.zip", "again.zip")) {
            IndexRegistry registry = registry("home");
            registry.add(
                    publishing.importArchive(temp.resolve(archive), publisher).toUri(), Optional.of(publisher));
            assertWhole(registry, 1);
        }
    }

    @Test
    void an_imported_archive_leaves_the_cache_also_after_a_crash_at_the_last_step() throws Exception {
        Path sources = temp.resolve("birch/state/sources");
        String before = Files.readString(sources);
        assertWhole(registry("birch"), 2);
        String after = Files.readString(sources);
        assertThat(after).contains("/data/archives/").doesNotContain("/cache/archives/");
        assertThat(temp.resolve("birch/cache/archives")).isNotEmptyDirectory();

        Files.writeString(sources, before + after);
        assertWhole(registry("birch"), 2);
        assertThat(after)
                .contains(publishing
                        .importArchive(temp.resolve("shop.zip"), publisher)
                        .toUri()
                        .toString());
    }
}
