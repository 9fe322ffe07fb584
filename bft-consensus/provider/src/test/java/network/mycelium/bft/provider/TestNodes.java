package network.mycelium.bft.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.provider.decision.EquivocationLog;
import network.mycelium.bft.provider.decision.RefusalLog;
import network.mycelium.bft.provider.decision.VotePolicy;
import network.mycelium.bft.provider.epoch.EpochLogs;
import network.mycelium.bft.provider.replica.EnvelopeSignatures;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;

/// Nodes with real validators, journals and signatures in one process, over streams in memory. What holds in their
/// network lies on one board that all see.
final class TestNodes implements AutoCloseable {
    private static final String BUNDLE = "network.mycelium.bft";
    private static final Hash NETWORK = Hash.sha256(new byte[] {9});

    private final Path folder;
    private final MemoryNetwork network = new MemoryNetwork(1, Conditions.LOCAL);
    private final Map<Integer, Node> nodes = new LinkedHashMap<>();
    /// Guarded by this, as all that lies on the board.
    private final List<Quorum.Epoch> epochs = new ArrayList<>();

    private boolean dismissed;
    private final Map<Hash, Set<PeerId>> signers = new LinkedHashMap<>();
    private final Map<Hash, Document<StatementDocument>> said = new LinkedHashMap<>();
    private int sequence;
    private int charter = 1;

    /// The term of fences on all nodes.
    volatile Duration term = FenceTerm.DEFAULT;

    TestNodes(Path folder) {
        this.folder = folder;
    }

    static PeerId peer(int number) {
        return Votes.key(number).peerId();
    }

    /// One of them, while it runs.
    final class Node implements Quorum, AutoCloseable {
        final int number;
        final VotePolicy judge;
        final EquivocationLog lies;
        final RefusalLog refusals;
        final Engine engine;
        volatile boolean objects;
        private final MemoryHost host;
        private final TestStores stores;

        private Node(int number) {
            this.number = number;
            this.host = network.host(peer(number));
            this.stores = TestStores.in(folder.resolve("node" + number), BUNDLE);
            Signatures signatures = new EnvelopeSignatures(new NodeEnvelopes(Votes.key(number)));
            this.judge = new VotePolicy(new Everybody(), signatures, true, List.of("publisher"));
            this.lies = new EquivocationLog(stores.stores().log("lies", Log.Options.DEFAULT));
            this.refusals = new RefusalLog(stores.stores().log("refusals", RefusalLog.OPTIONS));
            this.engine = new Engine(
                            host,
                            signatures,
                            this,
                            new EpochLogs(
                                    stores.stores(),
                                    stores.admin(),
                                    BUNDLE,
                                    folder.resolve("marks" + number),
                                    Optional.empty()),
                            judge,
                            lies,
                            refusals,
                            new Engine.Admitted(peer -> true, peer -> true),
                            () -> term,
                            (part, votes) -> {})
                    .start();
        }

        /// Makes every write to a journal fail, until that is opened again.
        void failDisk() {
            stores.admin().stores().stream()
                    .filter(store -> store.name().startsWith("epoch-"))
                    .forEach(store -> stores.stores().close(store.name()));
        }

        @Override
        public List<Epoch> epochs() {
            synchronized (TestNodes.this) {
                return List.copyOf(epochs);
            }
        }

        @Override
        public Optional<Epoch> present() {
            synchronized (TestNodes.this) {
                return dismissed || epochs.isEmpty() ? Optional.empty() : Optional.of(epochs.getLast());
            }
        }

        @Override
        public List<Waiting> waiting() {
            synchronized (TestNodes.this) {
                return said.values().stream()
                        .filter(document -> !holds(document))
                        .map(document -> new Waiting(
                                document.bytes(), List.copyOf(signers.getOrDefault(document.hash(), Set.of()))))
                        .toList();
            }
        }

        @Override
        public byte[] draft(String kind, String key, byte[] body, Duration life) {
            return statement(kind, key).bytes();
        }

