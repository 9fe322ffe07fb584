package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;

/// `id`, `version`, `swarm`, `repo`: the node itself.
record NodeCommands(RpcNode node) {
    /// Of Kubo, whose commands these are: its tools ask for it to know what a node can do.
    private static final String KUBO_VERSION = "0.40.1";

    /// The version of Kubo's repository, which this node does not have. Kubo's tools compare it with their own.
    private static final String REPO_VERSION = "18";

    private static final Duration PING_TIMEOUT = Duration.ofSeconds(10);

    List<Endpoint> all() {
        return List.of(
                Endpoint.of("id", this::id, "peerid-base", "format|f"),
                Endpoint.of("version", this::version, "all", "commit", "number|n", "repo"),
                Endpoint.of("swarm/peers", this::peers, "direction", "identify", "latency", "streams", "verbose|v"),
                Endpoint.of("swarm/connect", this::connect),
                Endpoint.of("swarm/disconnect", this::disconnect),
                Endpoint.of("swarm/addrs", this::addresses),
                Endpoint.of("swarm/addrs/local", this::localAddresses, "id"),
                Endpoint.of("repo/gc", this::collect, "silent", "quiet|q", "stream-errors"),
                Endpoint.of("repo/stat", this::usage, "size-only|s", "human|H"),
                Endpoint.of("repo/version", call -> call.emit("Version", REPO_VERSION), "quiet|q"));
    }

    private void version(Call call) throws IOException {
        call.emit(
                "Version",
                KUBO_VERSION,
                "Commit",
                node.agent().replace('/', '-'),
                "Repo",
                REPO_VERSION,
                "System",
                "%s/%s".formatted(System.getProperty("os.arch"), System.getProperty("os.name")),
                "Golang",
                "none, but Java " + System.getProperty("java.version"));
    }

    private static PeerId peer(String text) throws HttpException {
        try {
            return PeerId.parse(text);
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, "invalid peer id: " + e.getMessage());
        }
    }

    private void id(Call call) throws IOException {
        List<String> arguments = call.arguments();
        PeerId peer = arguments.isEmpty() ? node.host().id() : peer(arguments.getFirst());
        if (peer.equals(node.host().id())) {
            call.emit(identity(call, peer, node.host().addresses(), node.agent(), node.host().protocols().stream()));
            return;
        }
        if (!call.patience().isZero()) {
            node.host().connect(peer, List.of());
        }
        PeerInfo info = node.host().peer(peer).orElseThrow(() -> new IOException("nothing is known of " + peer));
        call.emit(identity(call, peer, info.addresses(), info.agent(), info.protocols().stream()));
    }

    private static Ipld identity(
            Call call, PeerId peer, List<Multiaddr> addresses, String agent, Stream<String> protocols)
            throws HttpException {
        String base = call.options().text("peerid-base").orElse("b58mh");
        String id = base.equals("b58mh") || base.equals("v0")
                ? peer.toString()
                : Call.base(base)
                        .encode(Cid.of(Multicodec.LIBP2P_KEY, peer.hash()).bytes());
        // Short keys stand in the id itself, others are known by their hash alone.
        boolean isInline = peer.hash().code() == Multicodec.IDENTITY.code();
        return Json.of(
                "ID",
                id,
                "PublicKey",
                isInline ? Base64.getEncoder().encodeToString(peer.hash().digest()) : "",
                "Addresses",
                addresses.stream()
                        .map(address -> address.withoutPeer() + "/p2p/" + peer)
                        .sorted()
                        .toList(),
                "AgentVersion",
                agent,
                "Protocols",
                protocols.sorted().toList());
    }

    private void peers(Call call) throws IOException {
        List<Ipld> all = new ArrayList<>();
        for (Connection connection : node.host().connections()) {
            all.add(peer(call, connection));
        }
        call.emit("Peers", all);
    }

    private String latency(PeerId peer) {
        try {
            long micros = node.host().ping(peer, PING_TIMEOUT).toNanos() / 1_000;
            return micros / 1e3 + "ms";
        } catch (IOException e) {
            return "n/a";
        }
    }

    private Ipld peer(Call call, Connection connection) throws IOException {
        boolean verbose = call.options().flag("verbose", false);
        boolean direction = verbose || call.options().flag("direction", false);
        boolean streams = verbose || call.options().flag("streams", false);
        boolean latency = verbose || call.options().flag("latency", false);
        Optional<PeerInfo> info = verbose || call.options().flag("identify", false)
                ? node.host().peer(connection.peer())
                : Optional.empty();
        int way = connection.outbound() ? 2 : 1;
        List<Ipld> open = connection.streams().stream()
                .map(stream -> Json.of("Protocol", stream.protocol()))
                .toList();
        return Json.of(
                "Addr",
                connection.remote().withoutPeer().toString(),
                "Peer",
                connection.peer().toString(),
                "Latency",
                latency ? latency(connection.peer()) : "",
                "Identify",
                info.isEmpty()
                        ? Json.of()
                        : identity(
                                call,
                                connection.peer(),
                                info.get().addresses(),
                                info.get().agent(),
                                info.get().protocols().stream()),
                "Direction",
                direction ? way : 0,
                "Streams",
                streams ? open : List.of());
    }

    private void connect(Call call) throws IOException {
        List<String> told = new ArrayList<>();
        for (String address : call.someArguments()) {
            try {
                Connection connection = node.host().connect(Multiaddr.parse(address));
                told.add("connect %s success".formatted(connection.peer()));
            } catch (IllegalArgumentException e) {
                throw new HttpException(400, "invalid address %s: %s".formatted(address, e.getMessage()));
            }
        }
        call.emit("Strings", told);
    }

    private void disconnect(Call call) throws IOException {
        List<String> told = new ArrayList<>();
        for (String address : call.someArguments()) {
            PeerId peer = peer(address.substring(address.lastIndexOf('/') + 1));
            told.add("disconnect %s %s"
                    .formatted(peer, node.host().disconnect(peer) ? "success" : "failure: not connected"));
        }
        call.emit("Strings", told);
    }

    private void addresses(Call call) throws IOException {
        Map<String, Ipld> all = new HashMap<>();
        for (PeerInfo peer : node.host().peers()) {
            List<Ipld> addresses = peer.addresses().stream()
                    .map(address -> (Ipld) new Ipld.Text(address.toString()))
                    .toList();
            all.put(peer.id().toString(), new Ipld.Items(addresses));
        }
        call.emit("Addrs", new Ipld.Fields(all));
    }

    private void localAddresses(Call call) throws IOException {
        String suffix = call.options().flag("id", false) ? "/p2p/" + node.host().id() : "";
        call.emit(
                "Strings",
                node.host().addresses().stream()
                        .map(address -> address.withoutPeer() + suffix)
                        .sorted()
                        .toList());
    }

    private void collect(Call call) throws IOException {
        boolean silent = call.options().flag("silent", false);
        node.store().collect(hash -> {
            if (!silent) {
                Call.unchecked(() -> call.emit("Key", new Ipld.Link(Cid.of(Multicodec.RAW, hash))));
            }
        });
    }

    private void usage(Call call) throws IOException {
        BlockStore.Usage usage = node.store().usage();
        call.emit(
                "RepoSize",
                usage.bytes(),
                "StorageMax",
                usage.quota(),
                "NumObjects",
                call.options().flag("size-only", false) ? 0L : usage.blocks(),
                "RepoPath",
                "",
                "Version",
                "fs-repo@" + REPO_VERSION);
    }
}
