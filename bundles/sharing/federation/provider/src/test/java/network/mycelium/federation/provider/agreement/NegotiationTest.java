package network.mycelium.federation.provider.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Terms;
import network.mycelium.federation.core.Token;
import network.mycelium.federation.provider.lab.EchoGateway;
import network.mycelium.federation.provider.lab.FederationLab;
import network.mycelium.federation.provider.lab.LabNetwork;
import network.mycelium.federation.provider.lab.LabNode;
import network.mycelium.federation.provider.lab.TwoNetworks;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.identity.Charters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class NegotiationTest extends TwoNetworks {
    @Test
    void an_offer_and_one_half_grant_nothing() {
        String offer = acme.founder.offer("--export", "service/shop");
        assertThat(acme.founder.federation.partners()).isEmpty();
        String answer = bob.founder.accept(offer, "acme");

        await().until(() -> bob.founder.partner("acme").problem().contains("no agreement is approved yet"));
        assertThat(bob.founder.partner("acme").state()).isEqualTo(Partner.WAITING);
        assertThatIOException().isThrownBy(() -> bob.founder.gateway.dial("acme", SHOP));

        acme.founder.ok("confirm", answer, "--as", "bob");
        bob.founder.awaitState("acme", Partner.CONNECTED);
    }

    @Test
    void a_lost_answer_is_printed_again_and_a_quoted_mail_confirms() throws Exception {
        String offer = acme.founder.offer("--export", "service/shop");
        String answer = bob.founder.accept(offer, "acme");
        assertThat(bob.founder.accept(offer, "acme")).isEqualTo(answer);
        assertThat(bob.founder.audit("accept")).hasSize(1);
        assertThat(bob.founder.error("accept", offer, "--as", "acme", "--level", "discovery"))
                .contains("already used");

        String mail = "Hello,\r\n\r\n> " + answer.replaceAll(".{72}", "$0\r\n> ")
                + "\r\n\r\nRegards\r\n--\r\nthe operators of bob";
        acme.founder.ok(
                "confirm",
                Files.writeString(acme.founder.directory.resolveSibling("mail"), mail)
                        .toString(),
                "--as",
                "bob");
        bob.founder.awaitState("acme", Partner.CONNECTED);
    }

    @Test
    void the_list_tells_why_an_export_has_no_effect() {
        FederationLab.federate(acme, bob, "--level", "full-bridge", "--export", "service/typo");
        assertThat(acme.founder.ok("show", "bob")).contains("service/typo.default does not exist");

        acme.founder.ok("update", "bob", "--export", "namespace/default", "--unexport", "service/typo");
        bob.founder.ok("update", "acme", "--level", "service-access");
        await().untilAsserted(() -> assertThat(bob.founder.ok("list", "--json"))
                .contains("requires the level full-bridge")
                .containsPattern("imports.: ?\\[]"));
    }

    @Test
    void each_network_needs_the_signatures_of_its_own_charter() throws Exception {
        LabNode ada = acme.operator("ada");
        LabNode ben = bob.operator("ben");
        String answer = bob.founder.accept(acme.founder.offer("--export", "service/shop"), "acme");
        assertThat(ada.ok("confirm", answer, "--as", "bob")).contains("Proposed");
        assertThat(bob.founder.ok("list")).containsPattern("acme +proposed");
        assertThat(bob.founder.error("renew", "acme")).contains("awaits approval");

        ben.approve(Agreement.KIND, acme);
        await().ignoreExceptions()
                .until(() -> bob.founder.partner("acme").problem().contains("no agreement is approved yet"));
        assertThat(acme.founder.federation.grants()).isEmpty();

        acme.founder.approve(Agreement.KIND, bob);
        shop(ben).close();
    }

    @Test
    void a_quorum_of_validators_approves_and_one_operator_still_suspends() throws Exception {
        List<LabNode> validators = List.of(acme.member("v1"), acme.member("v2"), acme.member("v3"), acme.member("v4"));
        acme.amend(new Charters.Change.Decide(
                "federation,federation-suspension",
                0,
                validators.stream().map(LabNode::id).toList()));
        String answer = bob.founder.accept(acme.founder.offer("--export", "service/shop"), "acme");
        assertThat(acme.founder.ok("confirm", answer, "--as", "bob")).contains("Proposed");
        validators.get(0).approve(Agreement.KIND, bob);
        validators.get(1).approve(Agreement.KIND, bob);
        assertThat(validators.get(1).federation.partners()).isEmpty();
        validators.get(2).approve(Agreement.KIND, bob);
        ServiceConnection open = shop(bob.founder);

        assertThat(validators.get(3).error("suspend", "bob")).contains("not an operator");
        acme.founder.ok("suspend", "bob");

        EchoGateway.assertReset(open);
        validators.get(3).awaitState("bob", "suspended");
    }

    @Test
    void an_offer_is_used_once_and_only_by_its_own_network() throws Exception {
        LabNetwork carol = lab.network("carol");
        String offer = acme.founder.offer();
        String fromBob = bob.founder.accept(offer, "acme");
        String fromCarol = carol.founder.accept(offer, "acme");
        assertThat(acme.founder.error("accept", offer, "--as", "self")).contains("with itself");
        assertThat(carol.founder.error("confirm", fromBob, "--as", "bob")).contains("not made by a present operator");

        acme.founder.ok("confirm", fromBob, "--as", "bob");
        assertThat(acme.founder.error("confirm", fromCarol, "--as", "carol")).contains("already used");
        assertThat(bob.founder.error("accept", acme.founder.offer(), "--as", "again"))
                .contains("has an agreement with acme already");
        assertThat(bob.founder.error("accept", carol.founder.offer(), "--as", "acme"))
                .contains("Another agreement has the name acme");

        acme.founder.ok("revoke", "bob");
        bob.founder.ok("revoke", "acme");
        assertThat(acme.founder.error("confirm", fromBob, "--as", "bob")).contains("already used");
        assertThat(acme.founder.error("renew", "bob")).contains("is revoked");
        exportShop();
        shop(bob.founder).close();
        assertThat(acme.founder.error("confirm", fromCarol, "--as", "carol")).contains("already used");
    }

    @Test
    void a_changed_or_expired_offer_is_refused() {
        String offer = acme.founder.offer("--export", "service/shop");
        byte[] changed = Token.OFFER.decode(offer);
        changed[changed.length / 2] ^= 1;
        assertThat(bob.founder.error("accept", Token.OFFER.encode(changed), "--as", "acme"))
                .contains("signature does not match");
        String answer = bob.founder.accept(offer, "acme");
        acme.ahead(Negotiation.OFFER_LIFE);
        assertThat(acme.founder.error("confirm", answer, "--as", "bob")).contains("The offer expired");
        assertThat(acme.founder.federation.partners()).isEmpty();
    }

    @Test
    void an_offer_needs_an_operator_a_bridge_and_a_sufficient_level() throws Exception {
        assertThat(acme.member("desk").error("offer")).contains("not an operator");
        assertThat(acme.founder.error("offer", "--export", "namespace/lab")).contains("requires the level full-bridge");
        assertThat(acme.founder.error("offer", "--export", "secret/db")).contains("expected service/NAME");
        acme.founder.bridge(false);
        assertThat(acme.founder.error("offer")).contains("network promote NODE bridge");
    }

    @Test
    void both_sides_sign_the_terms_from_files_as_people_save_them() throws Exception {
        Path terms = Files.write(
                temp.resolve("terms.txt"),
                "Research only.\r\nNo resale.\r\n".getBytes(java.nio.charset.StandardCharsets.UTF_16));
        String offer = acme.founder.offer("--terms", terms.toString());
        String file = Files.writeString(temp.resolve("offer"), "\uFEFF" + offer.replaceAll("(.{70})", "$1\r\n"))
                .toString();
        var unasked = bob.founder.run("accept", file, "--as", "acme");
        assertThat(unasked.exit()).isOne();
        assertThat(unasked.out()).contains("  Research only.\n  No resale.");
        assertThat(bob.founder.federation.partners()).isEmpty();

        Path answer =
                Files.writeString(temp.resolve("answer"), bob.founder.ok("accept", file, "--as", "acme", "--yes"));
        acme.founder.ok("confirm", answer.toString(), "--as", "bob");

        bob.founder.awaitState("acme", Partner.CONNECTED);
        String hash = new Terms("Research only.\nNo resale.").hash();
        assertThat(bob.founder.ok("show", "acme")).contains(hash);
        assertThat(new AgreementDescriber()
                        .describe(acme.founder.partner("bob").own().statement())
                        .orElseThrow())
                .contains("terms with SHA-256 " + hash, "terms: No resale.", "level service-access");
    }

    @Test
    void halves_with_different_terms_do_not_connect() throws Exception {
        String answer = bob.founder.accept(acme.founder.offer("--export", "service/shop"), "acme");
        OwnAgreement own = bob.founder.partner("acme").own();
        Agreement half = own.agreement();
        var other = new Agreement(
                half.own(),
                half.partner(),
                half.name(),
                half.nonce(),
                half.partnerBridges(),
                new Terms("Anything goes."),
                half.limits(),
                half.expires(),
                0,
                false,
                List.of(),
                half.revised());
        bob.founder.federation.signer.publish("update", other, Optional.of(own));
        acme.founder.ok("confirm", answer, "--as", "bob");

        await().until(() -> acme.founder.partner("bob").problem().equals("the networks signed different terms"));
        assertThat(acme.founder.federation.grants()).isEmpty();
        assertThat(bob.founder.federation.grants()).isEmpty();
    }
}
