package network.mycelium.repository.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import network.mycelium.repository.BundleRef.Chunk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransferTest {
    @TempDir
    Path temp;

    @Test
    void a_chunk_that_keeps_coming_is_requested_again_only_from_a_much_faster_source() throws IOException {
        Duration hurry = Duration.ofSeconds(1);
        try (var transfer = new Transfer(List.of(new Chunk("00", 1 << 20)), temp.resolve("partial"), hurry)) {
            for (String source : List.of("slow", "other")) {
                transfer.begin(source);
                transfer.offers(source, BitSet.valueOf(new long[] {1}), new BitSet());
            }
            assertThat(transfer.next("slow")).isZero();
            long asked = System.nanoTime();
            await().until(() -> System.nanoTime() - asked > hurry.toNanos());

            transfer.received("slow", 500_000);
            assertThat(transfer.next("other")).isEqualTo(Transfer.NOTHING);

            transfer.received("other", 5_000_000);
            assertThat(transfer.next("other")).isZero();
        }
    }
}
