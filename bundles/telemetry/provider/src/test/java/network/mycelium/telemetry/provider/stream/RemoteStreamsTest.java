package network.mycelium.telemetry.provider.stream;

import static java.util.Collections.nCopies;
import static network.mycelium.telemetry.provider.stream.StreamCluster.assertFails;
import static network.mycelium.telemetry.provider.stream.StreamCluster.drain;
import static network.mycelium.telemetry.provider.stream.StreamCluster.texts;
import static network.mycelium.telemetry.stream.Streams.END;
import static network.mycelium.telemetry.stream.Streams.FIRST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.telemetry.core.stream.SendWindows;
import network.mycelium.telemetry.core.wire.StreamRead;
import network.mycelium.telemetry.core.wire.StreamRequest;
import network.mycelium.telemetry.core.wire.StreamResponse;
import network.mycelium.telemetry.stream.Priority;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.telemetry.stream.StreamOptions;
import network.mycelium.telemetry.stream.StreamReader;
import network.mycelium.telemetry.stream.Streams;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The node oak reads the streams of elm.
class RemoteStreamsTest {
    /// A stored record of 1 KiB.
    private static final byte[] KIB = new byte[1016];

    private StreamCluster cluster;
    private StreamService elm;
    private StreamService oak;

    @BeforeEach
    void open(@TempDir Path temp) throws IOException {
        cluster = new StreamCluster(temp);
        elm = cluster.open("elm");
        oak = cluster.open("oak");
        elm.publish("doors", texts("a", "b"));
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    @Test
    void a_member_lists_and_reads_from_an_offset() throws Exception {
        assertThat(oak.list("elm")).isEqualTo(elm.list("elm"));
        assertThat(drain(oak.read("elm", "doors", FIRST))).containsExactly("1:a", "2:b");
        assertThat(drain(oak.read("elm", "doors", 2))).containsExactly("2:b");
        assertFails(Kind.OUT_OF_RANGE, "elm: The offset 9", () -> oak.read("elm", "doors", 9));
        assertFails(Kind.NOT_FOUND, "elm: There is no stream", () -> oak.read("elm", "gates", FIRST));
    }

    @Test
    void the_smallest_and_the_largest_messages_fit_into_a_response() throws Exception {
        for (int i = 0; i < 4; i++) {
            elm.publish("doors", nCopies(10_000, new byte[0]));
        }
        elm.publish("doors", nCopies(4, new byte[Streams.MAX_PAYLOAD]));
        assertThat(drain(oak.read("elm", "doors", 3))).hasSize(40_004);
    }

    private static FutureTask<StreamBatch> waiting(StreamReader reader) {
        var next = new FutureTask<>(() -> reader.next(Duration.ofDays(1)));
        Thread thread = Thread.ofVirtual().start(next);
        await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        return next;
    }

    @Test
    void waiting_readers_get_a_new_message_and_learn_of_a_removal() throws Exception {
        for (StreamService node : List.of(elm, oak)) {
            elm.publish("doors", texts("old"));
            try (StreamReader reader = node.read("elm", "doors", END)) {
                FutureTask<StreamBatch> next = waiting(reader);
                long offset = elm.publish("doors", texts("new"));
                assertThat(next.get().messages()).singleElement().matches(one -> one.offset() == offset);
                FutureTask<StreamBatch> last = waiting(reader);
                elm.remove("doors");
                assertThat(last)
                        .failsWithin(Duration.ofMinutes(1))
                        .withThrowableThat()
                        .withMessageContaining("doors");
            }
        }
    }

    @Test
    void closing_ends_a_waiting_remote_reader() {
        StreamReader reader = oak.read("elm", "doors", END);
        FutureTask<StreamBatch> next = waiting(reader);
        reader.close();
        assertThat(next).failsWithin(Duration.ofMinutes(1)).withThrowableThat().withMessageContaining("is closed");
    }

    @Test
    void a_reader_resumes_after_a_lost_connection_and_after_a_restart() throws Exception {
        StreamReader reader = oak.read("elm", "doors", FIRST);
        assertThat(drain(reader)).hasSize(2);
        elm.publish("doors", texts("c"));
        cluster.host("oak").disconnect(StreamCluster.id("elm"));
        assertThat(drain(reader)).containsExactly("3:c");
        elm.publish("doors", texts("d"));
        cluster.stop("elm");
        assertFails(Kind.UNREACHABLE, "The streams of elm are unreachable", () -> drain(reader));
        List<String> notes = new ArrayList<>();
        var reconnecting = new ReconnectingReader(reader, notes::add);
        assertThat(reconnecting.next(Duration.ZERO).messages()).isEmpty();
        cluster.open("elm");
        assertThat(reconnecting.next(Duration.ZERO).messages()).singleElement().matches(one -> one.offset() == 4);
        assertThat(notes).singleElement().asString().endsWith("Retrying from offset 4.");
    }

    @Test
    void a_slow_reader_delays_nobody_holds_one_batch_and_is_told_what_it_missed() throws Exception {
        elm.publish("bulk", nCopies(1000, KIB));
        StreamReader slow = oak.read("elm", "bulk", FIRST);
        cluster.bytesRead.set(0);
        assertThat(slow.next(Duration.ZERO).messages()).hasSize(256);
        for (int i = 0; i < 9; i++) {
            elm.publish("bulk", nCopies(1000, KIB));
        }
        assertThat(cluster.bytesRead).hasValue(SendWindows.FULL);
        StreamReader fast = oak.read("elm", "bulk", END);
        for (int i = 0; i < 10; i++) {
            elm.publish("bulk", nCopies(1000, KIB));
            assertThat(drain(fast)).hasSize(1000);
        }
        long first = elm.list(Streams.LOCAL).getFirst().first();
        StreamBatch batch = slow.next(Duration.ZERO);
        assertThat(batch.missed()).isPositive().isEqualTo(first - 257);
        assertThat(batch.messages().getFirst().offset()).isEqualTo(first);
    }

    private void backlog(String name, Priority priority) {
        elm.configure(name, new StreamOptions(priority, 8 << 20, Duration.ofDays(1)));
        elm.publish(name, nCopies(1000, KIB));
    }

    /// Reads a batch and sends no receipt, as if the batch were still on a slow link.
    private Stream inTransit(String name) throws IOException {
        Stream stream = cluster.host("oak").open(StreamCluster.id("elm"), StreamProtocol.ID);
        var read = StreamRead.newBuilder().setName(name).setOffset(1);
        Delimited.write(stream, StreamRequest.newBuilder().setRead(read).build().toByteArray());
        assertThat(StreamResponse.parseFrom(Delimited.read(stream.input(), StreamProtocol.MAX_RESPONSE))
                        .getEntriesList())
                .isNotEmpty();
        return stream;
    }

    private static int batchSize(StreamService node, String name) throws InterruptedException {
        try (StreamReader reader = node.read("elm", name, FIRST)) {
            return reader.next(Duration.ZERO).messages().size();
        }
    }

    @Test
    void an_urgent_backlog_shrinks_the_batches_of_lower_priorities_for_that_member_only() throws Exception {
        backlog("critical", Priority.CRITICAL);
        backlog("high", Priority.HIGH);
        backlog("normal", Priority.NORMAL);
        backlog("low", Priority.LOW);
        try (var _ = inTransit("critical")) {
            assertThat(batchSize(oak, "high")).isEqualTo(64);
            assertThat(batchSize(oak, "normal")).isEqualTo(16);
            assertThat(batchSize(oak, "low")).isEqualTo(4);
            assertThat(batchSize(cluster.open("ash"), "low")).isEqualTo(256);
        }
    }

    @Test
    void an_urgent_message_passes_bulk_data_that_waits_for_the_link() throws Exception {
        backlog("low", Priority.LOW);
        FutureTask<StreamBatch> queued;
        try (var _ = inTransit("low")) {
            queued = waiting(oak.read("elm", "low", FIRST));
            assertThat(batchSize(oak, "doors")).isEqualTo(2);
            assertThat(queued).isNotDone();
        }
        assertThat(queued.get().messages()).isNotEmpty();
    }

    @Test
    void a_member_that_loses_its_access_is_refused() throws Exception {
        StreamReader reader = oak.read("elm", "doors", FIRST);
        cluster.certify("oak", Access.RESTRICTED);
        assertFails(Kind.DENIED, "read-only access", () -> drain(reader));
        assertFails(Kind.DENIED, "read-only access", () -> oak.list("elm"));
    }

    @Test
    void the_readers_of_a_member_are_limited() {
        for (int i = 0; i < StreamServer.READERS_PER_PEER; i++) {
            oak.read("elm", "doors", FIRST);
        }
        assertFails(Kind.LIMIT, "64 per member", () -> oak.read("elm", "doors", FIRST));
    }

    @Test
    void an_invalid_request_ends_only_its_own_libp2p_stream() throws Exception {
        for (byte[] request : List.of(new byte[] {-1, -1}, new byte[StreamProtocol.MAX_REQUEST + 1])) {
            try (Stream stream = cluster.host("oak").open(StreamCluster.id("elm"), StreamProtocol.ID)) {
                Delimited.write(stream, request);
                assertThatIOException().isThrownBy(() -> Delimited.read(stream.input(), 1000));
            }
        }
        assertThat(batchSize(oak, "doors")).isEqualTo(2);
    }
}