        @Override
        public Optional<byte[]> reissued(byte[] document) {
            Document<StatementDocument> old = Document.statement(document);
            return Optional.of(successor(old)).filter(next -> !next.equals(old)).map(Document::bytes);
        }

        @Override
        public List<String> objections(byte[] document) {
            return objects ? List.of("it is made under another charter") : List.of();
        }

        @Override
        public Statement sign(byte[] document) throws IdentityException {
            TestNodes.this.sign(Document.statement(document), host.id());
            return null;
        }

        void vote(Document<StatementDocument> document, boolean yes) {
            judge.hear(document.hash(), yes);
            engine.wake();
        }

        boolean sees(BooleanSupplier condition) {
            return engine.part().isPresent() && condition.getAsBoolean();
        }

        @Override
        public void close() throws Exception {
            host.close();
            engine.close();
            stores.close();
        }
    }

    /// The first node is the operator's.
    private static final class Everybody implements VotePolicy.Members {
        @Override
        public boolean isOperator(String peer) {
            return peer(1).toString().equals(peer);
        }

        @Override
        public Optional<Key> key(String id) {
            return Optional.of(Key.of(PeerId.parse(id)));
        }
    }

    MemoryHost host(int number) {
        return network.host(peer(number));
    }

    Node start(int number) {
        var node = new Node(number);
        nodes.put(number, node);
        return node;
    }

    void start(int... numbers) {
        for (int number : numbers) {
            start(number);
        }
    }

    Node get(int number) {
        return nodes.get(number);
    }

    List<Node> all() {
        return List.copyOf(nodes.values());
    }

    /// It is gone at once.
    void kill(int number) throws Exception {
        nodes.remove(number).close();
    }

    // The board.

    /// A charter names validators.
    synchronized void name(int... numbers) {
        List<PeerId> validators = new ArrayList<>();
        for (int number : numbers) {
            validators.add(peer(number));
        }
        boolean follows = !epochs.isEmpty() && !dismissed;
        epochs.add(new Quorum.Epoch(
                Hash.sha256(new byte[] {(byte) epochs.size()}).toString(), validators, follows));
        dismissed = false;
        wake();
    }

    /// Statements that were made until now are of an earlier charter.
    synchronized void amend() {
        charter++;
    }

    synchronized Document<StatementDocument> successor(Document<StatementDocument> document) {
        StatementDocument old = document.content();
        return old.charter() == charter
                ? document
                : Document.statement(
                        StatementDocument.of(NETWORK, old.register(), charter, NETWORK, 1, old.said(), 0, old.body())
                                .toBytes());
    }

    /// Deletes all stores of a node that does not run.
    void wipe(int number) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("node" + number))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /// A charter takes the decisions back.
    synchronized void dismiss() {
        dismissed = true;
        wake();
    }

    private void wake() {
        all().forEach(node -> node.engine.wake());
    }

    private synchronized Document<StatementDocument> statement(String kind, String key) {
        return Document.statement(StatementDocument.of(
                        NETWORK,
                        new Register(kind, key),
                        charter,
                        NETWORK,
                        ++sequence,
                        System.currentTimeMillis(),
                        0,
                        key.getBytes(UTF_8))
                .toBytes());
    }

    /// Somebody signs a new statement, so that it lies on the board.
    Document<StatementDocument> say(String kind, String key, int signer) {
        Document<StatementDocument> document = statement(kind, key);
        sign(document, peer(signer));
        wake();
        return document;
    }

    private synchronized void sign(Document<StatementDocument> document, PeerId signer) {
        said.put(document.hash(), document);
        signers.computeIfAbsent(document.hash(), hash -> new HashSet<>()).add(signer);
    }

    /// Whether enough of the present validators signed it.
    synchronized boolean holds(Document<StatementDocument> document) {
        List<PeerId> validators = epochs.getLast().validators();
        long signed = signers.getOrDefault(document.hash(), Set.of()).stream()
                .filter(validators::contains)
                .count();
        return signed >= validators.size() - (validators.size() - 1) / 3;
    }

    @Override
    public void close() throws Exception {
        for (int number : List.copyOf(nodes.keySet())) {
            kill(number);
        }
        network.close();
    }
}
