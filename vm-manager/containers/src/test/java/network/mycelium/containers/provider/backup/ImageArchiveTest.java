package network.mycelium.containers.provider.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.provider.SigningNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageArchiveTest {
    private SigningNode lost;
    private SigningNode fresh;
    private ImageStore restored;

    @BeforeEach
    void start(@TempDir Path one, @TempDir Path other) throws IOException {
        lost = new SigningNode(one);
        fresh = new SigningNode(other);
        restored = fresh.engine.images().store();
    }

    @AfterEach
    void stop() {
        lost.close();
        fresh.close();
    }

    private byte[] backup(String... documents) throws IOException {
        var out = new ByteArrayOutputStream();
        new ImageArchive(lost.engine.images().store()).write(List.of(documents), out);
        return out.toByteArray();
    }

    private void restore(byte[] backup, boolean withTags) throws IOException {
        new ImageArchive(restored).read(new ByteArrayInputStream(backup), withTags);
    }

    private boolean hasLayer(String content) {
        return restored.blob(Digest.of(content.getBytes(ISO_8859_1))).isPresent();
    }

    @Test
    void imported_and_deployed_images_are_restored_and_cached_ones_are_not() throws IOException {
        lost.store("own:1", "imported", true);
        Descriptor used = lost.store("used:1", "deployed", false);
        lost.store("unused:1", "cached", false);

        restore(backup("{\"image\": \"used@%s\"}".formatted(used.digest())), true);

        assertThat(List.of("imported", "deployed", "cached"))
                .filteredOn(this::hasLayer)
                .containsExactly("imported", "deployed");
        assertThat(restored.find(Reference.parse("own:1")).orElseThrow().kept()).isTrue();
        assertThat(restored.find(Reference.parse("used:1")).orElseThrow().kept())
                .isFalse();
    }

    @Test
    void a_restore_does_not_set_a_tag_back() throws IOException {
        lost.store("app:1", "old", true);
        Descriptor newer = fresh.store("app:1", "new", true);

        restore(backup(), true);

        assertThat(restored.described(Reference.parse("app:1"))).contains(newer);
    }

    @Test
    void the_images_of_another_node_are_restored_without_their_tags() throws IOException {
        Descriptor image = lost.store("app:1", "layer", true);

        restore(backup(), false);

        assertThat(restored.find(Reference.parse("app:1"))).isEmpty();
        assertThat(restored.described(Reference.parse("app@" + image.digest()))).contains(image);
    }

    @Test
    void a_damaged_or_cut_backup_names_no_image_and_a_sound_one_still_restores() throws IOException {
        lost.store("app:1", "tulip", true);
        byte[] sound = backup();
        byte[] damaged = new String(sound, ISO_8859_1).replace("tulip", "daisy").getBytes(ISO_8859_1);

        for (byte[] bad : List.of(damaged, Arrays.copyOf(sound, sound.length - 1), Arrays.copyOf(sound, 9))) {
            assertThatThrownBy(() -> restore(bad, true)).isInstanceOf(IOException.class);
            assertThat(restored.all()).isEmpty();
        }
        restore(sound, true);

        assertThat(hasLayer("tulip")).isTrue();
    }
}
