package network.mycelium.trust.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.LoadPolicy.Candidate;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryIndex;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublisherPolicyTest {
    private static final String PUBLISHER = "ed25519:" + Base64.getUrlEncoder().encodeToString(new byte[32]);
    private static final Candidate SIGNED = new Candidate("market 1.0.0", "org.market 1.0.0", Optional.of(PUBLISHER));

    @TempDir
    Path folder;

    private TestTrust node;

    @BeforeEach
    void start() {
        node = new TestTrust(folder);
    }

    private PublisherPolicy policy(String... publishers) {
        return new PublisherPolicy(node.trust, Fakes.of(TrustConfig.class, Map.of("publishers", a -> publishers)));
    }

    @Test
    void without_settings_any_publisher_will_do() {
        assertThat(policy().objection(SIGNED)).isEmpty();
        assertThat(policy("other=0.9").objection(SIGNED)).isEmpty();
        assertThat(policy().look().problems()).isEmpty();
    }

    @Test
    void a_publisher_under_the_bound_is_refused_until_its_components_proved_good() {
        PublisherPolicy policy = policy("market*=0.3");
        assertThat(policy.objection(SIGNED).orElseThrow())
                .contains("has the trust score 0.2", "needs 0.30", "trust why");
        var ref = new BundleRef(
                "org.market", "1.0.0", "", 1, URI.create("file:x"), Optional.of(PUBLISHER), "", "", List.of());
        var record = new PublisherRecord(
                node.trust,
                Fakes.of(
                        RepositoryIndex.class,
                        Map.of("search", a -> List.of(ref), "componentOf", a -> Optional.of("market"))));
        for (int i = 0; i < 20; i++) {
            node.pass(LocalTrust.REST);
            record.changed(event(ComponentEvent.Type.LOADED));
        }
        assertThat(policy.objection(SIGNED)).isEmpty();
        for (int i = 0; i < 20; i++) {
            node.pass(LocalTrust.REST);
            record.changed(event(ComponentEvent.Type.QUARANTINED));
        }
        assertThat(policy.objection(SIGNED)).isPresent();
    }

    private static ComponentEvent event(ComponentEvent.Type type) {
        return new ComponentEvent(Instant.EPOCH, type, "market", "1.0.0", "operator", "");
    }

    @Test
    void what_nobody_signed_has_no_trust() {
        var unsigned = new Candidate("market 1.0.0", "org.market 1.0.0", Optional.empty());
        assertThat(policy("*=0.1").objection(unsigned).orElseThrow()).contains("is unsigned");
        assertThat(policy("*=0").objection(unsigned)).isEmpty();
    }

    @Test
    void settings_that_cannot_be_read_open_nothing() {
        PublisherPolicy policy = policy("market");
        assertThat(policy.objection(SIGNED).orElseThrow()).contains("cannot be read");
        assertThat(policy.look().problems()).hasSize(1);
    }

    @Test
    void a_publisher_is_known_by_the_peer_id_of_its_key() {
        PeerId subject = Publishers.subject(PUBLISHER);
        assertThat(subject.toString()).startsWith("12D3KooW");
        assertThatThrownBy(() -> Publishers.subject("ed25519:AAAA")).hasMessageContaining("Invalid publisher key");
    }
}
