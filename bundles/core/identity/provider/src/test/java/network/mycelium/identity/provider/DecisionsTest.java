package network.mycelium.identity.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import network.mycelium.identity.Charters.Change;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.NetworkIdentity.Proven;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a network decides about its members, by whom, and how that is proved elsewhere.
@Timeout(300)
class DecisionsTest extends TestNodes {
    private static final Duration DAY = Duration.ofDays(1);
    private static final byte[] NOTHING = {};

    private static Multiaddr address(TestNode node) {
        return Multiaddr.parse(node.swarm.addresses().getFirst() + "/p2p/" + node.swarm.id());
    }

    @Test
    void who_is_excluded_is_cut_off_everywhere_until_that_is_lifted() throws Exception {
        TestNode founder = founder();
        TestNode bob = joined(founder, "bob", Access.STANDARD);
        TestNode eve = joined(founder, "eve", Access.STANDARD);
        await().until(() -> bob.isConnectedTo(eve));
        PeerId gone = eve.swarm.id();
        founder.decisions.exclude(gone, "it sends spam", NOTHING, DAY);
        await().until(() -> !founder.isConnectedTo(eve)
                && !bob.isConnectedTo(eve)
                && bob.identity.member(gone).orElseThrow().revoked());
        assertThatThrownBy(() -> bob.swarm.connect(address(eve))).hasMessageContaining("refused");
        assertThat(bob.identity.memberStatuses())
                .filteredOn(status -> status.member().peer().equals(gone))
                .extracting(status -> status.state().text())
                .containsExactly("excluded");
        assertThat(bob.identity.members()).anyMatch(member -> member.peer().equals(gone));

        founder.decisions.include(gone, "it was a mistake");
        await().until(() -> !bob.identity.member(gone).orElseThrow().revoked());
        eve.swarm.connect(address(founder));
        await().until(() -> founder.isConnectedTo(eve));
        assertThatThrownBy(() -> founder.decisions.exclude(founder.swarm.id(), "it rules", NOTHING, DAY))
                .hasMessageContaining("operator");
    }

    @Test
    void who_is_let_in_by_a_decision_needs_no_ticket() throws Exception {
        TestNode founder = founder();
        TestNode eve = node("eve");
        byte[] genesis = founder.identity.genesis();
        assertThatThrownBy(() -> eve.identity.enter(genesis, address(founder))).isInstanceOf(IdentityException.class);
        assertThat(eve.identity.network()).isEmpty();

        founder.decisions.admit(eve.swarm.id(), "eve", Access.STANDARD, List.of("hypha"), Map.of("site", "north"));
        await().until(() -> founder.identity.member(eve.swarm.id()).isPresent());
        assertThat(eve.identity.enter(genesis, address(founder)).name()).isEqualTo("test");
        await().until(() -> founder.isConnectedTo(eve));
        assertThat(eve.identity.member(eve.swarm.id()).orElseThrow().labels()).containsEntry("site", "north");

        // A decision is good for one certificate.
        founder.identity.revoke(eve.swarm.id());
        await().until(() -> !founder.isConnectedTo(eve));
        assertThat(founder.identity.member(eve.swarm.id()).orElseThrow().revoked())
                .isTrue();
    }

    @Test
    void a_proof_is_checked_by_a_node_of_no_network_and_does_not_stand_without_each_part() throws Exception {
        TestNode founder = founder();
        founder.statements.publish("directive", "weather", "run".getBytes(UTF_8), DAY);
        byte[] proof = founder.statements.prove("directive", "weather");
        TestNode away = node("away");
        Proven proven = away.identity.verify(proof);
        assertThat(proven.network().id())
                .isEqualTo(founder.identity.network().orElseThrow().id());
        assertThat(proven.statement().body()).asString(UTF_8).isEqualTo("run");
        assertThat(proven.statement().signers()).containsExactly(founder.swarm.id());
        assertThatThrownBy(() -> founder.statements.prove("directive", "greeter"))
                .hasMessageContaining("No statement is in effect");
        for (int at = 0; at < proof.length; at += 7) {
            byte[] forged = proof.clone();
            forged[at] ^= 1;
            assertThatThrownBy(() -> {
                        // A changed name of the network is another network, which proves itself.
                        if (away.identity.verify(forged).network().equals(proven.network())) {
                            throw new AssertionError("accepted");
                        }
                        throw new IdentityException(IdentityException.Kind.INVALID, "another network");
                    })
                    .as("byte " + at)
                    .isInstanceOf(IdentityException.class);
        }
        assertThatThrownBy(() -> away.identity.verify(Arrays.copyOf(proof, proof.length / 2)))
                .isInstanceOf(IdentityException.class);
    }

