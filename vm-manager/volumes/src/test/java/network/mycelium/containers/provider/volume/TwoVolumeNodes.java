package network.mycelium.containers.provider.volume;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentCopies.Whereabouts;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Two nodes with real file systems, which share simulated storage and coordination.
public abstract class TwoVolumeNodes {
    public static final Deployment DEPLOYMENT = Document.parse("""
            {"name": "db", "image": "redis",
             "volumes": [{"kind": "network", "source": "data", "target": "/data", "encrypted": false}]}""").deployment();

    static final PeerId HOLDER = PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA");

    @TempDir
    public Path temp;

    public final Facts facts = new Facts();
    public final List<Contents> all = new CopyOnWriteArrayList<>();
    public Volumes one;
    public Volumes other;

    /// Of one node, which finds what others have that are up.
    public final class Contents implements ContentStore {
        public final Map<String, byte[]> own = new ConcurrentHashMap<>();
        volatile int added;
        public volatile boolean up = true;
        volatile boolean full;

        @Override
        public ContentHolder holder(String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> holders(String prefix) {
            throw new UnsupportedOperationException();
        }

        @Override
        public byte[] block(Cid cid) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Entry stat(String path) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Entry> list(String path) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Cid cidOf(Path path) {
            throw new UnsupportedOperationException();
        }

        @Override
        public synchronized Cid add(InputStream content) throws IOException {
            if (!up) {
                throw new IllegalStateException("The node ends");
            }
            if (full) {
                throw new IOException("The quota is used up");
            }
            added++;
            byte[] bytes = content.readAllBytes();
            Cid cid = Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, bytes));
            own.put("/ipfs/" + cid, bytes);
            return cid;
        }

        @Override
        public InputStream open(String path) throws IOException {
            return new ByteArrayInputStream(all.stream()
                    .filter(node -> node.up && node.own.containsKey(path))
                    .findFirst()
                    .orElseThrow(() -> new IOException("Nobody has " + path))
                    .own
                    .get(path));
        }

        @Override
        public void writeTo(String path, Path target) throws IOException {
            try (InputStream in = open(path)) {
                Files.copy(in, target);
            }
        }

        @Override
        public void pin(Cid root) throws IOException {
            String path = "/ipfs/" + root;
            if (full && !own.containsKey(path)) {
                throw new IOException("The quota is used up");
            }
            try (InputStream in = open(path)) {
                own.put(path, in.readAllBytes());
            }
        }

        @Override
        public boolean unpin(Cid root) {
            return own.remove("/ipfs/" + root) != null;
        }
    }

    @BeforeEach
    void nodes() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        assumeTrue(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
        one = node("oak", Duration.ofMillis(100));
        other = node("elm", Duration.ofMillis(100));
    }

    public Volumes node(String name, Duration interval) {
        var volumes = new Volumes(
                temp.resolve(name), 16 << 20, interval, new Sealed(), () -> "id-%s %s".formatted(name, name));
        var contents = new Contents();
        all.add(contents);
        volumes.contents = contents;
        volumes.coordination = facts;
        return volumes;
    }

    public static Path data(Held held) {
        return held.mounts().getFirst().source();
    }

    /// What all nodes are told of the volume.
    public String[] told() {
        return facts.text("containers/volumes/db_data").split(" ");
    }

    /// Until all nodes are told of an archive that has it: after one that took long a volume rests ten times as long.
    public void write(Held held, String text) throws IOException {
        Files.writeString(data(held).resolve("file"), text);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> all.stream()
                        .map(node -> node.own.get("/ipfs/" + told()[0]))
                        .anyMatch(archive ->
                                archive != null && new String(archive, StandardCharsets.ISO_8859_1).contains(text)));
    }

    public static ContentCopies copiesAt(Contents node) {
        return Fakes.of(
                ContentCopies.class,
                Map.of(
                        "find",
                        given -> new Whereabouts(
                                1,
                                node.up && node.own.containsKey("/ipfs/" + given.getFirst())
                                        ? List.of(HOLDER)
                                        : List.of())));
    }
}
