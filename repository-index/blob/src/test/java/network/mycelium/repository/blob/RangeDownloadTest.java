package network.mycelium.repository.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.node.Fakes;
import network.mycelium.repository.blob.BlobProtocol.Answer;
import network.mycelium.repository.blob.BlobProtocol.Request;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The contract for files of which only the whole digest is known. [BlobFetcherTest] has that for listed chunks.
@Timeout(300)
class RangeDownloadTest {
    private static final BlobProtocol PROTOCOL = new BlobProtocol("/test/blobs/1", 1L << 40, Set.of(32, 64));
    private static final String DIGEST = "ab".repeat(64);

    @TempDir
    Path temp;

    private final MemoryNetwork network = new MemoryNetwork(
            1, new Conditions(Duration.ZERO, Duration.ofMillis(1), 0, 1_000_000_000, Duration.ofSeconds(1)));
    private final List<Presence.Present> present = new ArrayList<>();
    private final AtomicInteger hosts = new AtomicInteger();
    private final MemoryHost asker = host();
    private final Sink sink = new Sink();
    private byte[] file = random(6 * BlobProtocol.MAX_LENGTH + 17);
    /// The bytes before [#file], which the sink has already.
    private long start;

    private class Sink implements BlobSink {
        final ByteArrayOutputStream content = new ByteArrayOutputStream();
        byte[] stored;

        @Override
        public long size() {
            return start + content.size();
        }

        @Override
        public void append(InputStream bytes) throws IOException {
            bytes.transferTo(content);
        }

        @Override
        public boolean commit() {
            stored = Arrays.equals(content.toByteArray(), file) ? content.toByteArray() : null;
            discard();
            return stored != null;
        }

        @Override
        public void discard() {
            content.reset();
        }
    }

    private interface BeforeChunk {
        void run(int number) throws IOException;
    }

    @AfterEach
    void close() {
        network.close();
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(7).nextBytes(bytes);
        return bytes;
    }

    private byte[] wrong() {
        byte[] wrong = file.clone();
        for (int at = 0; at < wrong.length; at += BlobProtocol.MAX_LENGTH) {
            wrong[at] ^= 1;
        }
        return wrong;
    }

    private MemoryHost host() {
        byte[] seed = ByteBuffer.allocate(NodeKey.SEED_SIZE)
                .putInt(hosts.incrementAndGet())
                .array();
        return network.host(new NodeKey(seed).peerId());
    }

    private MemoryHost connected(ProtocolHandler handler) throws IOException {
        MemoryHost host = host();
        host.handle(PROTOCOL.id(), handler);
        asker.connect(host.id(), List.<Multiaddr>of());
        return host;
    }

    private MemoryHost member(ProtocolHandler handler) throws IOException {
        MemoryHost host = connected(handler);
        present.add(new Presence.Present(host.id(), host.addresses(), Duration.ZERO, new byte[0]));
        return host;
    }

    private ProtocolHandler serving(byte[] content) {
        return serving(content, _ -> {});
    }

    /// @param before is called with 1 before the member sends its first chunk
    private ProtocolHandler serving(byte[] content, BeforeChunk before) {
        var chunks = new AtomicInteger();
        return stream -> {
            for (Request request; (request = PROTOCOL.readRequest(stream.input())) != null; ) {
                if (request.length() > 0) {
                    before.run(chunks.incrementAndGet());
                }
                announce(stream);
                if (request.length() > 0) {
                    stream.write(content, (int) (request.offset() - start), request.length());
                }
            }
        };
    }

    private void announce(Stream stream) throws IOException {
        BlobProtocol.write(stream, new Answer(start + file.length, Optional.empty(), new BitSet()));
    }

    /// No request times out during a test.
    private BlobFetcher fetcher(Duration hurry) {
        Presence presence = Fakes.of(Presence.class, Map.of("present", _ -> present));
        return new BlobFetcher(PROTOCOL, asker, presence, temp, Duration.ofHours(1), hurry);
    }

    private BlobFetcher fetcher() {
        return fetcher(Duration.ofMillis(50));
    }

    private void assertFetched(BlobFetcher fetcher) throws IOException {
        fetcher.fetch(DIGEST, start + file.length, sink);
        assertThat(sink.stored).isEqualTo(file);
    }

