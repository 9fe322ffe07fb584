package network.mycelium.federation.provider.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.containers.federation.ServiceRefusedException;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.lab.EchoGateway;
import network.mycelium.federation.provider.lab.FederationLab;
import network.mycelium.federation.provider.lab.LabNetwork;
import network.mycelium.federation.provider.lab.LabNode;
import network.mycelium.federation.provider.lab.TwoNetworks;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.federation.provider.stream.UnavailableException;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ImportTest extends TwoNetworks {
    @Test
    void a_service_is_imported_until_one_side_revokes() throws Exception {
        exportShop();
        ServiceConnection open = shop(bob.founder);
        assertThat(bob.founder.ok("services"))
                .containsPattern("acme +shop.default.svc.acme.internal +10.96.0.16 +80 +true")
                .doesNotContain("db.default");
        assertThat(acme.founder.gateway.imported("bob")).isEmpty();
        assertThat(bob.founder.ok("list")).containsPattern("acme +connected +service-access");
        assertThat(bob.founder.ok("show", "acme", "--json")).contains("service/shop.default", acme.id());
        assertThat(bob.founder.ok("bridges")).containsPattern("acme +founder +true");
        assertThat(bob.founder.ok("status")).contains("controlled", "/p2p/" + bob.founder.key);
        assertThat(acme.founder.problems()).isEmpty();

        assertThat(acme.founder.ok("revoke", "bob")).isEqualTo("The agreement with bob is revoked.");

        EchoGateway.assertReset(open);
        bob.founder.awaitState("acme", Partner.REFUSED);
        await().until(() -> bob.founder.gateway.imported("acme").isEmpty());
        assertThat(bob.founder.ok("list")).contains("in the other network, the agreement is revoked");
        assertThatThrownBy(() -> bob.founder.gateway.dial("acme", SHOP)).isInstanceOf(ServiceRefusedException.class);
        for (String step : List.of("offer", "confirm", "proof", "bridge", "revoke")) {
            assertThat(acme.founder.audit(step)).as(step).isNotEmpty();
        }
        assertThat(bob.founder.audit("accept")).singleElement().asString().contains(acme.id());
    }

    @Test
    @Tag("slow")
    void health_crosses_but_the_names_of_nodes_and_replicas_do_not() throws Exception {
        exportShop();
        shop(bob.founder).close();
        acme.founder.gateway.ready(false);
        await().until(() -> !bob.founder.partner("acme").services().getFirst().ready());
        assertThatThrownBy(() -> bob.founder.gateway.dial("acme", SHOP))
                .isInstanceOf(UnavailableException.class)
                .hasMessage("no replica of shop.default responds");
    }

    @Test
    @Tag("slow")
    void a_member_that_is_no_bridge_moves_bulk_data_and_half_closes() throws Exception {
        LabNode member = bob.member("desk");
        exportShop();
        byte[] sent = new byte[3 << 20];
        new Random(1).nextBytes(sent);
        try (ServiceConnection connection = shop(member)) {
            CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
                try {
                    connection.write(sent, 0, sent.length);
                    connection.closeWrite();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            byte[] back = new byte[sent.length + 1];
            int have = 0;
            for (int count; (count = connection.read(back, have, back.length - have)) >= 0; ) {
                have += count;
            }
            writing.get();
            assertThat(Arrays.copyOf(back, have)).isEqualTo(sent);
        }
        await().until(() -> bob.founder.federation.local.get().orElseThrow().openStreams() == 0);

        ServiceConnection open = shop(member);
        bob.founder.ok("revoke", "acme");
        EchoGateway.assertReset(open);
        await().until(() -> member.gateway.imported("acme").isEmpty());
    }

    @Test
    @Tag("slow")
    void an_update_resets_only_the_streams_that_it_no_longer_allows() throws Exception {
        FederationLab.federate(acme, bob, "--export", "service/shop", "--export", "service/db");
        ServiceConnection shop = shop(bob.founder);
        ServiceConnection db = bob.founder.connect("acme", "db.default");

        acme.founder.ok("update", "bob", "--unexport", "service/db");

        EchoGateway.assertReset(db);
        await().until(() -> bob.founder.gateway.imported("acme").equals(List.of(SHOP)));
        EchoGateway.assertEchoes(shop);
        assertThatThrownBy(() -> bob.founder.gateway.dial("acme", "db.default"))
                .hasMessage("db.default is not exported");
        assertThat(acme.founder.error("update", "bob", "--unexport", "service/db"))
                .contains("is not exported to bob");
    }

    @Test
    @Tag("slow")
    void a_third_network_does_not_get_what_its_partner_imports() throws Exception {
        LabNetwork carol = lab.network("carol");
        exportShop();
        FederationLab.federate(bob, carol, "--level", "full-bridge", "--export", "namespace/default");
        shop(bob.founder).close();

        carol.founder.connect("bob", SHOP).close();

        assertThat(bob.founder.gateway.served).hasValue(1);
        assertThat(acme.founder.gateway.served).hasValue(1);
        assertThatThrownBy(() -> carol.founder.federation.open(acme.id(), Operation.SERVICE, new byte[0]))
                .isInstanceOf(RefusedException.class);
        byte[] onward = new ProtoWriter()
                .text(1, "shop.default.svc.acme.internal")
                .varint(2, 80)
                .toBytes();
        assertThatThrownBy(() -> carol.founder.federation.open("bob", Operation.SERVICE, onward))
                .isInstanceOf(RefusedException.class)
                .hasMessageStartingWith("invalid request");
    }
}
