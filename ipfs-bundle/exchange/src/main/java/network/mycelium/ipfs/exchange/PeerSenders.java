package network.mycelium.ipfs.exchange;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;

/// One [PeerSender] for each peer. Thread-safe.
final class PeerSenders {
    private final Host host;
    private final Map<PeerId, PeerSender> all = new ConcurrentHashMap<>();

    PeerSenders(Host host) {
        this.host = host;
    }

    PeerSender of(PeerId peer) {
        return all.computeIfAbsent(peer, id -> new PeerSender(host, id));
    }

    void drop(PeerId peer) {
        PeerSender peerSender = all.remove(peer);
        if (peerSender != null) {
            peerSender.drop();
        }
    }

    void closeIdle() {
        all.values().removeIf(PeerSender::closeIfIdle);
    }

    void close() {
        all.values().forEach(PeerSender::drop);
        all.clear();
    }
}
