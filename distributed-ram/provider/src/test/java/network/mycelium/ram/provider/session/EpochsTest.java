package network.mycelium.ram.provider.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class EpochsTest {
    @Test
    void a_guest_runs_three_times_as_long_as_its_pages_are_compared() {
        assertEquals(100_000, Epochs.period(100_000, 24_000, 1_000), "a scan by the kernel changes nothing");
        assertEquals(1_220_000, Epochs.period(100_000, 320_000, 300_000));
    }
}
