package network.mycelium.identity.provider.compat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.ThrottledIntake;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.membership.CheckedWelcome;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.ProtoWriter;

/// The founder's signature that a new network continues one of format 1. Each node that has followed it keeps it, and
/// gives it to the members that have not. Thread-safe.
public final class Succession implements ProtocolHandler {
    /// Open before a connection is admitted: who asks cannot prove membership of the new network yet.
    public static final String PROTOCOL = UpgradeMessage.PROTOCOL;

    static final String FILE = "succession";

    private static final String DOMAIN = "mycelium-succession";

    private final Path file;
    private final NetworkDocuments documents;

    public Succession(Path directory, NetworkDocuments documents) {
        this.file = directory.resolve(FILE);
        this.documents = documents;
    }

    /// Whether the network in a directory continues one of format 1.
    public static boolean isIn(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    static UpgradeMessage sign(Format1Book book, DocumentStore store, Envelopes founder) {
        byte[] envelope = founder.seal(DOMAIN, new byte[0], payload(book, store.genesis()));
        return UpgradeMessage.of(book.founderCredentials())
                .with(envelope, store.genesis().bytes(), store.everything());
    }

    private static byte[] payload(Format1Book book, Document<Genesis> next) {
        return new ProtoWriter()
                .bytes(1, book.genesis().id().bytes())
                .bytes(2, next.hash().bytes())
                .toBytes();
    }

    /// Checks that a network descends from the old one and has this node for a member.
    ///
    /// @param founder the present key of the old network's founder
    /// @return the response with the documents that were accepted
    /// @throws IdentityException INVALID if not
    static UpgradeMessage verify(
            UpgradeMessage response, Format1Book book, PeerId founder, Envelopes self, InstantSource clock)
            throws IdentityException {
        Document<Genesis> genesis = CheckedWelcome.genesis(response.genesis());
        Envelopes.Opened opened;
        try {
            opened = self.open(DOMAIN, response.succession());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, "its succession is damaged or forged: " + e.getMessage(), e);
        }
        if (!Arrays.equals(opened.payload(), payload(book, genesis))) {
            throw new IdentityException(Kind.INVALID, "its network does not descend from this one");
        }
        if (!opened.signer().equals(founder)) {
            throw new IdentityException(
                    Kind.INVALID,
                    "its succession is signed by %s, but the founder is %s".formatted(opened.signer(), founder));
        }
        var store = new DocumentStore(genesis, new NodeSigner(self).check());
        ThrottledIntake.take(store, response.items(), founder.toString(), clock);
        if (!isKnown(store.holding(), self.self())) {
            throw new IdentityException(Kind.INVALID, "it sent no certificate for this node");
        }
        return response.with(response.succession(), response.genesis(), store.everything());
    }

    /// Also a member whose certificate has expired while it was away.
    private static boolean isKnown(Holding holding, PeerId peer) {
        return FirstCharter.key(peer).flatMap(holding::whose).isPresent();
    }

    @Override
    public void handle(Stream stream) throws IOException {
        UpgradeMessage response = response(stream.peer());
        UpgradeMessage.serve(stream, request -> response);
    }

    private UpgradeMessage response(PeerId peer) throws IOException {
        if (!documents.read(holding -> isKnown(holding, peer))) {
            return UpgradeMessage.refusal("the upgraded network does not list this key as a member, or has revoked it");
        }
        try {
            UpgradeMessage kept = UpgradeMessage.parse(Files.readAllBytes(file));
            return kept.with(kept.succession(), documents.genesis().bytes(), documents.everything());
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged: " + e.getMessage(), e);
        }
    }
}
