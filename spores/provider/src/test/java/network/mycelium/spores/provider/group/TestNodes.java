package network.mycelium.spores.provider.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.libp2p.PeerId;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Result;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.provider.backup.SavedKeys;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.surroundings.ClusterView;
import network.mycelium.spores.provider.surroundings.Founding;
import network.mycelium.spores.provider.surroundings.MemberReport;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.testing.Seeds;

/// Nodes with real groups, threads and journals in one process, over streams in memory. What they say for their network
/// all know at once.
final class TestNodes implements AutoCloseable {
    // Shared, so that a reopened log never repeats a salt.
    private static final Random SALTS = new Random(Seeds.first());

    static final Duration SOON = Duration.ofSeconds(90);
    static final int GRACE_MILLIS = 1_500;
    private static final String BUNDLE = "network.mycelium.spores";
    private static final RaftConfig CONFIG =
            new RaftConfig(Duration.ofMillis(50), Duration.ofMillis(500), 256 << 10, 32, 32 << 20, 5_000, 256 << 10);

    private final Path folder;
    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    final List<Node> all = new ArrayList<>();
    volatile Optional<Founding> founding = Optional.empty();
    private long session;
    private long sequence;

    TestNodes(Path folder) {
        this.folder = folder;
    }

    final class Node implements ClusterView {
        final int number;
        final PeerId id;
        private final MemoryHost host;
        private TestStores stores;
        private Thread thread;
        GroupKeeper keeper;
        /// Whether only logs that exist can be opened.
        volatile boolean full;
        /// What the others see in place of this node's present report.
        volatile Optional<MemberReport> outdated = Optional.empty();

        private Node(int number) {
            byte[] key = new byte[36];
            Arrays.fill(key, (byte) number);
            this.number = number;
            this.id = PeerId.ofPublicKey(key);
            this.host = network.host(id);
        }

        Path home() {
            return folder.resolve("node" + number);
        }

        SavedKeys saved() {
            return new SavedKeys(home().resolve("saved"));
        }

