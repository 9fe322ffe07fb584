package network.mycelium.ipfs.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Table;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.provider.stores.TestStores;

/// A node with content, in a network in memory.
public final class TestNode implements AutoCloseable {
    public final MemoryHost host;
    public final IpfsNode ipfs;
    private final TestStores stores;

    public TestNode(MemoryNetwork network, Path folder) {
        this(network, folder, 1 << 30);
    }

    public TestNode(MemoryNetwork network, Path folder, long quota) {
        host = network.host(id(folder));
        stores = TestStores.in(folder, "ipfs");
        ipfs = new IpfsNode(
                host,
                Fakes.of(ContentRouting.class, Map.of("findProviders", a -> null, "provide", a -> null)),
                stores.stores(),
                new Quota(quota),
                Duration.ofSeconds(10));
        ipfs.activate();
    }

    private static PeerId id(Path folder) {
        return PeerId.parse(
                Multihash.digest(Multicodec.SHA2_256, folder.toString().getBytes(UTF_8))
                        .bytes());
    }

    /// What a command answers, as people see it.
    public static String give(CommandGroup group, String... words) throws Exception {
        Object answer = answer(group, words);
        return answer instanceof Table table ? table.text() : String.valueOf(answer);
    }

    /// The same for programs.
    public static String json(CommandGroup group, String... words) throws Exception {
        return Json.write(answer(group, words));
    }

    private static Object answer(CommandGroup group, String... words) throws Exception {
        Command command = group.commands().commands().stream()
                .filter(one -> one.name().equals(words[0]))
                .findFirst()
                .orElseThrow();
        Arguments arguments = Arguments.parse(
                command, List.of(words).subList(1, words.length), InputStream.nullInputStream(), Path.of(""));
        var text = new ByteArrayOutputStream();
        Object answer = group.run(words[0], arguments, new PrintStream(text, true, UTF_8));
        return Optional.ofNullable(answer).orElseGet(() -> text.toString(UTF_8));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        ipfs.deactivate();
        stores.close();
    }
}
