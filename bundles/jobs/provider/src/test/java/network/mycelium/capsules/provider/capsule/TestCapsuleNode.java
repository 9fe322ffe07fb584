package network.mycelium.capsules.provider.capsule;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Lineage;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.storage.Stores;

/// The real capsule store of one node, for the tests of other packages. It downloads only the capsules that it needs.
public final class TestCapsuleNode implements AutoCloseable {
    private final CapsuleNode node;

    public TestCapsuleNode(
            Host host, Envelopes key, NetworkIdentity identity, Stores stores, Supplier<List<PeerId>> present) {
        var settings = new CapsuleSync.Settings(0, Duration.ofHours(1));
        node = new CapsuleNode(host, key, identity, stores, TestMembers.QUOTA, present, () -> settings);
        node.start();
    }

    public static Envelopes key(String name) {
        return TestMembers.key(name);
    }

    public Capsules capsules() {
        return node.capsules;
    }

    public Lineage lineage() {
        return node.lineage;
    }

    @Override
    public void close() throws Exception {
        node.close();
    }
}