        synchronized Node start() {
            stores = TestStores.in(home(), BUNDLE);
            var kept = new GroupKeeper(
                    this,
                    new GroupLogs(limited(stores.stores()), stores.admin(), BUNDLE, SALTS, saved()),
                    (group, name, log) ->
                            Group.join(host, group, name, log, CONFIG, new NodeContext(this, saved(), group, name)),
                    new Membership(GRACE_MILLIS),
                    Duration.ofSeconds(2),
                    () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
            keeper = kept;
            thread = Thread.ofPlatform().start(() -> {
                while (!Thread.currentThread().isInterrupted()) {
                    kept.look();
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
                }
            });
            return this;
        }

        /// Makes every write to a journal fail, until that is opened again.
        void failDisk() {
            stores.admin().stores().forEach(store -> stores.stores().close(store.name()));
        }

        private Stores limited(Stores real) {
            return (Stores) Proxy.newProxyInstance(
                    Stores.class.getClassLoader(), new Class<?>[] {Stores.class}, (_, method, arguments) -> {
                        if (full
                                && method.getName().equals("log")
                                && stores.admin().stores().stream()
                                        .noneMatch(store -> store.name().equals(arguments[0]))) {
                            throw new StorageException("the disk is full", null);
                        }
                        try {
                            return method.invoke(real, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }

        private synchronized void end(boolean inGoodOrder) throws InterruptedException {
            if (keeper == null) {
                return;
            }
            GroupKeeper ended = keeper;
            thread.interrupt();
            thread.join();
            if (inGoodOrder) {
                ended.close();
            } else {
                ended.stop();
            }
            keeper = null;
            stores.close();
        }

        void kill() throws InterruptedException {
            end(false);
        }

        void stop() throws InterruptedException {
            end(true);
        }

        /// The group as this node knows it; nothing while it does not belong to one.
        Optional<Configuration> configuration() {
            return Optional.ofNullable(keeper)
                    .flatMap(GroupKeeper::here)
                    .map(group -> group.status().configuration());
        }

        boolean leads() {
            GroupKeeper now = keeper;
            return now != null
                    && now.here().filter(group -> group.status().leads()).isPresent();
        }

        @Override
        public PeerId self() {
            return id;
        }

        @Override
        public Optional<Founding> founding() {
            return founding;
        }

        @Override
        public Optional<String> founder() {
            return number == 1 ? Optional.empty() : Optional.of("node1 does");
        }

        @Override
        public boolean isOperator() {
            return true;
        }

        @Override
        public void second() {}

        @Override
        public String found(Founding next, boolean first) {
            if (!first || founding.isEmpty()) {
                founding = Optional.of(next);
            }
            return "";
        }

        @Override
        public List<Neighbour> neighbours() {
            List<Neighbour> heard = new ArrayList<>();
            for (Node node : List.copyOf(all)) {
                GroupKeeper there = node.keeper;
                if (there != null) {
                    heard.add(new Neighbour(
                            node.id.toString(),
                            "node" + node.number,
                            0,
                            "",
                            node.outdated
                                    .or(there::report)
                                    .map(MemberReport::text)
                                    .flatMap(MemberReport::parse)));
                }
            }
            return heard;
        }

        @Override
        public boolean belongs(String peer) {
            return !expelled.containsKey(peer);
        }

        @Override
        public boolean isCloned(String peer) {
            return cloned.containsKey(peer);
        }

        @Override
        public String name(String peer) {
            return all.stream()
                    .filter(node -> node.id.toString().equals(peer))
                    .findFirst()
                    .map(node -> "node" + node.number)
                    .orElse(peer);
        }
    }

    final ConcurrentHashMap<String, Boolean> cloned = new ConcurrentHashMap<>();
    final ConcurrentHashMap<String, Boolean> expelled = new ConcurrentHashMap<>();

    Node add() {
        var node = new Node(all.size() + 1);
        all.add(node);
        return node.start();
    }

    /// Waits until so many vote, and all members know it.
    void awaitVoters(int count) {
        await().atMost(SOON).until(() -> {
            Optional<Configuration> group = leader().configuration();
            return group.filter(one -> one.voters().size() == count
                                    && one.learners().isEmpty()
                                    && !one.isJoint())
                            .isPresent()
                    && all.stream()
                                    .filter(node -> node.configuration().equals(group))
                                    .count()
                            == count;
        });
    }

    Node leader() {
        await().atMost(SOON).pollDelay(Duration.ZERO).until(() -> all.stream().anyMatch(Node::leads));
        return all.stream().filter(Node::leads).findFirst().orElseGet(this::leader);
    }

    /// As a client does it: again until it is known.
    private Result submit(Command command) throws Exception {
        long end = System.nanoTime() + SOON.toNanos();
        while (true) {
            Optional<Group> group = Optional.ofNullable(leader().keeper).flatMap(GroupKeeper::here);
            try {
                if (group.isPresent()) {
                    return group.get().submit(command).get(2, TimeUnit.SECONDS);
                }
            } catch (ExecutionException | TimeoutException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
            }
        }
    }

    void put(String key, String value) throws Exception {
        commit(new Transaction.Operation.Put(key, value.getBytes(UTF_8), false));
    }

    void delete(String key) throws Exception {
        commit(new Transaction.Operation.Delete(Range.of(key)));
    }

    private void commit(Transaction.Operation operation) throws Exception {
        if (session == 0) {
            session = ((Done) submit(new Command.Open(600_000))).revision();
        }
        submit(new Command.Commit(session, ++sequence, sequence, Transaction.of(operation)));
    }

    /// What the group says is newest.
    Optional<String> get(String key) {
        return await().atMost(SOON)
                .ignoreExceptions()
                .until(
                        () -> Optional.of(leader().keeper
                                .here()
                                .orElseThrow()
                                .read(store -> store.get(key).map(found -> new String(found.value(), UTF_8)))
                                .get(2, TimeUnit.SECONDS)),
                        Optional::isPresent)
                .orElseThrow();
    }

    @Override
    public void close() throws Exception {
        for (Node node : all) {
            node.kill();
        }
        network.close();
    }
}
