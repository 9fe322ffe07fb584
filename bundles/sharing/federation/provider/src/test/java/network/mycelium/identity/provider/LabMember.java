package network.mycelium.identity.provider;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.function.Predicate;
import network.mycelium.federation.provider.agreement.NodeServices;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Sealing;
import network.mycelium.libp2p.core.seal.NodeSealing;
import network.mycelium.node.command.Access;

/// Opens the identity tests' node to the federation tests: real charters, statements and membership on loopback.
public final class LabMember implements AutoCloseable {
    private final TestNode node;

    public LabMember(Path directory) throws IOException {
        node = new TestNode(directory);
    }

    public NetworkIdentity identity() {
        return node.identity;
    }

    public Sealing sealing() {
        return new NodeSealing(node.key, new SecureRandom());
    }

    public String invite(Access access) throws IdentityException {
        return node.invite(1, access);
    }

    public NodeServices services(Predicate<PeerId> isBridge, InstantSource clock) {
        return new NodeServices(
                node.identity,
                node.statements,
                node.charters,
                node.presence,
                node.swarm,
                node.envelopes,
                isBridge,
                clock);
    }

    @Override
    public void close() {
        node.close();
    }
}
