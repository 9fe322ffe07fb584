package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.Charters;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.provider.compat.PendingUpgrade;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.testing.Format1Fixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The network of [Format1Fixture], on nodes without OSGi.
class Format1UpgradeTest extends TestNodes {
    private Path fixture;

    @BeforeEach
    void unpack() throws IOException {
        fixture = Format1Fixture.unpack(temp.resolve("fixture"));
    }

    private Path files(String name) {
        return fixture.resolve(name + "/state/network");
    }

    private TestNode old(String name, Duration clockAhead) throws IOException {
        Files.copy(fixture.resolve(name + "/state/node.key"), files(name).resolveSibling("network.key"));
        var node = new TestNode(files(name), clockAhead);
        nodes.add(node);
        return node;
    }

    private TestNode old(String name) throws IOException {
        return old(name, Duration.ZERO);
    }

    private static List<Multiaddr> at(TestNode node) {
        return List.of(node.swarm.addresses().getFirst().of(node.swarm.id()));
    }

    private static PendingUpgrade.Plan upgrade(TestNode founder) throws Exception {
        PendingUpgrade.Plan plan = founder.pending.plan();
        founder.pending.create(plan);
        return plan;
    }

    private static void assertWhole(TestNode node) {
        assertThat(node.identity.network().orElseThrow().name()).isEqualTo("meadow");
        assertThat(node.identity.members())
                .extracting(m -> "%s %s %s %s %s %d"
                        .formatted(
                                m.name(),
                                m.access(),
                                m.roles(),
                                m.labels(),
                                m.revoked(),
                                m.formerKeys().size()))
                .containsExactlyInAnyOrder(
                        "founder FULL [sclerotium] {} false 1",
                        "birch FULL [hypha] {} false 0",
                        "cedar STANDARD [hypha, worker] {site=cellar} false 1",
                        "dead STANDARD [hypha] {} true 0");
        assertThat(node.statements.of("directive")).singleElement().satisfies(directive -> {
            assertThat(directive.key()).isEqualTo("tuner");
            assertThat(directive.expires()).isEqualTo(Statement.NEVER);
        });
        assertThat(node.statements.of("publisher")).hasSize(1);
        assertThat(node.statements.of("role")).hasSize(1);
        assertThat(node.charters.present().rules()).contains(new Charters.Rule("*", 2, false));
    }

    @Test
    void the_founder_upgrades_and_members_follow_it_or_each_other() throws Exception {
        byte[] oldGenesis = Files.readAllBytes(files("founder").resolve("genesis"));
        TestNode founder = old("founder");
        TestNode birch = old("birch");
        TestNode cedar = old("cedar");
        assertThat(founder.pending.look().problems().getFirst().remedy()).contains("network upgrade --recovery-file");
        assertThat(birch.pending.askAll(at(founder))).isFalse();
        assertThatThrownBy(birch.pending::plan).hasMessageContaining("on the founder (founder)");

        founder.pending.askAll(at(birch));
        PendingUpgrade.Plan plan = upgrade(founder);
        assertThat(plan.leftOut()).containsExactly("directive greeter: a proposal that lacks signatures");
        assertThat(plan.unreached()).containsExactly("cedar");
        assertThat(founder.charters.checkCode(plan.codes().getFirst())).isTrue();
        assertThat(files("founder").resolve("genesis.format1")).hasBinaryContent(oldGenesis);
        assertThat(founder.identity.audit().stream().map(NetworkIdentity.AuditEntry::action))
                .startsWith("init")
                .contains("revoke")
                .endsWith("upgrade");

        birch.pending.askAll(at(founder));
        // Cedar learns the founder's present key from birch.
        cedar.pending.askAll(at(birch));
        for (TestNode node : List.of(founder, birch, cedar)) {
            node.restart();
            assertWhole(node);
            assertThat(node.identity.network()).isEqualTo(founder.identity.network());
        }
        cedar.swarm.connect(at(founder).getFirst());
        assertThat(cedar.isConnectedTo(founder)).isTrue();
    }

