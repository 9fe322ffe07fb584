package network.mycelium.telemetry.provider.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Collections.nCopies;
import static network.mycelium.telemetry.provider.stream.StreamCluster.assertFails;
import static network.mycelium.telemetry.provider.stream.StreamCluster.drain;
import static network.mycelium.telemetry.provider.stream.StreamCluster.texts;
import static network.mycelium.telemetry.stream.Streams.END;
import static network.mycelium.telemetry.stream.Streams.FIRST;
import static network.mycelium.telemetry.stream.Streams.LOCAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StorageFullException;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.telemetry.stream.Priority;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.telemetry.stream.StreamInfo;
import network.mycelium.telemetry.stream.StreamOptions;
import network.mycelium.telemetry.stream.StreamReader;
import network.mycelium.telemetry.stream.Streams;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalStreamsTest {
    private static final StreamOptions SMALL = new StreamOptions(Priority.HIGH, 8 << 20, Duration.ofHours(1));

    @TempDir
    Path temp;

    private StreamCluster cluster;
    private StreamService elm;

    @BeforeEach
    void open() throws IOException {
        cluster = new StreamCluster(temp);
        elm = cluster.open("elm");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private List<String> from(long offset) throws InterruptedException {
        try (StreamReader reader = elm.read(LOCAL, "doors", offset)) {
            return drain(reader);
        }
    }

    private StreamInfo info() {
        return elm.list(LOCAL).getFirst();
    }

    @Test
    void offsets_and_options_survive_a_restart() throws Exception {
        assertThat(elm.publish("doors", texts("a", ""))).isEqualTo(1);
        elm.configure("doors", SMALL);
        elm = cluster.restart("elm");
        assertThat(elm.publish("doors", texts("c"))).isEqualTo(3);
        assertThat(info().options()).isEqualTo(SMALL);
        assertThat(from(FIRST)).containsExactly("1:a", "2:", "3:c");
        assertThat(from(3)).containsExactly("3:c");
        assertThat(from(END)).isEmpty();
        assertFails(Kind.OUT_OF_RANGE, "gets the offset 4", () -> from(5));
        assertFails(Kind.INVALID, "offsets start at 1", () -> from(-2));
    }

    @Test
    void no_store_is_open_until_a_stream_is_read_or_written() throws Exception {
        assertThat(elm.look().problems()).isEmpty();
        assertThat(elm.read()).isNotEmpty();
        assertThat(cluster.stores("elm")).isEmpty();
        elm.publish("doors", texts("a"));
        elm = cluster.restart("elm");
        assertThat(info().end()).isEqualTo(2);
        elm.local.expire();
        assertThat(cluster.stores("elm")).noneMatch(StoreAdmin.Store::open);
        elm.publish("doors", texts("b"));
        assertThat(info().end()).isEqualTo(3);
        elm.deactivate();
        assertThat(cluster.stores("elm")).noneMatch(StoreAdmin.Store::open);
        assertFails(Kind.CLOSED, "stopped", () -> elm.publish("doors", texts("c")));
        assertFails(Kind.CLOSED, "stopped", () -> elm.publish("other", texts("c")));
    }

    @Test
    void concurrent_publishers_get_the_offsets_of_their_own_messages() throws Exception {
        List<Callable<String>> publishers = IntStream.range(0, 200)
                .<Callable<String>>mapToObj(i -> () -> elm.publish("doors", texts("m" + i)) + ":m" + i)
                .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<String> acknowledged = threads.invokeAll(publishers).stream()
                    .map(Future::resultNow)
                    .toList();
            assertThat(from(FIRST)).containsExactlyInAnyOrderElementsOf(acknowledged);
        }
    }

    @Test
    void a_reader_that_races_the_retention_gets_or_misses_each_offset_once() throws Exception {
        elm.configure("doors", SMALL);
        List<byte[]> largest = nCopies(4, new byte[Streams.MAX_PAYLOAD]);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                StreamReader reader = elm.read(LOCAL, "doors", FIRST)) {
            List<Future<Long>> published = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                published.add(threads.submit(() -> elm.publish("doors", largest)));
            }
            long seen = 0;
            while (seen < 160) {
                StreamBatch batch = reader.next(Duration.ofSeconds(1));
                assertThat(batch.from()).isEqualTo(seen + 1);
                seen += batch.missed() + batch.messages().size();
                assertThat(published).noneMatch(one -> one.state() == Future.State.FAILED);
            }
        }
        assertThat(info().bytes()).isBetween(SMALL.maxBytes() / 3, SMALL.maxBytes());
    }

    @Test
    void the_size_limit_deletes_by_bytes_and_a_late_reader_is_told() throws Exception {
        elm.configure("doors", SMALL);
        for (int i = 0; i < 28; i++) {
            elm.publish("doors", List.of(new byte[Streams.MAX_PAYLOAD]));
        }
        for (int i = 0; i < 4; i++) {
            elm.publish("doors", nCopies(10_000, new byte[1]));
        }
        assertThat(info().first()).isBetween(2L, 14L);
        try (StreamReader reader = elm.read(LOCAL, "doors", 1)) {
            StreamBatch batch = reader.next(Duration.ZERO);
            assertThat(batch.missed()).isEqualTo(info().first() - 1);
            assertThat(batch.messages().getFirst().offset()).isEqualTo(info().first());
        }
    }

    @Test
    void a_lower_size_limit_applies_at_once() {
        for (int i = 0; i < 12; i++) {
            elm.publish("doors", nCopies(4, new byte[Streams.MAX_PAYLOAD]));
        }
        assertThat(info().first()).isEqualTo(1);
        elm.configure("doors", SMALL);
        assertThat(info().bytes()).isBetween(SMALL.maxBytes() / 2, SMALL.maxBytes());
    }

    @Test
    void old_messages_expire_also_while_the_log_is_closed() throws Exception {
        elm.configure("doors", SMALL);
        elm.publish("doors", texts("a", "b"));
        cluster.millis.addAndGet(40 * 60_000);
        elm.publish("doors", texts("c"));
        cluster.millis.addAndGet(40 * 60_000);
        elm.local.expire();
        assertThat(from(1)).containsExactly("missed 1+2", "3:c");
        elm = cluster.restart("elm");
        assertThat(info().first()).isEqualTo(3);
        cluster.millis.addAndGet(40 * 60_000);
        assertThat(info().first()).isEqualTo(4);
        assertThat(from(3)).containsExactly("missed 3+1");
    }

    @Test
    void a_clock_that_was_set_back_deletes_no_young_message() throws Exception {
        elm.publish("doors", texts("young"));
        long now = cluster.millis.getAndSet(0);
        elm.publish("doors", texts("a", "b", "c"));
        cluster.millis.set(now);
        elm.local.expire();
        assertThat(from(1)).hasSize(4);
    }

    @Test
    void a_removed_stream_continues_its_offsets() throws Exception {
        elm.publish("doors", texts("a", "b"));
        try (StreamReader reader = elm.read(LOCAL, "doors", FIRST)) {
            elm.remove("doors");
            assertFails(Kind.NOT_FOUND, "no stream doors", () -> drain(reader));
        }
        assertThat(cluster.stores("elm")).extracting(StoreAdmin.Store::name).containsExactly("streams");
        elm = cluster.restart("elm");
        assertThat(elm.list(LOCAL)).isEmpty();
        elm.publish("doors", texts("c"));
        assertThat(from(2)).containsExactly("missed 2+1", "3:c");
    }

    @Test
    void a_full_disk_refuses_messages_and_keeps_the_earlier_ones_readable() throws Exception {
        elm.publish("doors", texts("a"));
        cluster.diskFault = Optional.of(new StorageFullException("The disk is full.", null));
        assertFails(Kind.STORAGE, "The disk is full.", () -> elm.publish("doors", texts("lost")));
        assertFails(Kind.STORAGE, "The disk is full.", () -> elm.publish("other", texts("lost")));
        assertThat(from(FIRST)).containsExactly("1:a");
        assertThat(elm.list(LOCAL))
                .singleElement()
                .matches(info -> info.problem().contains("full"));
        assertThat(elm.look().problems()).singleElement().asString().contains("doors", "The disk is full.");
        cluster.diskFault = Optional.empty();
        assertThat(elm.publish("doors", texts("b"))).isEqualTo(2);
        assertThat(elm.look().problems()).isEmpty();
    }

    @Test
    void a_log_is_opened_again_after_a_failed_sync() throws Exception {
        elm.publish("doors", texts("a"));
        cluster.diskFault = Optional.of(new StorageException("The sync failed.", null));
        assertFails(Kind.STORAGE, "The sync failed.", () -> elm.publish("doors", texts("lost")));
        assertThat(cluster.stores("elm")).noneMatch(StoreAdmin.Store::open);
        cluster.diskFault = Optional.empty();
        elm.publish("doors", texts("b"));
        assertThat(from(FIRST)).containsExactly("1:a", "2:b");
    }

    private void damage(String store, String text) throws Exception {
        cluster.stop("elm");
        try (Stream<Path> files = Files.list(temp.resolve("elm/telemetry").resolve(store))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".log")).toList()) {
                Files.writeString(
                        file, Files.readString(file, ISO_8859_1).replace(text, "?".repeat(text.length())), ISO_8859_1);
            }
        }
        elm = cluster.open("elm");
    }

    @Test
    void a_damaged_message_counts_as_missed() throws Exception {
        texts("first", "second", "third").forEach(text -> elm.publish("doors", List.of(text)));
        damage("stream-doors", "second");
        assertThat(from(FIRST)).containsExactly("1:first", "missed 2+1", "3:third");
    }

    @Test
    void a_damaged_catalog_is_reported_and_not_overwritten() throws Exception {
        elm.publish("doors", texts("a"));
        damage("streams", "doors");
        assertFails(Kind.STORAGE, "Streams are unavailable", () -> elm.publish("doors", texts("b")));
        assertThat(elm.look().problems()).singleElement().asString().contains("storage remove");
    }

    @Test
    void input_past_a_limit_is_refused_and_creates_nothing() {
        for (String name : List.of("", "Doors", "../x", "-a", "a b", "x".repeat(49))) {
            assertFails(Kind.INVALID, "Invalid stream name", () -> elm.publish(name, texts("a")));
        }
        assertFails(Kind.INVALID, "no message", () -> elm.publish("a", List.of()));
        assertFails(Kind.LIMIT, "256 KiB", () -> elm.publish("a", List.of(new byte[Streams.MAX_PAYLOAD + 1])));
        assertFails(Kind.LIMIT, "1024 KiB", () -> elm.publish("a", nCopies(5, new byte[Streams.MAX_PAYLOAD])));
        assertFails(Kind.LIMIT, "10000 messages", () -> elm.publish("a", nCopies(10_001, new byte[0])));
        assertFails(Kind.NOT_FOUND, "no member oak", () -> elm.list("oak"));
        assertThat(cluster.stores("elm")).isEmpty();
    }

    @Test
    void the_number_of_streams_is_limited() {
        for (int i = 0; i < LocalStreams.MAX_STREAMS; i++) {
            elm.configure("s" + i, SMALL);
        }
        assertFails(Kind.LIMIT, "64 streams", () -> elm.publish("more", texts("a")));
        elm.remove("s0");
        assertThat(elm.publish("x".repeat(48), texts("a"))).isEqualTo(1);
    }
}
