package network.mycelium.containers.provider.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ImageReplicatorTest {
    /// By SHA-256 over the node and the image, the lowest first.
    @Test
    void the_keepers_are_those_that_nodes_of_earlier_releases_choose() {
        assertThat(ImageReplicator.keepers("nginx:1", List.of("alder", "birch", "cedar", "elm", "oak")))
                .containsExactly("birch", "alder", "elm");
    }
}
