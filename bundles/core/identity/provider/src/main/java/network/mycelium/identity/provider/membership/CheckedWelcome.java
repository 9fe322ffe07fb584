package network.mycelium.identity.provider.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.ThrottledIntake;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.view.MemberView;

/// What somebody gave for a ticket, or to who recovers a network, checked before anything of it lies on the disk.
public final class CheckedWelcome {
    private final DocumentStore store;
    private final Pin pin;
    private final InstantSource clock;

    private CheckedWelcome(DocumentStore store, Pin pin, InstantSource clock) {
        this.store = store;
        this.pin = pin;
        this.clock = clock;
    }

    /// @throws IdentityException INVALID if it is of another network or does not make this node a member
    public static CheckedWelcome check(
            JoinProtocol.Welcome welcome, Ticket ticket, NodeSigner signer, InstantSource clock)
            throws IdentityException {
        Document<Genesis> genesis = genesis(welcome.genesis());
        if (!genesis.hash().equals(ticket.network())) {
            throw invalid("The ticket's issuer belongs to a different network than the ticket names");
        }
        var welcomed = new CheckedWelcome(new DocumentStore(genesis, signer.check()), ticket.tip(), clock);
        welcomed.store.pin(ticket.tip());
        ThrottledIntake.take(
                welcomed.store, welcome.documents(), ticket.issuer().toString(), clock);
        if (!welcomed.store.path().contains(ticket.tip().charter())) {
            throw invalid("The ticket's issuer did not send the charter that the ticket names");
        }
        long now = clock.millis();
        if (!welcomed.store.holding().isOperator(Key.of(ticket.issuer()))) {
            throw invalid("The issuer of the ticket is not an operator");
        }
        if (!new MemberView(welcomed.store.holding(), now).isMember(NodeSigner.peer(signer.key()))) {
            throw invalid("The ticket's issuer sent an invalid certificate");
        }
        return welcomed;
    }

    public static Document<Genesis> genesis(byte[] bytes) throws IdentityException {
        try {
            return Document.genesis(bytes);
        } catch (IllegalArgumentException e) {
            throw invalid("The genesis document is invalid: " + e.getMessage());
        }
    }

    private static IdentityException invalid(String why) {
        return new IdentityException(Kind.INVALID, why + ".");
    }

    /// Writes it to the disk of a node that belongs to no network yet; the genesis document comes last, by the
    /// caller.
    public void keep(Path directory) throws IOException {
        NetworkDocuments.keep(directory, store.everything(), Optional.of(pin), clock.millis());
    }
}
