package network.mycelium.containers.machines.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InputRecordTest {
    private final InputRecord record = new InputRecord();
    private final List<Integer> diverted = new ArrayList<>();

    private boolean accept(int number, int bytes) {
        return record.accept(ByteBuffer.allocate(bytes).putInt(0, number));
    }

    @Test
    void the_packets_of_the_last_pause_and_all_later_ones_follow_the_vm_in_order() {
        record.record(true);
        accept(1, 60);
        record.record(false);
        accept(2, 60);
        record.record(true);
        assertThat(accept(3, 60)).isTrue();
        assertThat(accept(4, 60)).isTrue();

        record.divert(packet -> diverted.add(packet.getInt()));

        assertThat(accept(5, 60)).isFalse();
        assertThat(diverted).containsExactly(3, 4, 5);
    }

    @Test
    void a_long_pause_records_a_limited_number_of_bytes() {
        record.record(true);
        for (int i = 0; i < 1_000; i++) {
            assertThat(accept(i, 1_024)).isTrue();
        }

        record.divert(packet -> diverted.add(packet.getInt()));

        assertThat(diverted).hasSize(InputRecord.MAX_BYTES / 1_024).startsWith(0);
    }
}
