package network.mycelium.federation.provider.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.provider.bridge.Bridge;
import network.mycelium.federation.provider.bridge.Discovery;
import network.mycelium.federation.provider.lab.EchoGateway;
import network.mycelium.federation.provider.lab.FederationLab;
import network.mycelium.federation.provider.lab.LabNode;
import network.mycelium.federation.provider.lab.TwoNetworks;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.identity.Charters;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LifecycleTest extends TwoNetworks {
    @Test
    void one_operator_suspends_and_only_the_charter_resumes() throws Exception {
        exportShop();
        LabNode ada = acme.operator("ada");
        ServiceConnection open = shop(bob.founder);

        ada.ok("suspend", "bob");
        EchoGateway.assertReset(open);
        bob.founder.awaitState("acme", Partner.REFUSED);
        assertThat(bob.founder.partner("acme").problem()).endsWith("the agreement is suspended");

        acme.founder.ok("renew", "bob", "--valid", "200d");
        ada.approve(Agreement.KIND, bob);
        await().until(() -> acme.founder
                .partner("bob")
                .own()
                .agreement()
                .expires()
                .isAfter(Instant.now().plus(Duration.ofDays(100))));
        assertThat(acme.founder.ok("resume", "bob")).contains("Proposed");
        assertThat(acme.founder.partner("bob").state()).isEqualTo("suspended");

        ada.approve(Agreement.KIND, bob);
        shop(bob.founder).close();
        assertThat(acme.founder.error("resume", "bob")).contains("has not suspended");
        assertThat(ada.audit("suspend")).hasSize(1);
    }

    @Test
    void a_suspension_outlasts_its_signer_and_a_restart() throws Exception {
        exportShop();
        LabNode ada = acme.operator("ada");
        ada.ok("suspend", "bob");
        acme.founder.awaitState("bob", "suspended");

        acme.amend(new Charters.Change.Remove(ada.id(), Charters.Keep.NONE, true));
        acme.founder.federation.close();
        acme.founder.start();

        assertThat(acme.founder.partner("bob").state()).isEqualTo("suspended");
    }

    @Test
    void a_revocation_that_awaits_approval_stops_the_agreement_at_once() throws Exception {
        exportShop();
        LabNode ada = acme.operator("ada");
        ServiceConnection open = shop(bob.founder);

        assertThat(ada.ok("revoke", "bob")).contains("Proposed", "Until then, the agreement is suspended.");

        EchoGateway.assertReset(open);
        acme.founder.approve(Agreement.KIND, bob);
        ada.awaitState("bob", "revoked");
    }

    @Test
    void a_revocation_needs_no_help_from_the_other_side() throws Exception {
        exportShop();
        shop(bob.founder);
        Bridge bridge = acme.founder.federation.local.get().orElseThrow();
        assertThat(bridge.openStreams()).isOne();
        lab.internet.side(bob.founder.key, 1);

        acme.founder.ok("revoke", "bob");

        await().until(() -> acme.founder.audit("bridge").getLast().endsWith("the agreement is revoked"));
        assertThat(bridge.openStreams()).isZero();
    }

    @Test
    void an_agreement_expires_on_either_clock_and_each_side_renews_its_half() throws Exception {
        FederationLab.federate(acme, bob, "--export", "service/shop", "--valid", "20d");
        ServiceConnection open = shop(bob.founder);
        acme.ahead(Duration.ofDays(10));
        assertThat(acme.founder.problems()).singleElement().asString().startsWith("The agreement with bob expires at");

        bob.ahead(Duration.ofDays(21));
        EchoGateway.assertReset(open);
        bob.founder.awaitState("acme", Partner.REFUSED);
        acme.ahead(Duration.ofDays(21));
        acme.founder.awaitState("bob", "expired");

        acme.founder.ok("renew", "bob");
        shop(bob.founder).close();
        await().until(() -> acme.founder.problems().isEmpty());
    }

    @Test
    void open_streams_survive_a_renewal_and_a_new_charter() throws Exception {
        exportShop();
        ServiceConnection open = shop(bob.founder);

        acme.founder.ok("renew", "bob");
        LabNode ada = acme.operator("ada");
        await().until(() -> bob.founder.audit("proof").getLast().endsWith("under charter 1, level service-access"));
        // The statement's sequence starts again under the new charter.
        acme.founder.ok("update", "bob", "--level", "migration");
        ada.approve(Agreement.KIND, bob);

        await().until(() -> bob.founder.audit("proof").getLast().endsWith("under charter 1, level migration"));
        EchoGateway.assertEchoes(open);
    }

    @Test
    void an_agreement_falls_with_the_operator_who_signed_it() throws Exception {
        LabNode ada = acme.member("ada");
        acme.amend(new Charters.Change.Add("ada", ada.id(), true));
        String answer = bob.founder.accept(ada.offer("--export", "service/shop"), "acme");
        ada.ok("confirm", answer, "--as", "bob");
        ServiceConnection open = shop(bob.founder);

        acme.amend(new Charters.Change.Remove(ada.id(), Charters.Keep.NONE, true));

        EchoGateway.assertReset(open);
        bob.founder.awaitState("acme", Partner.REFUSED);
    }

    @Test
    void strict_isolation_closes_the_bridge_and_allows_no_agreement() throws Exception {
        exportShop();
        ServiceConnection open = shop(bob.founder);

        acme.founder.ok("isolation", "strict");

        EchoGateway.assertReset(open);
        await().until(() -> acme.founder.federation.local.get().isEmpty());
        assertThat(acme.founder.partner("bob").state()).isEqualTo("isolated");
        assertThat(acme.founder.error("offer")).contains("strict allows no agreements");
        assertThat(acme.founder.error("accept", lab.network("carol").founder.offer(), "--as", "carol"))
                .contains("strict allows no agreements");

        acme.founder.ok("isolation", "controlled");
        bob.founder.awaitState("acme", Partner.CONNECTED);
        shop(bob.founder).close();
    }

    @Test
    void permissive_isolation_shows_its_exports_to_any_network() throws Exception {
        Host stranger = lab.internet.host(PeerId.ofPublicKey(new byte[] {1}));
        Multiaddr bridge = acme.founder.bridgeHost.addresses().getFirst().of(acme.founder.key);
        assertThatThrownBy(() -> Discovery.ask(stranger, bridge)).hasMessageContaining("is not permissive");
        assertThat(acme.founder.error("isolation", "controlled", "--export", "service/shop"))
                .contains("Only the mode permissive");

        acme.founder.ok("isolation", "permissive", "--export", "service/shop");

        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(Discovery.ask(stranger, bridge))
                        .extracting(ServiceListing::service)
                        .containsExactly(SHOP));
    }
}
