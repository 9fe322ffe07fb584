package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.SeedSpores.Content;
import network.mycelium.identity.SeedSpores.SeedSpore;
import network.mycelium.identity.SeedSpores.Whereabouts;
import network.mycelium.identity.core.seed.SeedDocument;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.seed.NetworkSeeds;
import network.mycelium.identity.provider.seed.SeedRejoin;
import network.mycelium.identity.provider.seed.SeedServer;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Seed spores among real nodes on loopback.
@Tag("slow")
class SeedSporesTest extends TestNodes {
    private URI file() {
        return temp.resolve("home.spore").toUri();
    }

    private static SeedSpores seeds(TestNode node) {
        return new NetworkSeeds(
                node.folder.resolve("seed"),
                node.identity,
                node.statements,
                node.charters,
                node.envelopes,
                node.swarm,
                node.clock);
    }

    private static Whereabouts at(TestNode node) {
        return new Whereabouts(node.swarm.id(), node.swarm.addresses(), Instant.EPOCH);
    }

    /// Writes where these nodes are, under the same epoch.
    private static Function<Optional<SeedSpore>, Optional<Content>> say(TestNode... nodes) {
        return before -> Optional.of(new Content(
                java.util.Arrays.stream(nodes).map(SeedSporesTest::at).toList(),
                before.map(b -> b.content().epoch()).orElse(0L),
                before.flatMap(b -> b.content().holder())));
    }

    private static Content epoch(Optional<SeedSpore> before, long epoch, TestNode holder) {
        return new Content(before.orElseThrow().content().backbone(), epoch, Optional.of(holder.swarm.id()));
    }

    /// Signed by whom, for which network and with which version a test wants.
    private void forge(Envelopes signer, String network, long version) throws Exception {
        Files.writeString(Path.of(file()), forged(signer, network, version, 0));
    }

    private static String forged(Envelopes signer, String network, long version, long epoch) {
        var document = new SeedDocument(
                SeedDocument.tag(Hash.parse(network)),
                version,
                0,
                new Pin(0, Hash.sha256()),
                List.of(),
                epoch,
                Optional.of(signer.self()).filter(holder -> epoch > 0));
        byte[] envelope = signer.seal(SeedDocument.DOMAIN, new byte[0], document.toBytes());
        return new SeedText(Optional.of(envelope), Optional.empty()).toString();
    }

    private static String id(TestNode node) {
        return node.identity.network().orElseThrow().id();
    }

