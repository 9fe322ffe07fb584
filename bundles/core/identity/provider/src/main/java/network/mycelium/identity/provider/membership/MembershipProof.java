package network.mycelium.identity.provider.membership;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.identity.JoinRelay;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Signed;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.MalformedDocument;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.exchange.CharterExchange;
import network.mycelium.identity.provider.view.Rejection;
import network.mycelium.libp2p.Admission;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.support.deadline.ProgressDeadline;
import network.mycelium.wire.Delimited;

/// Both ends of a connection prove that they are members of this network, before anything else happens on it.
///
/// Each sends a nonce and a keyed hash over it, its side and the connection's binding, whose key is the network's id.
/// That tells nothing to somebody who does not know the id, and nobody can make one without it: not by sending back
/// what
/// it got, for each side's differs, nor by handing on a member's, for each connection's does. If the other side's is
/// right, both come to the same charters ([CharterExchange]), so that a removal takes effect at the first peer
/// that knows it. Then each sends its certificate with renewals and rotations, what it knows of the other's, which
/// may have expired, and a signature over both nonces, both peers and the binding: it is good for this connection
/// and no other.
public final class MembershipProof implements Admission, ProtocolHandler {
    private static final Logger LOG = System.getLogger(MembershipProof.class.getName());
    public static final String PROTOCOL = "/mycelium/membership/2.0.0";
    /// Members of format 1 use it to fetch the upgraded network, before they can prove their membership.
    public static final String UPGRADE_PROTOCOL = "/mycelium/upgrade/1.0.0";

    /// An AutoNAT server dials back with a temporary key. Only the component `nat` offers this protocol.
    private static final String DIAL_BACK_PROTOCOL = "/libp2p/autonat/2/dial-back";

    private static final String DOMAIN = "mycelium-membership";
    private static final byte[] TYPE = {};
    private static final int MAX_HELLO = 256;
    private static final int MAX_PROOF = 256 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration REFUSAL_SHOWN = Duration.ofMinutes(1);

    private final byte[] network;
    private final Envelopes envelopes;
    private final NetworkDocuments documents;
    private final SecureRandom random = new SecureRandom();
    private final AtomicLong agreements = new AtomicLong();
    /// Connections whose other side dialled, and what came of its proof; forgotten with the connection.
    private final Map<Connection, CompletableFuture<Void>> incoming = Collections.synchronizedMap(new WeakHashMap<>());

    /// Connections on which a ticket is being redeemed. The timeouts of that stream limit them.
    private final Set<Connection> joining = ConcurrentHashMap.newKeySet();
    /// When members last refused this node's proof, as [System#nanoTime] gives it.
    private final Map<PeerId, Long> refusedBy = new ConcurrentHashMap<>();

    public MembershipProof(Envelopes envelopes, NetworkDocuments documents) {
        this.network = documents.genesis().hash().bytes();
        this.envelopes = envelopes;
        this.documents = documents;
    }

    @Override
    public Set<String> protocols() {
        return Set.of(PROTOCOL, JoinProtocol.PROTOCOL, UPGRADE_PROTOCOL, JoinRelay.PROTOCOL, DIAL_BACK_PROTOCOL);
    }

