package network.mycelium.repository.provider.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.Publisher;
import network.mycelium.repository.provider.Repositories;
import network.mycelium.repository.provider.index.IndexedResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeltaPublisherTest {
    @TempDir
    Path temp;

    private Repositories repositories;
    private Path repository;

    @BeforeEach
    void encodeNames() {
        repositories = new Repositories(temp);
        repository = repositories.repository("main");
        repositories.publisher.encoders = List.of((base, target, delta) -> {
            Files.writeString(delta, version(base) + " to " + version(target));
            return !version(base).equals("0.1.0");
        });
    }

    private static String version(Path jar) {
        return jar.getFileName().toString().replaceAll("app-|\\.jar", "");
    }

    private void publish(String... versions) throws Exception {
        for (String version : versions) {
            repositories.publish("main", repositories.bundle("app", version));
        }
    }

    private IndexedResource listed(Path in, String version) throws Exception {
        return RepositoryPublisher.readSigned(in, repositories.id("main")).resources().stream()
                .filter(resource -> resource.ref().id().equals("app " + version))
                .findFirst()
                .orElseThrow();
    }

    private List<String> deltas(Path in, String version) throws Exception {
        return listed(in, version).deltas().stream()
                .map(delta -> {
                    try {
                        return Files.readString(Path.of(delta.location()));
                    } catch (IOException e) {
                        return "missing";
                    }
                })
                .toList();
    }

    @Test
    void a_version_gets_deltas_from_the_three_before_it() throws Exception {
        repositories.publish("main", repositories.bundle("app.other", "9.5.0"));
        publish("1.0.0", "2.0.0", "3.0.0", "9.0.0", "11.0.0", "10.0.0");

        assertThat(deltas(repository, "10.0.0"))
                .containsExactly("9.0.0 to 10.0.0", "3.0.0 to 10.0.0", "2.0.0 to 10.0.0");
        assertThat(deltas(repository, "2.0.0")).containsExactly("1.0.0 to 2.0.0");
        assertThat(listed(repository, "2.0.0").deltas().getFirst().base())
                .isEqualTo(listed(repository, "1.0.0").ref().sha256());
    }

    @Test
    void a_useless_delta_and_a_missing_base_are_left_out() throws Exception {
        publish("0.1.0", "1.0.0");
        Files.delete(repository.resolve("bundles/app-1.0.0.jar"));
        publish("2.0.0");

        assertThat(deltas(repository, "2.0.0")).isEmpty();
        assertThat(repository.resolve("bundles").toFile().list()).containsOnly("app-0.1.0.jar", "app-2.0.0.jar");
    }

    @Test
    void publishing_again_replaces_a_damaged_delta_and_needs_no_encoder_for_an_intact_one() throws Exception {
        publish("1.0.0", "2.0.0");
        Files.writeString(
                Path.of(listed(repository, "2.0.0").deltas().getFirst().location()), "damaged");
        assertThat(repositories.publisher.verify(repository, repositories.id("main")))
                .extracting(Publisher.Check::problem)
                .anyMatch(problem -> problem.contains("is damaged; publish the bundle again"));

        publish("2.0.0");
        repositories.publisher.encoders = List.of();
        publish("2.0.0", "3.0.0");

        assertThat(deltas(repository, "2.0.0")).containsExactly("1.0.0 to 2.0.0");
        assertThat(deltas(repository, "3.0.0")).isEmpty();
    }

    @Test
    void an_archive_carries_deltas_may_lack_them_and_is_refused_with_a_damaged_one() throws Exception {
        publish("1.0.0", "2.0.0");
        String id = repositories.id("main");
        Path archive = temp.resolve("archive.zip");
        String file = DeltaPublisher.file(listed(repository, "2.0.0").deltas().getFirst());
        repositories.publisher.exportArchive(repository, id, archive);

        assertThat(deltas(repositories.publisher.importArchive(archive, id), "2.0.0"))
                .containsExactly("1.0.0 to 2.0.0");

        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            Files.writeString(zip.getPath(file), "damaged");
        }
        assertThatThrownBy(() -> repositories.publisher.importArchive(archive, id))
                .hasMessageContaining("is refused: " + file);

        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            Files.delete(zip.getPath(file));
        }
        assertThat(deltas(repositories.publisher.importArchive(archive, id), "2.0.0"))
                .containsExactly("missing");
    }

    @Test
    void a_listed_delta_that_is_malformed_or_as_large_as_its_bundle_is_ignored() throws Exception {
        publish("1.0.0");
        IndexedResource bundle = listed(repository, "1.0.0");
        String digest = "a".repeat(64);

        bundle.addDelta(digest, "../../key", 10);
        bundle.addDelta("", digest, 10);
        bundle.addDelta(digest, digest, 0);
        bundle.addDelta(digest, digest, bundle.ref().size());
        BundleDelta valid = bundle.addDelta(digest, digest, 10);

        assertThat(bundle.deltas()).containsExactly(valid);
    }
}