    private long bytesFrom(MemoryHost member) {
        return asker.connection(member.id()).orElseThrow().bytesIn();
    }

    /// No member sends its first chunk before each was asked for one.
    private static BeforeChunk together(Phaser all) {
        return number -> {
            if (number == 1) {
                all.arriveAndAwaitAdvance();
            }
        };
    }

    @Test
    void chunks_come_from_several_members_at_once() throws IOException {
        var all = new Phaser(2);
        List<MemoryHost> members = List.of(member(serving(file, together(all))), member(serving(file, together(all))));

        assertFetched(fetcher(Duration.ofHours(1)));

        assertThat(members).allSatisfy(member -> assertThat(bytesFrom(member)).isGreaterThan(BlobProtocol.MAX_LENGTH));
    }

    @Test
    void a_file_of_several_ranges_leaves_nothing_on_disk() throws IOException {
        file = random(RangeDownload.RANGE + 5);
        member(serving(file));

        assertFetched(fetcher());

        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void a_download_resumes_beyond_4_gib() throws IOException {
        start = 5L << 30;
        member(serving(file));

        assertFetched(fetcher());
    }

    @Test
    void a_lying_member_does_not_spoil_the_download() throws IOException {
        var all = new Phaser(2);
        member(serving(wrong(), together(all)));
        member(serving(file, together(all)));

        assertFetched(fetcher(Duration.ofHours(1)));
    }

    @Test
    void a_member_that_alone_sent_a_wrong_file_is_not_asked_again() throws IOException {
        var sent = new AtomicInteger();
        member(serving(wrong(), sent::set));
        BlobFetcher fetcher = fetcher();
        assertThatThrownBy(() -> fetcher.fetch(DIGEST, file.length, sink))
                .isInstanceOf(BlobUnavailableException.class)
                .hasMessageContaining("does not match its digest");
        int before = sent.get();
        member(serving(file));

        assertFetched(fetcher);

        assertThat(sent).hasValue(before);
    }

    @Test
    void a_member_is_not_blamed_for_the_bytes_of_an_earlier_download() throws IOException {
        sink.content.write(wrong(), 0, 100);
        member(serving(file));

        assertFetched(fetcher());
    }

    @Test
    void the_chunks_of_a_stalled_member_come_from_another() throws IOException {
        var stalled = new CompletableFuture<Void>();
        member(stream -> {
            PROTOCOL.readRequest(stream.input());
            announce(stream);
            PROTOCOL.readRequest(stream.input());
            stalled.complete(null);
            stream.input().transferTo(OutputStream.nullOutputStream());
        });
        member(serving(file, _ -> stalled.join()));

        assertFetched(fetcher());
    }

    @Test
    void the_chunks_of_a_member_that_leaves_come_from_another() throws IOException {
        var left = new CompletableFuture<Void>();
        member(serving(file, number -> {
            if (number == 2) {
                left.complete(null);
                throw new IOException("gone");
            }
        }));
        member(serving(file, _ -> left.join()));

        assertFetched(fetcher());
    }

    @Test
    void the_sink_keeps_the_complete_ranges_when_the_only_member_leaves() throws IOException {
        file = random(RangeDownload.RANGE + 5);
        member(serving(file, number -> {
            if (number > RangeDownload.RANGE / BlobProtocol.MAX_LENGTH) {
                throw new IOException("gone");
            }
        }));

        assertThatThrownBy(() -> fetcher().fetch(DIGEST, file.length, sink))
                .isInstanceOf(BlobUnavailableException.class);

        assertThat(sink.size()).isEqualTo(RangeDownload.RANGE);
    }

    @Test
    void a_connected_peer_that_is_no_member_is_not_asked() throws IOException {
        connected(serving(file));

        assertThatThrownBy(() -> fetcher().fetch(DIGEST, file.length, sink)).hasMessageContaining("no member is there");
    }

    @Test
    void a_failure_of_the_sink_reaches_the_caller() throws IOException {
        member(serving(file));
        var full = new IOException("no space");
        var failing = new Sink() {
            @Override
            public void append(InputStream bytes) throws IOException {
                throw full;
            }
        };

        assertThatThrownBy(() -> fetcher().fetch(DIGEST, file.length, failing)).isSameAs(full);
    }
}
