package network.mycelium.kubernetes.provider.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.object.JsonObject.object;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.spores.CoordinationException;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Nodes with real signatures and real logs, over a spore that every member can write.
abstract class StoreFixture {
    static final ObjectKey A = new ObjectKey(Kind.CONFIG_MAP, "default", "a");
    static final ObjectKey B = new ObjectKey(Kind.CONFIG_MAP, "default", "b");
    static final ObjectKey SECRET = new ObjectKey(Kind.SECRET, "default", "s");
    static final long LONG_AFTER = AcceptedObjects.REPLAY_WINDOW + 1;

    @TempDir
    Path temp;

    FakeSpore spore = new FakeSpore();
    final Map<String, Envelopes> keys = new HashMap<>();
    final Set<String> operators = new HashSet<>(Set.of("ash", "birch"));
    final Map<String, Instant> removed = new HashMap<>();
    final List<Node> nodes = new ArrayList<>();
    Instant now = Instant.parse("2027-01-01T00:00:00Z");
    String network = "one";
    boolean keyReachable = true;
    long maxBytes = 1 << 30;

    final class Node implements Authority {
        final String name;
        final TestStores disk;
        final Log log;
        final SignedStore store;
        final StoreFollower follower;
        final StoreRepair repair;
        private boolean hasKey;

        Node(String name) {
            this.name = name;
            disk = TestStores.in(temp.resolve(name), "kubernetes");
            log = disk.stores().log("objects", new Log.Options(1 << 30, true));
            store = new SignedStore(spore, this, log, () -> now, () -> maxBytes);
            follower = new StoreFollower(store);
            repair = store.repair();
            nodes.add(this);
            follow();
        }

        void follow() {
            try {
                follower.step(Duration.ZERO);
            } catch (CoordinationException e) {
                throw new AssertionError(e);
            }
        }

        void stop() {
            store.flush();
            disk.close();
            nodes.remove(this);
        }

        void put(ObjectKey key, String value) {
            store.sync();
            store.put(key.kind().newObject(key.namespace(), key.name()).with("data", object("k", value)), version(key));
        }

        long version(ObjectKey key) {
            return store.get(key).map(Metadata::version).orElse(0L);
        }

        String value(ObjectKey key) {
            return store.get(key).map(found -> found.text("data", "k")).orElse("absent");
        }

        void repairAfter(Duration time) throws CoordinationException {
            now = now.plus(time);
            store.sync();
            repair.pass();
        }

        @Override
        public String networkId() {
            return network;
        }

        @Override
        public Envelopes envelopes() {
            return keys.computeIfAbsent(
                    name, _ -> new NodeEnvelopes(new NodeKey(Arrays.copyOf(name.getBytes(UTF_8), 32))));
        }

        @Override
        public boolean isOperator(PeerId peer) {
            return operators.stream()
                    .map(keys::get)
                    .anyMatch(key -> key != null && key.self().equals(peer));
        }

        @Override
        public boolean wasOperator(PeerId peer) {
            return isOperator(peer);
        }

        @Override
        public boolean wasOperator(PeerId peer, Instant time) {
            return removed.entrySet().stream()
                    .anyMatch(one -> keys.get(one.getKey()).self().equals(peer)
                            && one.getValue().isAfter(time));
        }

        @Override
        public boolean hasKey(String id) {
            return hasKey;
        }

        @Override
        public String currentKeyId() {
            return "key";
        }

        @Override
        public byte[] key(String id) {
            if (!keyReachable) {
                throw StatusException.unavailable("no reader is reachable");
            }
            hasKey = true;
            return new byte[32];
        }
    }

    @BeforeEach
    void followEachCommit() {
        spore.afterCommit = () -> nodes.forEach(Node::follow);
    }

    @AfterEach
    void stop() {
        List.copyOf(nodes).forEach(Node::stop);
    }

    byte[] raw(ObjectKey key) throws CoordinationException {
        return spore.get(StoreKeys.of(key)).orElseThrow().value();
    }

    void pass(long revisions) {
        spore.pass(revisions);
        nodes.forEach(Node::follow);
    }

    static int code(Runnable write) {
        return catchThrowableOfType(StatusException.class, write::run).code();
    }
}
