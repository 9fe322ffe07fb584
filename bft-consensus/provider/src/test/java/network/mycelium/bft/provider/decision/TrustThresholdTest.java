package network.mycelium.bft.provider.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.trust.Standing;
import network.mycelium.trust.Trust;
import org.junit.jupiter.api.Test;

class TrustThresholdTest {
    private static final PeerId SELF = PeerId.ofPublicKey(new byte[] {1});
    private static final PeerId GOOD = PeerId.ofPublicKey(new byte[] {2});
    private static final PeerId NEW = PeerId.ofPublicKey(new byte[] {3});

    private static final Trust TRUST = Fakes.of(
            Trust.class,
            Map.of("of", a -> new Standing(0.5, Map.of(), a.getFirst().equals(GOOD) ? 0.5 : 0.24, 0)));

    @Test
    void an_operator_needs_the_trust_that_the_settings_ask_for() {
        var half = new TrustThreshold(SELF, 0.5, () -> Optional.of(TRUST));
        assertThat(half.test(GOOD)).isTrue();
        assertThat(half.test(NEW)).isFalse();
        assertThat(half.test(SELF)).isTrue();
    }

    @Test
    void without_the_component_nobody_is_known_and_without_the_setting_nobody_need_be() {
        assertThat(new TrustThreshold(SELF, 0.5, Optional::empty).test(GOOD)).isFalse();
        assertThat(new TrustThreshold(SELF, 0, Optional::empty).test(NEW)).isTrue();
    }
}
