package network.mycelium.containers.images.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.fetch.Members;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.unpack.UnpackRules;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.node.Fakes;
import network.mycelium.repository.blob.BlobFetcher;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Layers come from members of this and of earlier releases.
@Timeout(300)
class ImageBlobsTest {
    @TempDir
    Path temp;

    private final MemoryNetwork network = new MemoryNetwork(
            1, new Conditions(Duration.ZERO, Duration.ofMillis(1), 0, 1_000_000_000, Duration.ofSeconds(1)));
    private final List<Presence.Present> present = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final AtomicInteger hosts = new AtomicInteger();
    /// Streams of `/mycelium/images/1`.
    private final AtomicInteger lookups = new AtomicInteger();

    private final MemoryHost asker = host();
    private final byte[] layer = new byte[3 << 20];
    private Digest digest;

    private record StreamLink(Stream stream, InputStream in, OutputStream out) implements Member.Link {
        @Override
        public void close() {
            stream.close();
        }
    }

    @BeforeEach
    void a_layer() {
        new Random(7).nextBytes(layer);
        digest = Digest.of(layer);
    }

    @AfterEach
    void close() {
        network.close();
    }

    private MemoryHost host() {
        byte[] seed = ByteBuffer.allocate(NodeKey.SEED_SIZE)
                .putInt(hosts.incrementAndGet())
                .array();
        return network.host(new NodeKey(seed).peerId());
    }

    /// A member that has the layer.
    private ImageStore member(boolean isEarlierRelease) throws IOException {
        MemoryHost host = host();
        var store = new ImageStore(temp.resolve("member" + hosts.get()), 1 << 30, UnpackRules.USUAL);
        store.put(layer, digest);
        host.handle(Member.PROTOCOL, stream -> new ImageServer(store).serve(stream.input(), stream.output()));
        if (!isEarlierRelease) {
            host.handle(ImageBlobs.ID, ImageBlobs.server(store));
        }
        asker.connect(host.id(), List.<Multiaddr>of());
        present.add(new Presence.Present(host.id(), host.addresses(), Duration.ZERO, new byte[0]));
        members.add(() -> {
            lookups.incrementAndGet();
            Stream stream = asker.open(host.id(), Member.PROTOCOL);
            return new StreamLink(stream, stream.input(), stream.output());
        });
        return store;
    }

    private Path fetch(long quota) throws IOException {
        Presence presence = Fakes.of(Presence.class, Map.of("present", _ -> present));
        var blobs = new BlobFetcher(ImageBlobs.PROTOCOL, asker, presence, temp.resolve("ranges"));
        var store = new ImageStore(temp.resolve("asker"), quota, UnpackRules.USUAL);
        new Fetcher(store, List.of(new Members(new MemberImages(() -> members, List::of, Optional.of(blobs)))))
                .fetch(Reference.parse("web:1"), new Descriptor("layer", digest, layer.length));
        return store.blob(digest).orElseThrow();
    }

    @Test
    void a_layer_comes_over_the_blob_protocol() throws IOException {
        member(false);

        assertThat(fetch(1 << 30)).hasBinaryContent(layer);
        assertThat(lookups).as("only the question whether it has the layer").hasValue(1);
    }

    @Test
    void a_layer_with_a_sha512_digest_comes_over_the_blob_protocol() throws Exception {
        MessageDigest sha512 = MessageDigest.getInstance("SHA-512");
        sha512.update(layer);
        digest = Digest.of(sha512);
        member(false);

        assertThat(fetch(1 << 30)).hasBinaryContent(layer);
        assertThat(lookups).hasValue(1);
    }

    @Test
    void a_layer_comes_from_a_member_of_an_earlier_release() throws IOException {
        member(true);

        assertThat(fetch(1 << 30)).hasBinaryContent(layer);
    }

    @Test
    void a_damaged_copy_on_the_first_member_does_not_stop_the_download() throws IOException {
        Files.write(member(false).blob(digest).orElseThrow(), new byte[layer.length]);
        member(false);

        assertThat(fetch(1 << 30)).hasBinaryContent(layer);
    }

    @Test
    void a_layer_counts_against_the_quota() throws IOException {
        member(false);

        assertThatThrownBy(() -> fetch(layer.length / 2))
                .isInstanceOf(ImageFault.class)
                .hasMessageStartingWith("There is no room for the image");
    }
}
