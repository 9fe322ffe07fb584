package network.mycelium.libp2p.provider.addresses;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.libp2p.AddressManager.Observed;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.limits.Origin;

/// At which addresses the peers who dialled this node say they found it.
///
/// Anybody can say anything, and others will dial what comes of it. So an address counts once [#WITNESSES] peers of
/// different origins tell it at the same time, as many as go-libp2p asks for. It stays for [#KEPT] after the last of
/// them left, for a node that tells others no more where it is will not be dialled by those who could confirm it. Each
/// connection has one word, so there is no more to remember than there are connections. One thread at a time.
final class Observations {
    static final int WITNESSES = 4;
    /// Confirmed addresses; a node has few, and peers may invent many.
    static final int MOST = 8;
    static final Duration KEPT = Duration.ofHours(1);

    private record Word(Origin by, Multiaddr address) {}

    private final Map<Object, Word> words = new HashMap<>();
    /// When each was last told by anybody.
    private final Map<Multiaddr, Long> confirmed = new LinkedHashMap<>();

    /// @param connection by which it was told; the word before it is forgotten
    void told(Object connection, Origin by, Multiaddr address) {
        words.put(connection, new Word(by, address));
    }

    void ended(Object connection) {
        words.remove(connection);
    }

    /// @param now nanoseconds of a clock that never goes back
    List<Observed> all(long now) {
        Map<Multiaddr, Set<Origin>> witnesses = new LinkedHashMap<>();
        confirmed.keySet().forEach(address -> witnesses.put(address, new HashSet<>()));
        for (Word word : words.values()) {
            witnesses.computeIfAbsent(word.address(), a -> new HashSet<>()).add(word.by());
        }
        witnesses.forEach((address, by) -> {
            if (by.size() >= WITNESSES && confirmed.size() < MOST || !by.isEmpty() && confirmed.containsKey(address)) {
                confirmed.put(address, now);
            }
        });
        confirmed.values().removeIf(last -> now - last > KEPT.toNanos());
        return witnesses.entrySet().stream()
                .map(e -> new Observed(e.getKey(), e.getValue().size(), confirmed.containsKey(e.getKey())))
                .filter(observed -> observed.confirmed() || observed.witnesses() > 0)
                .toList();
    }
}
