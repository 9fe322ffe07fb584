package network.mycelium.remote;

import network.mycelium.libp2p.PeerId;

/// Peers of tests.
final class Peers {
    private Peers() {}

    static PeerId peer(int number) {
        byte[] id = new byte[34];
        id[0] = 0x12;
        id[1] = 32;
        id[2] = (byte) number;
        return PeerId.parse(id);
    }
}
