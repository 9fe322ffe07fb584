package network.mycelium.libp2p.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.provider.peers.KnownAddress;
import network.mycelium.libp2p.provider.peers.PeerBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerFileTest {
    private static final PeerId PEER = PeerId.parse("12D3KooWEKueEnDnHZ93nQ5tgTH6yMu96Jc3ALtHmQrkzWorWeA5");

    @TempDir
    Path home;

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private static Multiaddr at(int port) {
        return Multiaddr.parse("/ip4/192.0.2.1/tcp/" + port);
    }

    private Path file() {
        return home.resolve("peers");
    }

    private PeerBook restarted() throws IOException {
        var book = new PeerBook(() -> now);
        new PeerFile(file(), book).read();
        return book;
    }

    private PeerBook saved(PeerBook book) throws IOException {
        new PeerFile(file(), book).close();
        return restarted();
    }

    private static List<Multiaddr> addresses(PeerBook book) {
        return book.info(PEER).map(PeerInfo::addresses).orElse(List.of());
    }

    @Test
    void hearsay_is_still_hearsay_after_a_restart_and_ends_when_it_would_have() throws Exception {
        var book = new PeerBook(() -> now);
        book.identified(PEER, Set.of(), "");
        book.told(PEER, List.of(at(1), at(2)));
        book.reached(PEER, at(3));
        book.found(PEER, List.of(at(4)), Duration.ofMinutes(10));
        now = now.plusSeconds(300);
        PeerBook again = saved(saved(book));
        assertThat(again.addresses(PEER)).isEqualTo(book.addresses(PEER)).hasSize(4);
        assertThat(again.info(PEER)).isEqualTo(book.info(PEER));

        again.told(PEER, List.of(at(5)));
        assertThat(addresses(again))
                .as("the peer's word replaces its own alone")
                .containsExactly(at(5), at(3), at(4));
        now = now.plusSeconds(301);
        assertThat(addresses(again)).containsExactly(at(5), at(3));
        assertThat(addresses(saved(again))).containsExactly(at(5), at(3));
    }

    @Test
    void a_line_that_cannot_be_read_costs_that_peer_alone_and_older_files_are_read() throws Exception {
        String other = "12D3KooWKnDdG3iXw9eTFijk3EWSunZcFi54Zka4wmtqtt6rPxc8";
        for (String bad : List.of("x", "1 2", other, other + " x", other + " 9000000000000000000")) {
            Files.writeString(file(), bad + "\n" + PEER + " 1767225600 " + at(1) + "\n");
            assertThat(restarted().all()).extracting(PeerInfo::id).containsExactly(PEER);
        }
        for (String bad : List.of("nobody@5", "others@", "others", "others@9000000000000000000")) {
            Files.writeString(file(), PEER + " 1767225600 " + bad + at(1) + "\n");
            assertThat(restarted().all()).as(bad).isEmpty();
        }
        Files.writeString(file(), PEER + " 1767225600 " + at(1) + "\n");
        assertThat(restarted().addresses(PEER))
                .extracting(KnownAddress::source)
                .containsExactly(KnownAddress.Source.PEER);
    }
}