    @Test
    void what_one_member_writes_another_reads() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        SeedSpore first = seeds(founder).write(file(), "", say(founder)).orElseThrow();
        assertThat(first.version()).isEqualTo(1);
        SeedSpore second = seeds(member).write(file(), "", say(founder, member)).orElseThrow();
        assertThat(second.version()).isEqualTo(2);
        assertThat(second.trusted()).isTrue();
        SeedSpores read = seeds(founder);
        assertThat(read.read(file())).contains(second);
        assertThat(second.content().backbone()).containsExactly(at(founder), at(member));
        // Over a restart.
        assertThat(seeds(founder).newest()).contains(second);
    }

    @Test
    void a_place_that_lacks_the_newest_gets_it() throws Exception {
        TestNode founder = founder();
        SeedSpores seeds = seeds(founder);
        SeedSpore first = seeds.write(file(), "", say(founder)).orElseThrow();
        URI second = temp.resolve("second.spore").toUri();
        assertThat(seeds.write(second, "", before -> Optional.empty())
                        .orElseThrow()
                        .content())
                .isEqualTo(first.content());
        Files.writeString(Path.of(file()), "mycelium-seed1-AAAA");
        assertThat(seeds.write(file(), "", before -> Optional.empty())
                        .orElseThrow()
                        .version())
                .isEqualTo(3);
        assertThat(seeds.write(file(), "", before -> Optional.empty())
                        .orElseThrow()
                        .version())
                .isEqualTo(3);
    }

    @Test
    void operators_say_for_all_where_it_is_kept() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        List<URI> places = List.of(URI.create("https://example.com/home.spore"), file());
        seeds(founder).keepAt(places);
        SeedSpores others = seeds(member);
        await().until(() -> others.places().equals(places));
        assertThatThrownBy(() -> others.keepAt(places)).isInstanceOf(IdentityException.class);
        assertThatThrownBy(() -> seeds(founder).keepAt(List.of(URI.create("ftp://example.com/x"))))
                .hasMessageContaining("invalid seed spore location");
        assertThatThrownBy(() -> others.read(URI.create("file:/a%00b")))
                .hasMessageContaining("not a valid location on this host");
    }

    @Test
    void what_is_forged_old_or_of_others_is_refused_with_why() throws Exception {
        TestNode founder = founder();
        TestNode reader = joined(founder, "reader", Access.READ_ONLY);
        SeedSpores seeds = seeds(founder);
        assertThat(seeds.read(file())).isEmpty();

        forge(founder.envelopes, id(founder), 7);
        assertThat(seeds.read(file()).orElseThrow().version()).isEqualTo(7);
        forge(founder.envelopes, id(founder), 6);
        assertThatThrownBy(() -> seeds.read(file()))
                .hasMessageContaining("older than one that this node saw: version 6 of epoch 0, not version 7");
        forge(founder.envelopes, "00".repeat(32), 9);
        assertThatThrownBy(() -> seeds.read(file())).hasMessageContaining("belongs to another network");
        forge(reader.envelopes, id(founder), 9);
        assertThatThrownBy(() -> seeds.read(file())).hasMessageContaining("its signer reader is not authorised");

        String good = Files.readString(Path.of(file()));
        Files.writeString(Path.of(file()), good.replaceAll("....\n$", "AAAA\n"));
        assertThatThrownBy(() -> seeds.read(file())).hasMessageContaining("damaged or forged");
        Files.writeString(Path.of(file()), "<html>");
        assertThatThrownBy(() -> seeds.read(file())).hasMessageContaining("invalid seed spore: expected");
        assertThat(seeds.newest().orElseThrow().version()).isEqualTo(7);
    }

    @Test
    void of_a_stranger_only_the_addresses_count() throws Exception {
        TestNode founder = founder();
        SeedSpores seeds = seeds(founder);
        seeds.write(file(), "", say(founder));
        forge(Keys.envelopes(5), id(founder), 4_000_000_000L);
        assertThat(seeds.read(file()).orElseThrow().trusted()).isFalse();
        assertThat(seeds.newest().orElseThrow().version()).isEqualTo(1);
        // A node without a connection cannot know whether it was away while the stranger became a member.
        assertThatThrownBy(() -> seeds.write(file(), "", say(founder)))
                .hasMessageContaining("writes nothing before it is connected");
        joined(founder, "member", Access.STANDARD);
        await().until(() -> !founder.swarm.connections().isEmpty());
        assertThat(seeds.write(file(), "", say(founder)).orElseThrow().version())
                .isEqualTo(2);
    }

    @Test
    void what_a_revoked_member_wrote_holds_nobody_up() throws Exception {
        TestNode founder = founder();
        TestNode rogue = joined(founder, "rogue", Access.STANDARD);
        SeedSpores seeds = seeds(founder);
        forge(rogue.envelopes, id(founder), 4_294_967_295L);
        assertThat(seeds.read(file()).orElseThrow().trusted()).isTrue();
        assertThatThrownBy(() -> seeds.write(file(), "", say(founder))).hasMessageContaining("version is 1 to");
        founder.identity.revoke(rogue.swarm.id());
        assertThat(seeds.newest()).isEmpty();
        assertThatThrownBy(() -> seeds.read(file())).hasMessageContaining("is not authorised");
        assertThat(seeds.write(file(), "", say(founder)).orElseThrow().version())
                .isEqualTo(1);
    }

    @Test
    void a_file_that_is_something_else_is_left_alone() throws Exception {
        TestNode founder = founder();
        Files.writeString(Path.of(file()), "my diary");
        assertThatThrownBy(() -> seeds(founder).write(file(), "", say(founder)))
                .hasMessageContaining("invalid seed spore: expected");
        forge(Keys.envelopes(5), "00".repeat(32), 1);
        assertThatThrownBy(() -> seeds(founder).write(file(), "", say(founder)))
                .hasMessageContaining("belongs to another network");
    }

    @Test
    void one_of_two_sides_gets_the_next_epoch() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        try (var server = new SeedServer()) {
            for (URI place : List.of(server.uri("/home.spore"), SeedSpores.shared(file()))) {
                SeedSpores one = seeds(founder);
                SeedSpores other = seeds(member);
                one.write(place, "", say(founder, member));
                // The other side writes between this one's reading and writing.
                SeedSpore after = one.write(place, "", before -> {
                            if (before.orElseThrow().content().epoch() == 0) {
                                write(other, place, member);
                                return Optional.of(epoch(before, 1, founder));
                            }
                            return Optional.empty();
                        })
                        .orElseThrow();
                assertThat(after.content().holder()).as("%s", place).contains(member.swarm.id());
                // So that the next place begins anew.
                Files.deleteIfExists(founder.folder.resolve("seed"));
                Files.deleteIfExists(member.folder.resolve("seed"));
            }
            server.ignoreConditions();
            assertThatThrownBy(() -> seeds(founder)
                            .write(server.uri("/home.spore"), "", before -> Optional.of(epoch(before, 2, founder))))
                    .hasMessageContaining("both sides of a partition could win");
        }
    }

    /// Another half may have got the right to go on, and this one knows neither its signer nor what it says.
    @Test
    void an_epoch_that_others_may_have_taken_is_never_overwritten() throws Exception {
        TestNode founder = founder();
        joined(founder, "member", Access.STANDARD);
        TestNode revoked = joined(founder, "revoked", Access.STANDARD);
        founder.identity.revoke(revoked.swarm.id());
        try (var server = new SeedServer()) {
            SeedSpores seeds = seeds(founder);
            URI place = server.uri("/home.spore");
            seeds.write(place, "", say(founder));
            for (String taken : List.of(
                    forged(Keys.envelopes(5), id(founder), 9, 1),
                    forged(revoked.envelopes, id(founder), 9, 1),
                    "mycelium-seed1-AAAA\n")) {
                server.put("/home.spore", taken);
                assertThatThrownBy(() -> seeds.write(place, "", say(founder)))
                        .hasMessageContaining("may rely on it. Delete it if none does");
                assertThat(server.text("/home.spore")).isEqualTo(taken);
            }
        }
    }

    private static void write(SeedSpores seeds, URI place, TestNode holder) {
        try {
            seeds.write(place, "", before -> Optional.of(epoch(before, 1, holder)));
        } catch (IdentityException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_newcomer_finds_the_maker_of_its_ticket_by_a_seed_spore() throws Exception {
        TestNode founder = founder();
        SeedSpores seeds = seeds(founder);
        String ticket = founder.invite(2, Access.STANDARD);
        // Its addresses in the ticket lead nowhere from now on.
        founder.swarm.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.2/tcp/0")));
        TestNode newcomer = node("newcomer");
        assertThatThrownBy(() -> newcomer.identity.join(ticket, "newcomer")).hasMessageContaining("is unreachable");

        seeds.offer(file(), "", ticket);
        String text = Files.readString(Path.of(file()));
        assertThat(newcomer.identity.join(text, "newcomer").name()).isEqualTo("test");

        // The next version keeps the ticket.
        seeds.write(file(), "", say(founder));
        assertThat(Files.readString(Path.of(file()))).contains(ticket);
        String alone = text.replace(ticket, "");
        TestNode second = node("second");
        assertThatThrownBy(() -> second.identity.join(alone, "second")).hasMessageContaining("contains no ticket");
        assertThat(second.identity.join(ticket + "\n" + alone, "second").name()).isEqualTo("test");
    }

    @Test
    void a_newcomer_refuses_the_seed_spore_of_another_network() throws Exception {
        TestNode founder = founder();
        forge(founder.envelopes, "00".repeat(32), 1);
        String text = founder.invite(1, Access.STANDARD) + "\n" + Files.readString(Path.of(file()));
        TestNode newcomer = node("newcomer");
        assertThatThrownBy(() -> newcomer.identity.join(text, "newcomer"))
                .hasMessageContaining("belongs to another network");
    }

    @Test
    void members_whose_addresses_all_changed_find_each_other_by_it() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        seeds(founder).keepAt(List.of(file()));
        await().until(() -> !seeds(member).places().isEmpty());
        // Other ports, and nothing is known of peers any more.
        founder.restart();
        member.restart();
        member.folder.resolve("issuer").toFile().delete();
        assertThat(member.isConnectedTo(founder)).isFalse();
        seeds(founder).write(file(), "", say(founder));
        try (var back = new SeedRejoin(seeds(member), member.identity, member.swarm)) {
            back.look();
            await().until(() -> member.isConnectedTo(founder));
        }
    }
}
