package network.mycelium.identity.core.store;

import static network.mycelium.identity.core.World.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.identity.core.Stubs;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.document.Tombstones;
import network.mycelium.identity.core.signer.SignerChecks;
import network.mycelium.identity.core.signer.SignerMemory;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// A node's store with an honest signer on it. The test decides when nodes sync and what time it is.
final class SimulatedSigner {
    static final byte[] WITHDRAWN = {0x50, 1};

    final Key key;
    final DocumentStore store;
    /// All that it ever signed, for replays.
    final List<byte[]> signed = new ArrayList<>();

    long now = NOW;

    SimulatedSigner(Document<Genesis> genesis, Key key) {
        this.key = key;
        this.store = new DocumentStore(genesis, Stubs.CHECK);
    }

    SignerChecks checks() {
        return new SignerChecks(store, SignerMemory.empty(), key);
    }

    Document<StatementDocument> draft(Register register, int generation, byte[] body, long expires) {
        return Document.statement(StatementDocument.of(
                        store.genesis().hash(),
                        register,
                        store.tip().version(),
                        store.tip().charter(),
                        checks().sequence(register, generation),
                        now,
                        expires,
                        body)
                .toBytes());
    }

    Document<StatementDocument> publish(String kind, String name, byte[] body, long expires) {
        return approve(draft(new Register(kind, name), 0, body, expires));
    }

    Document<StatementDocument> approve(Document<StatementDocument> document) {
        assertThat(checks().statement(document)).isEmpty();
        sign(document);
        return document;
    }

    void sign(Document<StatementDocument> document) {
        signed.add(Stubs.statement(document.content(), key));
        take(signed.getLast());
    }

    void take(byte[] item) {
        store.offer(item, Sender.DISK, now);
    }

    void compact(boolean all) {
        store.compactor(key, now).due(all).forEach(draft -> sign(draft.document()));
    }

    void cosign() {
        store.compactor(key, now).signable().forEach(this::sign);
    }

    void pull(SimulatedSigner other) {
        other.store.pathAfter(store.path(), Integer.MAX_VALUE).forEach(this::take);
        Set<Hash> missing = new HashSet<>(other.store.digests());
        missing.removeAll(store.digests());
        other.store.items(missing, Integer.MAX_VALUE).forEach(this::take);
    }

    static void sync(List<SimulatedSigner> nodes) {
        nodes.forEach(nodes.getFirst()::pull);
        nodes.forEach(node -> node.pull(nodes.getFirst()));
    }

    /// The keys of the objects that exist.
    Set<String> live(String kind) {
        Set<String> keys = new TreeSet<>();
        store.holding().all(kind).stream()
                .filter(held -> !Tombstones.isTombstone(held.statement()) && !Holding.expired(held, now))
                .forEach(held -> keys.add(held.statement().register().key()));
        return keys;
    }

    /// Bytes that the node stores.
    long size() {
        return store.everything().stream().mapToLong(item -> item.length).sum();
    }
}