    @Test
    void validators_sign_what_the_charter_leaves_to_them_and_an_engine_has_them_vote() throws Exception {
        TestNode founder = founder();
        List<TestNode> all = new ArrayList<>(List.of(founder));
        for (String name : List.of("ann", "bob", "eve", "joe")) {
            all.add(joined(founder, name, Access.STANDARD));
        }
        List<PeerId> validators =
                all.subList(0, 4).stream().map(node -> node.swarm.id()).toList();
        founder.charters.propose(new Change.Decide("directive,exclusion", 0, validators), codes);
        TestNode joe = all.getLast();
        await().until(() -> joe.quorum.present().isPresent());
        Quorum.Epoch epoch = joe.quorum.present().orElseThrow();
        assertThat(epoch.validators()).isEqualTo(validators);
        assertThat(epoch.follows()).isFalse();

        founder.statements.publish("directive", "weather", NOTHING, DAY);
        for (TestNode node : all.subList(1, 3)) {
            await().until(() -> !node.quorum.waiting().isEmpty());
            byte[] document = node.quorum.waiting().getFirst().document();
            assertThat(node.quorum.objections(document)).isEmpty();
            node.quorum.sign(document);
        }
        await().until(() -> joe.statements.find("directive", "weather").isPresent());
        byte[] draft = joe.quorum.draft("directive", "greeter", NOTHING, DAY);
        assertThatThrownBy(() -> joe.quorum.sign(draft)).hasMessageContaining("not a validator");
        assertThatThrownBy(() -> joe.quorum.objections(new byte[] {1})).hasMessageContaining("Invalid statement");
        assertThatThrownBy(() -> joe.statements.publish("directive", "greeter", NOTHING, DAY))
                .hasMessageContaining("not an operator");

        List<String> asked = new CopyOnWriteArrayList<>();
        joe.identity.engine = new QuorumEngine() {
            @Override
            public void propose(byte[] document) {
                asked.add("propose " + document.length);
            }

            @Override
            public void vote(String document, boolean yes) {
                asked.add("vote " + yes);
            }
        };
        joe.statements.publish("directive", "greeter", NOTHING, DAY);
        assertThat(asked).hasSize(1);
        assertThat(joe.statements.waits("directive", "greeter")).isTrue();
        assertThat(joe.statements.told("directive", "greeter")).contains("bft votes");

        // While validators take their time, others of this node speak.
        var quick = new CountDownLatch(1);
        joe.identity.engine = new QuorumEngine() {
            @Override
            public void propose(byte[] document) {
                if (asked.remove("slow")) {
                    asked.add("begun");
                    await().until(() -> quick.getCount() == 0);
                }
            }

            @Override
            public void vote(String document, boolean yes) {}
        };
        asked.add("slow");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var slow = threads.submit(() -> joe.statements.publish("directive", "slow", NOTHING, DAY));
            await().until(() -> asked.contains("begun"));
            joe.statements.publish("directive", "quick", NOTHING, DAY);
            quick.countDown();
            assertThat(slow.get().key()).isEqualTo("slow");
        }

        // Decisions go back, and validators with them; what they decided stands.
        founder.charters.propose(new Change.Decide("directive,exclusion", 1, null), codes);
        await().until(() -> joe.quorum.present().isEmpty());
        assertThat(joe.statements.find("directive", "weather")).isPresent();
        founder.charters.propose(new Change.Decide(MemberDecisions.EXCLUSION, 0, validators), codes);
        await().until(() -> joe.quorum.epochs().size() == 2);
        assertThat(joe.quorum.epochs().getLast().follows()).isFalse();
    }
}
