package network.mycelium.itests;

import static network.mycelium.itests.NatPeers.address;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.itests.NatPeer.Foreign;
import network.mycelium.itests.NatPeers.Kind;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.RouterLab;

/// The component `nat` beside go-libp2p in a router lab: the throughput of a relay without limits between two peers of
/// go-libp2p, and which pairs of NAT kinds get a direct connection.
///
/// It requires root and Go, and the properties `mycelium.dist`, `mycelium.checkout` and `peers=true`. The properties
/// `runs`, `megabytes` and `punch.seconds` set its size.
public final class RelayBench {
    private static final int RUNS = Integer.getInteger("runs", 5);
    private static final long BYTES = Integer.getInteger("megabytes", 500) * 1_000_000L;
    private static final Duration PUNCHING = Duration.ofSeconds(Integer.getInteger("punch.seconds", 40));
    private static final int WARM_UP = 2;
    private static final String GO = "go-libp2p";

    private interface Measurement {
        void run(RouterLab lab, NatPeers peers) throws Exception;
    }

    private final Map<String, Metric> metrics = new LinkedHashMap<>();

    private RelayBench() {}

    public static void main(String[] args) throws Exception {
        Optional<String> missing = RouterLab.missing().isPresent() ? RouterLab.missing() : ForeignPeers.goMissing();
        if (missing.isPresent()) {
            System.err.println("Relays are not measured: " + missing.get());
            return;
        }
        var bench = new RelayBench();
        inLab(bench::throughput);
        inLab((lab, peers) -> bench.directPairs(lab, peers, true));
        inLab((lab, peers) -> bench.directPairs(lab, peers, false));
        Metric.print(bench.metrics.values(), List.of(args).contains("--json"));
    }

    private static void inLab(Measurement measurement) throws Exception {
        Path temp = Files.createTempDirectory("bench-relay");
        try (var lab = new RouterLab(temp);
                var peers = new NatPeers(temp)) {
            measurement.run(lab, peers);
        } finally {
            try (Stream<Path> files = Files.walk(temp)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private void add(boolean ours, String name, String unit, double value) {
        Metric metric = metrics.computeIfAbsent(name, _ -> new Metric(name, unit));
        if (ours) {
            metric.ours(value);
        } else {
            metric.peer(GO, value);
        }
    }

    private static NatPeer relay(NatPeers peers, Host host, boolean ours) throws Exception {
        return ours
                ? peers.node(host, "relay = always", "relay.bandwidth = 0")
                : peers.foreign(Kind.GO, host, "relay", "unlimited");
    }

    /// Two peers of go-libp2p, which punch no holes, and the relay between them.
    private record Circuit(boolean ours, NatPeer relay, Foreign listener, Foreign dialler) {
        static Circuit open(RouterLab lab, NatPeers peers, boolean ours) throws Exception {
            Host host = lab.publicHost();
            NatPeer relay = RelayBench.relay(peers, host, ours);
            Foreign listener = peers.foreign(Kind.GO, lab.publicHost());
            Foreign dialler = peers.foreign(Kind.GO, lab.publicHost());
            dialler.connect(listener.reserve(address(host, relay)));
            return new Circuit(ours, relay, listener, dialler);
        }

        double seconds(String verb, Object... arguments) throws Exception {
            Object[] all = Stream.concat(Stream.of("peer", listener.id()), Stream.of(arguments))
                    .toArray();
            double seconds = dialler.process().askObject(verb, all).getDouble("seconds");
            if (dialler.isDirect(listener)) {
                throw new IllegalStateException("The connection is not relayed");
            }
            return seconds;
        }

        double cpuSeconds() throws Exception {
            return switch (relay) {
                case Foreign go -> go.process().askObject("usage").getDouble("cpu");
                case NatPeer.Node node -> {
                    ProcessHandle process =
                            ProcessHandle.of(node.process().pid()).orElseThrow();
                    yield process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
                }
            };
        }
    }

    private void throughput(RouterLab lab, NatPeers peers) throws Exception {
        List<Circuit> both = List.of(Circuit.open(lab, peers, true), Circuit.open(lab, peers, false));
        int trips = 2000;
        for (int run = -WARM_UP; run < RUNS; run++) {
            for (Circuit circuit : both) {
                double before = circuit.cpuSeconds();
                double bulk = circuit.seconds("perf", "up", BYTES, "down", 0);
                double cpu = circuit.cpuSeconds() - before;
                double small = circuit.seconds("roundtrips", "count", trips, "size", 64);
                if (run >= 0) {
                    add(circuit.ours(), "relayed throughput", "MB/s", BYTES / 1e6 / bulk);
                    add(circuit.ours(), "CPU of the relay", "s/GB", cpu / (BYTES / 1e9));
                    add(circuit.ours(), "relayed round trip", "us", small / trips * 1e6);
                }
            }
        }
    }

    /// One dialler and one listener behind each kind of NAT. All nine pairs connect at once.
    private void directPairs(RouterLab lab, NatPeers peers, boolean ours) throws Exception {
        Host open = lab.publicHost();
        String relay = address(open, relay(peers, open, ours));
        Map<Nat, NatPeer> diallers = new EnumMap<>(Nat.class);
        Map<Nat, NatPeer> listeners = new EnumMap<>(Nat.class);
        List<String> circuits = new ArrayList<>();
        for (Nat nat : Nat.values()) {
            diallers.put(nat, hidden(lab, peers, nat, relay, ours));
            listeners.put(nat, hidden(lab, peers, nat, relay, ours));
            circuits.add(listeners.get(nat).reserve(relay));
        }
        for (NatPeer dialler : diallers.values()) {
            for (String circuit : circuits) {
                dialler.connect(circuit);
            }
        }
        long end = System.nanoTime() + PUNCHING.toNanos();
        await().forever()
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> System.nanoTime() - end > 0 || areAllDirect(diallers.values(), listeners.values()));
        int direct = 0;
        for (Nat from : Nat.values()) {
            for (Nat to : Nat.values()) {
                diallers.get(from).ping(listeners.get(to));
                int found = diallers.get(from).isDirect(listeners.get(to)) ? 1 : 0;
                add(ours, "direct: %s to %s".formatted(name(from), name(to)), "1=yes", found);
                direct += found;
            }
        }
        add(ours, "direct pairs of nine", "pairs", direct);
    }

    private static boolean areAllDirect(Collection<NatPeer> diallers, Collection<NatPeer> listeners) throws Exception {
        for (NatPeer dialler : diallers) {
            for (NatPeer listener : listeners) {
                if (!dialler.isDirect(listener)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static NatPeer hidden(RouterLab lab, NatPeers peers, Nat nat, String relay, boolean ours) throws Exception {
        Host host = lab.router(nat).host();
        NatPeer peer = ours ? peers.node(host) : peers.foreign(Kind.GO, host, "punch", true);
        peer.connect(relay);
        if (peer instanceof Foreign go) {
            go.awaitHolePunching();
        }
        return peer;
    }

    private static String name(Nat nat) {
        return nat.name().toLowerCase(Locale.ROOT).replace("port_", "").replace('_', '-');
    }
}
