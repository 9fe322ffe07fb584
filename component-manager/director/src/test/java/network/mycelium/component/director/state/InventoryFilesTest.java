package network.mycelium.component.director.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.component.director.member.Members;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InventoryFilesTest {
    /// An envelope is its payload, and counts as signed by the node that it describes.
    private static final class Unsigned implements Envelopes {
        @Override
        public PeerId self() {
            return PeerId.parse(Members.id(0));
        }

        @Override
        public byte[] seal(String domain, byte[] type, byte[] payload) {
            return payload;
        }

        @Override
        public Opened open(String domain, byte[] envelope) {
            return new Opened(PeerId.parse(Inventory.parse(envelope).peer()), new byte[] {1}, envelope);
        }
    }

    @TempDir
    Path directory;

    private InventoryFiles files() {
        return new InventoryFiles(directory, new Unsigned());
    }

    private static Inventory inventory(int node, long version) {
        return new Inventory(Members.id(node), "oak", version, List.of(), Map.of());
    }

    private static void receive(InventoryFiles files, Inventory inventory) throws IOException {
        files.received(inventory, inventory.toBytes());
    }

    @Test
    void a_replay_does_not_replace_the_newest_file_even_after_a_restart() throws IOException {
        receive(files(), inventory(1, 5));
        InventoryFiles restarted = files();
        assertThat(restarted.read()).containsExactly(inventory(1, 5));
        receive(restarted, inventory(1, 4));
        assertThat(directory.resolve(Members.id(1)))
                .hasBinaryContent(inventory(1, 5).toBytes());
    }

    @Test
    void a_peer_gets_only_the_inventories_that_it_lacks() throws IOException {
        InventoryFiles files = files();
        files.write(inventory(0, 2));
        receive(files, inventory(1, 5));
        receive(files, inventory(2, 1));
        assertThat(files.newerThan(Map.of(Members.id(0), 1L, Members.id(1), 5L)))
                .map(Inventory::parse)
                .containsExactlyInAnyOrder(inventory(0, 2), inventory(2, 1));
    }

    @Test
    void an_inventory_beyond_the_limit_of_all_is_refused_and_not_stored() throws IOException {
        InventoryFiles files = files();
        receive(files, inventory(1, 1));
        assertThatThrownBy(() -> files.received(inventory(2, 1), new byte[64 << 20]))
                .hasMessageContaining("more than 64 MiB");
        assertThat(files().read()).containsExactly(inventory(1, 1));
    }
}
