package network.mycelium.ipfs.swarm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.Quota;
import network.mycelium.ipfs.provider.sharing.SharedContent;
import network.mycelium.ipfs.replication.ipns.IpnsRecords;
import network.mycelium.ipfs.replication.ipns.LoggedMap;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.libp2p.provider.SeparateHosts;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;

/// A node without a network, whose public host is a real one on loopback.
final class PublicNode {
    final Host memberHost;
    final IpfsNode content;
    final IpnsRecords names;
    final SharedContent sharing;
    final SeparateHosts hosts = new SeparateHosts();
    PublicIpfs ipfs;

    private final Path directory;
    private final TestStores stores;

    PublicNode(MemoryNetwork members, Path directory) {
        this.directory = directory;
        stores = TestStores.in(directory, "ipfs");
        memberHost = members.host(new PeerId(
                Multihash.digest(Multicodec.SHA2_256, directory.toString().getBytes(UTF_8))));
        content = new IpfsNode(
                memberHost,
                Fakes.of(ContentRouting.class, Map.of("findProviders", _ -> null, "provide", _ -> null)),
                stores.stores(),
                new Quota(1 << 30),
                Duration.ofSeconds(60));
        content.activate();
        names = new IpnsRecords(
                new LoggedMap(stores.stores().log("names", new Log.Options(1 << 20))), InstantSource.system(), 1 << 20);
        sharing = new SharedContent(content, names, () -> false);
    }

    /// Starts the component, or starts it again.
    ///
    /// @param settings by the names of the methods of [PublicConfig]
    PublicNode start(Map<String, Object> settings) throws Exception {
        if (ipfs != null) {
            ipfs.deactivate();
        }
        Map<String, Fakes.Method> methods = new HashMap<>();
        for (var method : PublicConfig.class.getDeclaredMethods()) {
            methods.put(method.getName(), _ -> method.getDefaultValue());
        }
        methods.put("listen", _ -> new String[] {"/ip4/127.0.0.1/tcp/0"});
        methods.put("dht", _ -> "lan");
        settings.forEach((name, value) -> methods.put(name, _ -> value));
        ipfs = new PublicIpfs(
                state(), Fakes.of(PublicConfig.class, methods), hosts, memberHost, content, sharing, () -> false);
        ipfs.activate();
        return this;
    }

    Path state() {
        return directory.resolve("state");
    }

    Host host() throws IOException {
        return ipfs.host().host();
    }

    Multiaddr address() throws IOException {
        return host().addresses().getFirst().of(host().id());
    }

    Cid add(byte[] bytes) throws IOException {
        return content.add(new ByteArrayInputStream(bytes));
    }

    /// Runs a command of the scope `ipfs`.
    String run(String... words) throws Exception {
        for (CommandGroup group : List.of(new PublishCommands(ipfs), new LookupCommands(ipfs))) {
            for (Command command : group.commands().commands()) {
                if (command.hasName(words[0])) {
                    Arguments arguments = Arguments.parse(
                            command, List.of(words).subList(1, words.length), InputStream.nullInputStream(), directory);
                    return group.run(words[0], arguments, new PrintStream(new ByteArrayOutputStream(), true, UTF_8))
                            .toString();
                }
            }
        }
        throw new AssertionError("There is no command " + words[0]);
    }

    List<String> problems() {
        return new PublicStatus(ipfs)
                .look().problems().stream().map(HealthCheck.Problem::problem).toList();
    }

    void stop() throws Exception {
        if (ipfs != null) {
            ipfs.deactivate();
        }
        hosts.close();
        content.deactivate();
        stores.close();
    }
}