    @Test
    void a_member_that_knows_no_address_follows_when_the_founder_dials_it_after_twenty_years() throws Exception {
        Duration later = Duration.ofDays(20 * 365);
        TestNode founder = old("founder", later);
        TestNode cedar = old("cedar", later);
        upgrade(founder);
        assertThatThrownBy(() -> founder.swarm.connect(at(cedar).getFirst())).isInstanceOf(IOException.class);
        await().until(() -> cedar.statements != null);
        assertWhole(cedar);
    }

    @Test
    void a_revoked_member_is_told_so_and_can_leave() throws Exception {
        TestNode founder = old("founder");
        TestNode dead = old("dead");
        upgrade(founder);
        TestNode birch = old("birch");
        assertThat(birch.pending.askAll(at(founder))).isTrue();
        assertThat(dead.pending.askAll(at(birch))).isFalse();
        assertThat(dead.pending.look().problems().getFirst().toString()).contains("has revoked it", "network leave");

        dead.identity.leave();
        assertThat(dead.identity.init("other", false).network().name()).isEqualTo("other");
    }

    @Test
    void the_founder_takes_from_members_what_its_damaged_file_has_lost() throws Exception {
        Path statements = files("founder").resolve("statements");
        String bytes = Files.readString(statements, StandardCharsets.ISO_8859_1);
        Files.writeString(
                statements,
                bytes.replace("tuner", "tuned").replace("dead", "dear") + "torn",
                StandardCharsets.ISO_8859_1);
        Path audit = files("founder").resolve("audit.log");
        Files.writeString(audit, Files.readString(audit).replace("\trevoke\t", "\tpraise\t"));
        TestNode founder = old("founder");
        assertThat(founder.pending.plan().store().holding().all("directive")).isEmpty();

        founder.pending.askAll(at(old("birch")));
        assertThat(upgrade(founder).leftOut()).anyMatch(lost -> lost.startsWith("damaged records"));
        assertWhole(founder);
        assertThat(founder.identity.audit()).noneMatch(entry -> entry.action().equals("praise"));
        assertThat(founder.identity.audit().getLast().details()).contains("audit.log.format1 is damaged from line");
    }

    /// A directory in a file's place stops the migration there, with all earlier steps done.
    @Test
    void an_upgrade_that_stops_at_any_step_is_repeated() throws Exception {
        Path folder = files("founder");
        byte[] audit = Files.readAllBytes(folder.resolve("audit.log"));
        TestNode founder = old("founder");
        for (String step : List.of(
                "genesis.format1",
                "audit.log.format1",
                "tickets.format1",
                "rotation.format1",
                "signer",
                "documents",
                "succession")) {
            Path obstacle = Files.createDirectories(folder.resolve(step).resolve("obstacle"));
            assertThatThrownBy(() -> upgrade(founder)).as(step).isInstanceOf(IOException.class);
            Files.delete(obstacle);
            Files.delete(obstacle.getParent());
            founder.restart();
            assertThat(founder.pending).as(step).isNotNull();
        }
        upgrade(founder);
        assertWhole(founder);
        assertThat(folder.resolve("audit.log.format1")).hasBinaryContent(audit);
        assertThat(founder.identity.audit())
                .hasSize((int) new String(audit, StandardCharsets.UTF_8).lines().count() + 1);
    }

    @Test
    void a_requested_threshold_is_reached_as_operators_are_added() throws Exception {
        TestNode founder = node("founder");
        List<String> recovery = founder.identity.init("test", true, 3).codes();
        List<Integer> needed = new ArrayList<>();
        for (int i = 1; i <= 2; i++) {
            var add = new Charters.Change.Add("op" + i, Keys.envelopes(i).self());
            assertThat(founder.charters.propose(add, recovery).missing()).isEqualTo(i - 1);
            Charters.Charter charter = i == 1
                    ? founder.charters.present()
                    : founder.charters.proposals().getFirst().charter();
            charter.rules().stream()
                    .filter(rule -> rule.kind().equals("*"))
                    .forEach(rule -> needed.add(rule.operators()));
        }
        assertThat(needed).containsExactly(2, 3);
    }

    @Test
    void an_old_ticket_is_refused_with_the_way_to_a_new_one() throws Exception {
        TestNode node = node("node");
        assertThatThrownBy(() -> node.identity.join("mycelium1-CiQIARIg", "node"))
                .hasMessageContaining("`network upgrade` on the founder");
    }
}
