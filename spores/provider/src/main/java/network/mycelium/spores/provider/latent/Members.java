package network.mycelium.spores.provider.latent;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.SeedSpores;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// Who belongs to the network and who is heard, as a node knows it. Thread-safe.
public interface Members extends Predicate<PeerId> {
    /// Also this node.
    Set<PeerId> living();

    /// Where a member says that it is reached; empty if it is not heard.
    List<Multiaddr> addresses(PeerId peer);

    Set<String> roles(PeerId peer);

    /// Those whom the newest seed spore names that this node has seen.
    List<PeerId> seeds();

    /// By how much this node's clock is ahead of those of the others.
    Duration ahead();

    /// @param listener told when a member came or went
    AutoCloseable listen(Runnable listener);

    /// By what the network's identity, presence and seed spores say.
    static Members of(NetworkIdentity identity, Presence presence, SeedSpores seeds) {
        return new Members() {
            // Asking for a stranger goes through all members, and anybody can name strangers.
            private static final long RELOAD = Duration.ofMillis(100).toNanos();

            private volatile Set<PeerId> known = Set.of();
            private volatile long loaded = System.nanoTime() - RELOAD;

            @Override
            public boolean test(PeerId peer) {
                if (System.nanoTime() - loaded >= RELOAD) {
                    known = identity.members().stream()
                            .filter(member -> !member.revoked() && member.access() != Access.RESTRICTED)
                            .map(Member::peer)
                            .collect(Collectors.toUnmodifiableSet());
                    loaded = System.nanoTime();
                }
                return known.contains(peer);
            }

            @Override
            public Set<PeerId> living() {
                return presence.present().stream().map(Presence.Present::peer).collect(Collectors.toUnmodifiableSet());
            }

            @Override
            public List<Multiaddr> addresses(PeerId peer) {
                return presence.present().stream()
                        .filter(present -> present.peer().equals(peer))
                        .flatMap(present -> present.addresses().stream())
                        .toList();
            }

            @Override
            public Set<String> roles(PeerId peer) {
                return identity.member(peer).map(Member::roles).map(Set::copyOf).orElse(Set.of());
            }

            @Override
            public List<PeerId> seeds() {
                return seeds.newest().stream()
                        .flatMap(seed -> seed.content().backbone().stream())
                        .map(SeedSpores.Whereabouts::peer)
                        .toList();
            }

            @Override
            public Duration ahead() {
                Duration ahead = presence.ahead();
                // Two nodes would each adopt the other's clock. They use the later one, as a reset clock is early.
                return ahead.toSeconds() > 0 && presence.present().size() <= 2 ? Duration.ZERO : ahead;
            }

            @Override
            public AutoCloseable listen(Runnable listener) {
                return presence.listen(listener);
            }
        };
    }
}
