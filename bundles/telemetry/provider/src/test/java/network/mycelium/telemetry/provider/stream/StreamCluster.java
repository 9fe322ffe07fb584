package network.mycelium.telemetry.provider.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamReader;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Nodes with real stores, in a network in memory. The test sets the clock.
final class StreamCluster implements AutoCloseable {
    final AtomicLong millis = new AtomicLong(1_800_000_000_000L);
    /// The bytes of all records that were read from the logs.
    final AtomicLong bytesRead = new AtomicLong();

    /// While it is present, each append to a log throws it.
    volatile Optional<StorageException> diskFault = Optional.empty();

    private final MemoryNetwork links = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final Map<PeerId, Member> members = new ConcurrentHashMap<>();
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Path directory;

    private record Running(StreamService service, MemoryHost host, TestStores stores) {}

    StreamCluster(Path directory) {
        this.directory = directory;
    }

    static PeerId id(String name) {
        return new NodeEnvelopes(new NodeKey(Arrays.copyOf(name.getBytes(UTF_8), 32))).self();
    }

    void certify(String name, Access access) {
        PeerId peer = id(name);
        members.put(
                peer,
                new Member(
                        peer,
                        name,
                        access,
                        List.of(),
                        Map.of(),
                        peer,
                        Instant.EPOCH,
                        Statement.NEVER,
                        false,
                        List.of()));
    }

    StreamService open(String name) throws IOException {
        certify(name, Access.READ_ONLY);
        MemoryHost host = links.host(id(name));
        for (Running other : running.values()) {
            host.connect(other.host.id(), List.of());
        }
        NetworkIdentity identity = Fakes.of(
                NetworkIdentity.class,
                Map.of(
                        "member", arguments -> Optional.ofNullable(members.get((PeerId) arguments.getFirst())),
                        "members", _ -> List.copyOf(members.values())));
        TestStores real = TestStores.in(directory.resolve(name), "telemetry");
        Stores stores = Fakes.of(
                Stores.class,
                Map.of(
                        "log", a -> observed(real.stores().log((String) a.get(0), (Log.Options) a.get(1))),
                        "close", a -> real.stores().close((String) a.getFirst()),
                        "remove", a -> real.stores().remove((String) a.getFirst())));
        var service = new StreamService(host, identity, stores, () -> Instant.ofEpochMilli(millis.get()));
        running.put(name, new Running(service, host, real));
        return service;
    }

    private Log observed(Log log) {
        return (Log) Proxy.newProxyInstance(
                Log.class.getClassLoader(), new Class<?>[] {Log.class}, (_, method, arguments) -> {
                    if (method.getName().equals("append") && diskFault.isPresent()) {
                        throw diskFault.get();
                    }
                    try {
                        Object result = method.invoke(log, arguments);
                        if (method.getName().equals("read")) {
                            ((List<?>) result).forEach(record -> bytesRead.addAndGet(((byte[]) record).length));
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    MemoryHost host(String name) {
        return running.get(name).host;
    }

    List<StoreAdmin.Store> stores(String name) {
        return running.get(name).stores.admin().stores();
    }

    void stop(String name) throws Exception {
        Running stopped = running.remove(name);
        stopped.host.close();
        stopped.service.deactivate();
        stopped.stores.close();
    }

    StreamService restart(String name) throws Exception {
        stop(name);
        return open(name);
    }

    static List<byte[]> texts(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList();
    }

    /// Reads to the end, and returns `OFFSET:TEXT` for a message and `missed FROM+COUNT` for a gap.
    static List<String> drain(StreamReader reader) throws InterruptedException {
        List<String> events = new ArrayList<>();
        StreamBatch batch;
        do {
            batch = reader.next(Duration.ZERO);
            if (batch.missed() > 0) {
                events.add("missed " + batch.from() + "+" + batch.missed());
            }
            batch.messages().forEach(one -> events.add(one.offset() + ":" + new String(one.payload(), UTF_8)));
        } while (batch.next() < batch.end());
        return events;
    }

    static void assertFails(StreamException.Kind kind, String text, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContaining(text)
                .matches(e -> e instanceof StreamException failure && failure.kind() == kind, "has the kind " + kind);
    }

    @Override
    public void close() throws Exception {
        for (String name : List.copyOf(running.keySet())) {
            stop(name);
        }
        links.close();
    }
}
