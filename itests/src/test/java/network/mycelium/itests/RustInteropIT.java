package network.mycelium.itests;

import network.mycelium.bench.libp2p.PeerProcess;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;

/// This libp2p and rust-libp2p, which makes no RSA keys.
@Tag("p2p")
class RustInteropIT extends InteropTests {
    @Override
    PeerProcess peer(String security, String key) throws Exception {
        Assumptions.assumeFalse(key.equals("rsa"), "rust-libp2p makes no RSA keys");
        return ForeignPeers.rust(security, key);
    }
}