    @Override
    public void admit(Connection connection) throws IOException {
        if (connection.outbound()) {
            try (Stream stream = connection.open(PROTOCOL)) {
                prove(stream);
            } catch (IOException e) {
                throw new Libp2pException(Kind.REFUSED, whyRefused(connection, e), e);
            }
            return;
        }
        try {
            awaitProof(connection);
        } catch (ExecutionException | TimeoutException e) {
            throw new Libp2pException(Kind.REFUSED, connection.peer() + " did not prove that it is a member", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Libp2pException(Kind.CLOSED, "The thread was interrupted", e);
        } finally {
            incoming.remove(connection);
        }
    }

    private void awaitProof(Connection connection) throws ExecutionException, InterruptedException, TimeoutException {
        ProgressDeadline.watching(TIMEOUT, () -> needsMoreTime(connection) ? System.nanoTime() : 0)
                .get(waiting(connection));
    }

    @Override
    public boolean needsMoreTime(Connection connection) {
        return joining.contains(connection);
    }

    /// Answers a stranger's ticket. The documents of a large network take minutes on a slow link.
    public void answerJoin(Stream stream, JoinProtocol.Issuer issuer) throws IOException {
        Connection connection = stream.connection();
        try {
            JoinProtocol.answer(stream, issuer, () -> joining.add(connection), () -> joining.remove(connection));
        } finally {
            joining.remove(connection);
            isOver(connection);
        }
    }

    private static String whyRefused(Connection connection, IOException e) {
        if (!(e instanceof Libp2pException known)) {
            return "%s did not prove that it is a member: %s".formatted(connection.peer(), e.getMessage());
        }
        return switch (known.kind()) {
            case UNSUPPORTED -> connection.peer() + " belongs to no network, but this node does";
            case RESET, CLOSED ->
                connection.peer()
                        + " refused this node: it belongs to another network, or does not list this node as a member";
            default -> e.getMessage();
        };
    }

    /// How often this node and another one found that they follow the same charters.
    public long agreements() {
        return agreements.get();
    }

    /// The members that refused this node lately, and have not accepted it since.
    public Set<PeerId> refusedBy() {
        long now = System.nanoTime();
        refusedBy.values().removeIf(when -> now - when > REFUSAL_SHOWN.toNanos());
        return Set.copyOf(refusedBy.keySet());
    }

    private CompletableFuture<Void> waiting(Connection connection) {
        return incoming.computeIfAbsent(connection, c -> new CompletableFuture<>());
    }

    @Override
    public void handle(Stream stream) throws IOException {
        CompletableFuture<Void> result = waiting(stream.connection());
        try {
            prove(stream);
            result.complete(null);
        } catch (IOException | RuntimeException e) {
            result.completeExceptionally(e);
            throw e;
        }
    }

    /// The connection of somebody who only came to join.
    public void isOver(Connection connection) {
        waiting(connection).completeExceptionally(new IOException("The peer connected only to join"));
    }

    private void prove(Stream stream) throws IOException {
        stream.timeout(TIMEOUT);
        boolean first = stream.connection().outbound();
        byte[] mine = new byte[Hello.NONCE];
        random.nextBytes(mine);
        byte[] theirs;
        if (first) {
            Delimited.write(stream, hello(stream, mine));
        }
        theirs = nonce(stream, Delimited.read(stream.input(), MAX_HELLO));
        if (theirs == null) {
            throw refused(stream, "it is a member of another network");
        }
        if (!first) {
            Delimited.write(stream, hello(stream, mine));
        }
        Sender from = Sender.stranger(stream.peer().toString());
        if (CharterExchange.run(stream, documents, from, first)) {
            agreements.incrementAndGet();
        } else {
            LOG.log(Level.WARNING, "{0} follows another charter of this network", stream.peer());
        }
        byte[] proof = proof(stream, mine, theirs);
        if (first) {
            Delimited.write(stream, proof);
            check(stream, Delimited.read(stream.input(), MAX_PROOF), theirs, mine);
        } else {
            check(stream, Delimited.read(stream.input(), MAX_PROOF), theirs, mine);
            Delimited.write(stream, proof);
        }
    }

    private byte[] hello(Stream stream, byte[] nonce) {
        Connection connection = stream.connection();
        return Hello.of(network, connection.binding(), connection.outbound(), nonce)
                .toBytes();
    }

    /// @return null if the other side is of another network
    private byte[] nonce(Stream stream, byte[] hello) throws IOException {
        try {
            Hello theirs = Hello.parse(hello);
            Connection connection = stream.connection();
            return theirs.isOf(network, connection.binding(), !connection.outbound()) ? theirs.nonce() : null;
        } catch (IllegalArgumentException e) {
            throw new IOException("The peer sent an invalid membership handshake", e);
        }
    }

    private byte[] proof(Stream stream, byte[] mine, byte[] theirs) throws IOException {
        byte[] signed = signed(stream, envelopes.self().bytes(), mine, theirs);
        List<byte[]> items = new ArrayList<>(documents.ownCredentials());
        items.addAll(documents.credentials(stream.peer()));
        return new Proof(envelopes.seal(DOMAIN, TYPE, signed), items, false).toBytes();
    }

    private static byte[] signed(Stream stream, byte[] signer, byte[] signersNonce, byte[] othersNonce) {
        return new Proof.Content(
                        signer, signersNonce, othersNonce, stream.connection().binding())
                .toBytes();
    }

    private void check(Stream stream, byte[] proof, byte[] theirs, byte[] mine) throws IOException {
        Proof told;
        try {
            told = Proof.parse(proof);
            if (told.refused() && stream.connection().outbound()) {
                throw refusal(stream, told);
            }
            Envelopes.Opened opened = envelopes.open(DOMAIN, told.envelope());
            byte[] expected = signed(stream, stream.peer().bytes(), theirs, mine);
            if (!opened.signer().equals(stream.peer()) || !MessageDigest.isEqual(opened.payload(), expected)) {
                throw refused(stream, "its proof is not for this connection");
            }
            documents.takeAll(told.items(), Sender.stranger(stream.peer().toString()));
        } catch (IllegalArgumentException e) {
            throw refused(stream, "its proof is invalid: " + e.getMessage());
        }
        if (!documents.view(view -> view.isMember(stream.peer()))) {
            if (!stream.connection().outbound()) {
                explain(stream, told);
            }
            throw refused(stream, "it is not a member");
        }
        refusedBy.remove(stream.peer());
    }

    /// Sends a refused dialler the signed documents that are in effect about it.
    private void explain(Stream stream, Proof told) {
        List<byte[]> items =
                documents.verdictOn(claimedId(told).orElse(stream.peer().toString()));
        try {
            Delimited.write(stream, new Proof(new byte[0], items, true).toBytes());
            // The dialler closes the stream when it has read that; closing it here first could discard it.
            stream.input().read();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} did not wait for the refusal: {1}", stream.peer(), e.getMessage());
        }
    }

    /// A proof begins with the sender's certificate, whose key is its first peer id.
    private static Optional<String> claimedId(Proof told) {
        try {
            return !told.items().isEmpty()
                            && Item.parse(told.items().getFirst()) instanceof Item.OfStatement(Signed signed)
                    ? Optional.of(StatementDocument.parse(signed.document())
                            .register()
                            .key())
                    : Optional.empty();
        } catch (MalformedDocument e) {
            return Optional.empty();
        }
    }

    private Libp2pException refusal(Stream stream, Proof told) throws IOException {
        documents.takeAll(told.items(), Sender.stranger(stream.peer().toString()));
        if (documents.view(view -> view.member(stream.peer())).isPresent()) {
            refusedBy.put(stream.peer(), System.nanoTime());
        }
        return new Libp2pException(
                Kind.REFUSED,
                "%s refused this node: %s"
                        .formatted(
                                stream.peer(),
                                documents
                                        .rejection()
                                        .map(Rejection::reason)
                                        .orElse("it does not list this node as a member")));
    }

    private static Libp2pException refused(Stream stream, String why) {
        return new Libp2pException(Kind.REFUSED, "%s is refused: %s".formatted(stream.peer(), why));
    }
}
