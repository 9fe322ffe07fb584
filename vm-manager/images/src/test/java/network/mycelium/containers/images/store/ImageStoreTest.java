package network.mycelium.containers.images.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.unpack.UnpackRules;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is named or used stays; the rest makes room.
class ImageStoreTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path home;

    private final Random random = new Random(5);

    private ImageStore store(long quota) throws IOException {
        return new ImageStore(home, quota, UnpackRules.USUAL);
    }

    private Descriptor blob(ImageStore store, int size) throws IOException {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return new Descriptor(MediaTypes.LAYER, store.put(bytes), size);
    }

    /// A manifest with one layer of random bytes.
    private Descriptor image(ImageStore store, int size) throws IOException {
        Descriptor layer = blob(store, size);
        Descriptor config = blob(store, 10);
        byte[] json = """
                {"schemaVersion":2,"config":{"mediaType":"%s","digest":"%s","size":10},
                "layers":[{"mediaType":"%s","digest":"%s","size":%d}]}""".formatted(MediaTypes.CONFIG, config.digest(), MediaTypes.LAYER, layer.digest(), size)
                .getBytes(UTF_8);
        return new Descriptor(MediaTypes.MANIFEST, store.put(json), json.length);
    }

    private void age(Duration by) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("blobs"))) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(by)));
            }
        }
    }

    @Test
    void what_no_name_leads_to_goes_after_a_while() throws IOException {
        ImageStore store = store(100 * MIB);
        Descriptor named = image(store, 1000);
        Descriptor other = image(store, 2000);
        store.name(Reference.parse("a"), named, true);
        long before = store.used();
        assertThat(store.collect()).isZero();
        age(Duration.ofHours(2));
        try (Pin _ = store.pin(List.of(other.digest()))) {
            assertThat(store.collect()).isEqualTo(2010);
        }
        store.collect();
        assertThat(store.used()).isLessThan(before - 2000);
        assertThat(store.document(named).parts())
                .allMatch(part -> store.blob(part.digest()).isPresent());
        store.remove(Reference.parse("a"));
        store.collect();
        assertThat(store.used()).isZero();
    }

    @Test
    void copies_make_room_and_what_was_given_does_not() throws IOException {
        ImageStore store = store(10 * MIB);
        store.name(Reference.parse("given"), image(store, 3 * MIB), true);
        Descriptor copy = image(store, 4 * MIB);
        store.name(Reference.parse("copy"), copy, false);
        Descriptor pushed = blob(store, 10);
        Descriptor next = image(store, 5 * MIB);
        assertThat(store.blob(pushed.digest())).isPresent();
        assertThat(store.find(Reference.parse("copy"))).isEmpty();
        assertThat(store.find(Reference.parse("given"))).isPresent();
        store.name(Reference.parse("next"), next, true);
        assertThatThrownBy(() -> image(store, 5 * MIB))
                .isInstanceOf(ImageFault.class)
                .hasMessageContaining("no room");
        assertThat(store.used()).isBetween(8L * MIB, 8L * MIB + 10_000);
    }

    @Test
    void all_of_it_is_there_for_the_next_process() throws IOException {
        ImageStore store = store(100 * MIB);
        Descriptor image = image(store, 1000);
        store.name(Reference.parse("a:1"), image, true);
        byte[] archive = new TarMaker().file("a", "x").bytes();
        Digest layer = store.put(archive);
        Layer unpacked = store.layer(layer, layer);
        try (Incoming begun = store.resume(Digest.of(new byte[9]))) {
            begun.add(new ByteArrayInputStream(new byte[5]), 9);
        }
        long used = store.used();

        ImageStore again = store(100 * MIB);
        assertThat(again.used()).isEqualTo(used);
        assertThat(again.find(Reference.parse("a:1")).orElseThrow().image()).isEqualTo(image);
        assertThat(again.layer(layer).orElseThrow().folder()).isEqualTo(unpacked.folder());
        try (Incoming begun = again.resume(Digest.of(new byte[9]))) {
            assertThat(begun.size()).isEqualTo(5);
            begun.add(new ByteArrayInputStream(new byte[4]), 9);
            assertThat(again.keep(begun, Digest.of(new byte[9]))).isTrue();
        }
    }

    @Test
    void a_layer_that_is_another_one_leaves_nothing() throws IOException {
        ImageStore store = store(100 * MIB);
        Digest layer = store.put(new TarMaker().file("a", "x").bytes());
        long used = store.used();
        assertThatThrownBy(() -> store.layer(layer, Digest.of(new byte[1])))
                .hasMessageContaining("says that its layer");
        assertThat(store.used()).isEqualTo(used);
        assertThat(home.resolve("layers")).isEmptyDirectory();
        assertThat(home.resolve("scratch")).isEmptyDirectory();
    }

    @Test
    void layers_that_are_not_synced_outlive_the_process_but_not_the_machine() throws IOException {
        ImageStore store = store(100 * MIB);
        Digest layer = store.put(new TarMaker().file("a", "x").bytes());
        store.layer(layer, layer);
        assertThat(store(100 * MIB).layer(layer)).isPresent();
        reboot();
        assertThat(store(100 * MIB).layer(layer)).isEmpty();
        assertThat(home.resolve("layers")).isEmptyDirectory();
    }

    private void reboot() throws IOException {
        Path mark = home.resolve("layers.of");
        Files.writeString(mark, "another" + Files.readString(mark));
    }

    @Test
    void a_reboot_keeps_the_layers_that_were_complete_before_a_sync_began() throws IOException {
        ImageStore store = store(100 * MIB);
        Digest early = store.put(new TarMaker().file("a", "early").bytes());
        Digest late = store.put(new TarMaker().file("a", "late").bytes());
        store.layer(early, early);
        store.syncLayers(_ -> store.layer(late, late));

        reboot();
        ImageStore again = store(100 * MIB);

        assertThat(again.layer(early).orElseThrow().folder().resolve("a")).hasContent("early");
        assertThat(again.layer(late)).isEmpty();
        again.syncLayers(_ -> {
            throw new IOException("there is nothing to sync");
        });
    }

    @Test
    void a_layer_whose_sync_failed_or_that_was_unpacked_again_does_not_count_as_synced() throws IOException {
        ImageStore store = store(100 * MIB);
        Digest layer = store.put(new TarMaker().file("a", "x").bytes());
        Path note = Path.of(store.layer(layer, layer).folder() + ".layer");
        store.syncLayers(_ -> {});
        // As an earlier release does after a reboot.
        Files.delete(note);
        ImageStore again = store(100 * MIB);
        again.layer(layer, layer);
        assertThatThrownBy(() -> again.syncLayers(_ -> {
                    throw new IOException("no disk");
                }))
                .hasMessage("no disk");

        reboot();

        assertThat(store(100 * MIB).layer(layer)).isEmpty();
    }
}
