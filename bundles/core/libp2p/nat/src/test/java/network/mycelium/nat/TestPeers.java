package network.mycelium.nat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Creates the peers of a test, and closes them afterwards.
public final class TestPeers implements AfterEachCallback {
    private final List<TestPeer> all = new ArrayList<>();

    public TestPeer add() {
        var peer = new TestPeer();
        all.add(peer);
        return peer;
    }

    @Override
    public void afterEach(ExtensionContext context) throws InterruptedException {
        for (TestPeer peer : all) {
            peer.close();
        }
    }
}
