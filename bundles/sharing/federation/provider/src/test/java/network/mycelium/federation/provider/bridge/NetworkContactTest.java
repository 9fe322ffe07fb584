package network.mycelium.federation.provider.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkContactTest {
    private static final PeerId BRIDGE = peer(0);

    private final NetworkContact contact = new NetworkContact(Timing.DEFAULT);

    private static PeerId peer(int number) {
        return PeerId.ofPublicKey(new byte[] {(byte) number});
    }

    private static List<PeerId> peers(String numbers) {
        return numbers.chars().mapToObj(digit -> peer(digit - '0')).toList();
    }

    private boolean serves(String alive, int members, String operators, long second) {
        return contact.update(
                BRIDGE, Set.copyOf(peers(alive)), members, peers(operators), TimeUnit.SECONDS.toNanos(second));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 9, 0, true",
        "0, 2, 1, false",
        "0, 2, 01, false",
        "01, 9, 1, true",
        "01, 9, 123, false",
        "02, 5, 1, false",
        "023, 5, 1, true",
        "02, 4, 1, true"
    })
    void contact_is_a_majority_of_operators_or_half_of_the_members(
            String alive, int members, String operators, boolean expected) {
        serves(alive, members, operators, 0);
        assertThat(serves(alive, members, operators, 60)).isEqualTo(expected);
    }

    @Test
    void a_bridge_stops_after_the_grace_period_and_waits_before_it_resumes() {
        assertThat(serves("0", 2, "1", 0)).as("no grace after a start").isFalse();
        assertThat(serves("01", 2, "1", 1)).isFalse();
        assertThat(serves("01", 2, "1", 3)).isTrue();
        assertThat(serves("0", 2, "1", 10)).isTrue();
        assertThat(serves("0", 2, "1", 35)).isTrue();
        assertThat(serves("0", 2, "1", 36)).isFalse();
        assertThat(serves("01", 2, "1", 40)).isFalse();
        assertThat(serves("01", 2, "1", 42)).isTrue();
    }
}
