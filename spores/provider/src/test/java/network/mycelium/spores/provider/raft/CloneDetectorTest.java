package network.mycelium.spores.provider.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CloneDetectorTest {
    private final CloneDetector detector = new CloneDetector();

    @Test
    void two_streams_that_stay_in_use_are_a_clone_until_one_falls_silent() {
        long now = 0;
        for (; now <= CloneDetector.OVERLAP_MILLIS; now += 1_000) {
            assertThat(detector.isCloned("a", now)).isFalse();
            detector.received("a", 2, now);
            detector.received("a", 1, now);
        }
        assertThat(detector.isCloned("a", now)).isTrue();
        assertThat(detector.isCloned("b", now)).isFalse();
        assertThat(detector.isCloned("a", now + CloneDetector.MEMORY_MILLIS)).isFalse();
    }

    @Test
    void late_messages_after_each_reconnect_are_no_clone() {
        for (int stream = 2; stream < 100; stream++) {
            detector.received("a", stream, stream * 1_000L);
            detector.received("a", stream - 1, stream * 1_000L + 5);
            assertThat(detector.isCloned("a", stream * 1_000L + 5)).isFalse();
        }
    }
}
