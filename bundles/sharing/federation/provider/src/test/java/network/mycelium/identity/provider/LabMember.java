package network.mycelium.identity.provider;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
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

    /// The services of the member's node.
    public record Services(
            NetworkIdentity identity,
            Statements statements,
            Charters charters,
            Presence presence,
            Host host,
            Envelopes envelopes) {}

    public Services services() {
        return new Services(node.identity, node.statements, node.charters, node.presence, node.swarm, node.envelopes);
    }

    @Override
    public void close() {
        node.close();
    }
}
