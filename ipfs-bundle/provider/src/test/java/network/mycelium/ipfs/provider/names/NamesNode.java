package network.mycelium.ipfs.provider.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.ipfs.provider.TestNode;
import network.mycelium.ipfs.provider.names.FileService.Wait;
import network.mycelium.ipfs.replication.mfs.MfsPath;
import network.mycelium.ipfs.replication.mfs.TreeEdit.Write;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.provider.stores.TestStores;

/// A node with names and files, in a network in memory.
final class NamesNode {
    final TestNode node;
    final TestStores stores;
    final IpfsNames names;

    NamesNode(MemoryNetwork network, Path directory) {
        this(network, directory, 1 << 30);
    }

    NamesNode(MemoryNetwork network, Path directory, long quota) {
        node = new TestNode(network, directory.resolve("blocks"), quota);
        stores = TestStores.in(directory.resolve("names"), "ipfs");
        names = new IpfsNames(node.ipfs, stores.stores(), () -> false);
        names.activate();
    }

    void write(String path, String text, Wait wait) throws IOException {
        names.files()
                .write(
                        MfsPath.parse(path),
                        new ByteArrayInputStream(text.getBytes(UTF_8)),
                        OptionalLong.empty(),
                        new Write(0, true, true, true, 1, Optional.empty()),
                        wait);
    }

    /// Uses only local blocks.
    String read(String path) throws IOException {
        var text = new ByteArrayOutputStream();
        names.files().readFile(path, 0, OptionalLong.empty(), Duration.ZERO, _ -> text);
        return text.toString(UTF_8);
    }

    void stop() throws IOException, InterruptedException {
        names.deactivate();
        stores.close();
        node.close();
    }
}
