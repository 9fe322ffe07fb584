package network.mycelium.identity.provider.sealed;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.identity.Member;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.sealed.SealedContent.Box;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Sealing;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;
import network.mycelium.wire.RequestServer;

/// Finds the key of a sealed content: in the statement, among the keys received earlier, or from another reader. Any
/// reader shares the key with any other, so the author need not be online for later readers. Thread-safe.
public final class ContentKeys implements ProtocolHandler, MetricSource {
    public static final String PROTOCOL = "/mycelium/sealed/1.0.0";
    private static final Logger LOG = System.getLogger(ContentKeys.class.getName());
    private static final String DOMAIN = "mycelium-sealed";
    private static final int MAX_REQUEST = 4 << 10;
    private static final int MAX_ANSWER = 1 << 10;
    /// Readers that are asked before it is given up.
    private static final int MAX_ASKED = 16;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final byte[] network;
    private final Host host;
    private final Sealing sealing;
    private final Statements statements;
    private final Function<PeerId, Optional<Member>> members;
    private final Supplier<List<PeerId>> living;
    private final KeptKeys kept;
    private final RequestResponse<KeyRequest, KeyAnswer> rpc = new RequestResponse<>(
            PROTOCOL,
            TIMEOUT,
            new MessageCodec<>(MAX_REQUEST, KeyRequest::toBytes, KeyRequest::parse),
            new MessageCodec<>(MAX_ANSWER, KeyAnswer::toBytes, KeyAnswer::parse));
    private final RequestServer<KeyRequest, KeyAnswer> server = rpc.server(this::answer);

    /// @param network the network's id
    /// @param members who somebody is
    /// @param living members that can be asked
    public ContentKeys(
            String network,
            Host host,
            Sealing sealing,
            Statements statements,
            Function<PeerId, Optional<Member>> members,
            Supplier<List<PeerId>> living,
            Path file) {
        this.network = HexFormat.of().parseHex(network);
        this.host = host;
        this.sealing = sealing;
        this.statements = statements;
        this.members = members;
        this.living = living;
        this.kept = new KeptKeys(file);
    }

    /// Seals the key to a content for one reader.
    Box box(SealedContent content, String kind, String key, PeerId reader, byte[] secret) {
        return Box.of(reader, sealing.seal(reader, DOMAIN, content.seal(network, kind, key), secret));
    }

    /// The key to a content, if this node has it.
    Optional<byte[]> find(Statement statement, SealedContent content) {
        byte[] seal = content.seal(network, statement.kind(), statement.key());
        return content.boxFor(host.id())
                .flatMap(box -> open(seal, box))
                .or(() -> kept.find(seal, host.id()).flatMap(box -> open(seal, box)));
    }

    private Optional<byte[]> open(byte[] seal, Box box) {
        try {
            return Optional.of(sealing.open(DOMAIN, seal, box.sealed()));
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "a key that was sealed for this node does not open: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    /// Asks other readers, one after the other, and keeps what one of them gives.
    Optional<byte[]> ask(Statement statement, SealedContent content) {
        List<PeerId> readers = new ArrayList<>(living.get());
        readers.removeIf(peer -> peer.equals(host.id()) || !mayRead(content, peer));
        Collections.shuffle(readers);
        byte[] seal = content.seal(network, statement.kind(), statement.key());
        for (PeerId reader : readers.subList(0, Math.min(MAX_ASKED, readers.size()))) {
            try {
                var box = Box.of(host.id(), ask(reader, statement));
                Optional<byte[]> secret = box.sealed().length == 0 ? Optional.empty() : open(seal, box);
                if (secret.isPresent()) {
                    kept.keep(seal, box, seals());
                    return secret;
                }
            } catch (IOException | IllegalArgumentException e) {
                LOG.log(Level.DEBUG, "{0} did not provide the key: {1}", reader, e.toString());
            }
        }
        return Optional.empty();
    }

    private byte[] ask(PeerId reader, Statement statement) throws IOException {
        var request = new KeyRequest(
                statement.kind(), statement.key(), Hash.sha256(statement.body()).bytes());
        return rpc.call(host, reader, request).sealed();
    }

    boolean mayRead(SealedContent content, PeerId peer) {
        return members.apply(peer)
                .filter(member -> member.peer().equals(peer))
                .filter(content.readers()::admit)
                .isPresent();
    }

    @Override
    public void handle(Stream stream) throws IOException {
        server.handle(stream);
    }

    @Override
    public List<Metric> read() {
        return server.read();
    }

    /// Returns only the key of a statement that is in effect, and only to a peer that this node knows as a reader.
    private KeyAnswer answer(PeerId asker, KeyRequest request) {
        if (!SealedDocuments.KINDS.contains(request.kind())) {
            return KeyAnswer.NONE;
        }
        return statements
                .find(request.kind(), request.key())
                .filter(statement -> Arrays.equals(Hash.sha256(statement.body()).bytes(), request.body()))
                .flatMap(statement -> SealedDocuments.content(statement)
                        .filter(content -> mayRead(content, asker))
                        .flatMap(content -> find(statement, content)
                                .map(secret -> box(content, request.kind(), request.key(), asker, secret))))
                .map(box -> new KeyAnswer(box.sealed()))
                .orElse(KeyAnswer.NONE);
    }

    /// Before this node gets another key: makes sure that it can read with that one what it can read now, even if no
    /// other reader lives then.
    public void sealFor(PeerId next) throws IOException {
        Set<String> seals = seals();
        for (String kind : SealedDocuments.KINDS) {
            for (Statement statement : statements.of(kind)) {
                Optional<SealedContent> content = SealedDocuments.content(statement);
                Optional<byte[]> secret = content.flatMap(c -> find(statement, c));
                if (secret.isPresent()) {
                    Box box = box(content.get(), kind, statement.key(), next, secret.get());
                    kept.keep(content.get().seal(network, kind, statement.key()), box, seals);
                }
            }
        }
    }

    /// Of all that holds now.
    private Set<String> seals() {
        return SealedDocuments.KINDS.stream()
                .flatMap(kind -> statements.of(kind).stream())
                .flatMap(
                        statement -> SealedDocuments.content(statement)
                                .map(content -> content.seal(network, statement.kind(), statement.key()))
                                .stream())
                .map(HexFormat.of()::formatHex)
                .collect(Collectors.toSet());
    }
}
