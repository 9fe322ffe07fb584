package network.mycelium.spores.provider.raft;

import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.disk.FolderDisk;
import network.mycelium.storage.provider.log.SegmentedLog;
import network.mycelium.testing.Seeds;

/// A group with real logs and threads, over a network in memory that further nodes may join: for tests of what
/// uses one. Nodes have numbers; the members are 1 and up.
public final class TestGroup implements AutoCloseable {
    // Shared, so that a reopened log never repeats a salt.
    private static final Random SALTS = new Random(Seeds.first());
    private static final RaftConfig CONFIG =
            new RaftConfig(Duration.ofMillis(50), Duration.ofMillis(300), 256 << 10, 32, 32 << 20, 5_000, 256 << 10);

    private record Member(Group group, SegmentedLog log) {}

    public final MemoryNetwork network = new MemoryNetwork(1, Conditions.LOCAL);
    private final Path folder;
    private final List<Integer> founders;
    private final Map<Integer, Member> members = new HashMap<>();
    private final Map<Integer, MemoryHost> hosts = new HashMap<>();
    private volatile CompletableFuture<Void> disks = CompletableFuture.completedFuture(null);

    public TestGroup(Path folder, int size) throws Exception {
        this.folder = folder;
        this.founders = IntStream.rangeClosed(1, size).boxed().toList();
        for (int node : founders) {
            start(node);
        }
    }

    /// One member of a group, as on a node.
    public static Group member(Host host, Configuration founders, Log log) {
        return new Group(host, "test", host.id().toString(), founders, log, RaftConfig.DEFAULT).start();
    }

    public static PeerId id(int node) {
        byte[] key = new byte[36];
        Arrays.fill(key, (byte) node);
        return PeerId.ofPublicKey(key);
    }

    public synchronized MemoryHost host(int node) {
        return hosts.computeIfAbsent(node, n -> network.host(id(n)));
    }

    public synchronized void start(int node) throws Exception {
        Path own = Files.createDirectories(folder.resolve("" + node));
        var log = SegmentedLog.open(FolderDisk.at(own), 1 << 30, SALTS::nextLong);
        Configuration first =
                Configuration.of(founders.stream().map(n -> id(n).toString()).toArray(String[]::new));
        members.put(
                node,
                new Member(
                        new Group(host(node), "test", id(node).toString(), first, stalling(log), CONFIG).start(), log));
    }

    private Log stalling(Log log) {
        return (Log) Proxy.newProxyInstance(
                Log.class.getClassLoader(), new Class<?>[] {Log.class}, (_, method, with) -> {
                    if (method.getName().equals("append")) {
                        disks.join();
                    }
                    try {
                        return method.invoke(log, with);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /// Nothing commits until [#resumeLog], as behind a large entry on a slow link. Heartbeats still arrive.
    public void stallLog() {
        disks = new CompletableFuture<>();
    }

    public void resumeLog() {
        disks.complete(null);
    }

    /// The node is gone, at once.
    public void kill(int node) throws Exception {
        Member member;
        synchronized (this) {
            hosts.remove(node).close();
            member = members.remove(node);
        }
        member.group().close();
        member.log().close();
    }

    public synchronized Optional<Group> group(int node) {
        return Optional.ofNullable(members.get(node)).map(Member::group);
    }

    public int leader() {
        return await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .until(this::leading, Optional::isPresent)
                .orElseThrow();
    }

    private synchronized Optional<Integer> leading() {
        return members.keySet().stream()
                .filter(node -> members.get(node).group().status().leads())
                .findFirst();
    }

    /// The group as a node knows it.
    public PrimaryGroup seenBy(int node) {
        return new PrimaryGroup() {
            @Override
            public Optional<Group> here() {
                return group(node);
            }

            @Override
            public List<PeerId> members() {
                return founders.stream().map(TestGroup::id).toList();
            }

            @Override
            public String why() {
                return "";
            }
        };
    }

    @Override
    public void close() throws Exception {
        resumeLog();
        for (int node : List.copyOf(members.keySet())) {
            kill(node);
        }
        network.close();
    }
}
