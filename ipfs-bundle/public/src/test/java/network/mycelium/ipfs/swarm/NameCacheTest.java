package network.mycelium.ipfs.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.NameRecord;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;

class NameCacheTest {
    private static final PeerId NAME = PeerId.ofPublicKey(new byte[64]);

    private final Deque<NameRecord> responses = new ArrayDeque<>();
    private Instant now = Instant.EPOCH;
    private final NameCache cache = new NameCache((_, _) -> Optional.of(responses.pop()), () -> now);

    private static NameRecord record(int sequence) {
        return new NameRecord(
                "/ipfs/" + sequence, sequence, Instant.ofEpochSecond(1_000), Duration.ofSeconds(10), new byte[] {
                    (byte) sequence
                });
    }

    private long sequenceAt(int second) throws IOException {
        now = Instant.ofEpochSecond(second);
        return cache.find(NAME, Duration.ZERO).orElseThrow().sequence();
    }

    @Test
    void a_record_is_cached_for_its_ttl_and_an_older_one_never_replaces_it() throws IOException {
        responses.addAll(List.of(record(2), record(1), record(3)));
        assertThat(List.of(sequenceAt(0), sequenceAt(9))).containsOnly(2L);
        assertThat(responses).hasSize(2);
        assertThat(sequenceAt(10)).isEqualTo(2);
        assertThat(sequenceAt(20)).isEqualTo(3);
    }
}
