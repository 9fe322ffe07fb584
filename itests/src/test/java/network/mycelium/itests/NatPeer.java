package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mycelium.bench.libp2p.PeerProcess;
import network.mycelium.testkit.NodeProcess;
import org.json.JSONArray;
import org.json.JSONObject;

/// A node with the component `nat`, go-libp2p or js-libp2p, driven in the same way.
sealed interface NatPeer extends AutoCloseable {
    String id();

    /// Reserves a slot at a relay.
    ///
    /// @return the address at which this peer is dialled through it
    String reserve(String relay) throws IOException;

    void connect(String address) throws IOException;

    void ping(NatPeer other) throws IOException;

    /// Whether the best connection to another peer is relayed; empty without one.
    Optional<Boolean> isRelayed(NatPeer other) throws IOException;

    default boolean isDirect(NatPeer other) throws IOException {
        return isRelayed(other).equals(Optional.of(false));
    }

    /// A node that belongs to no network.
    record Node(NodeProcess process, String id) implements NatPeer {
        static final String PID = "network.mycelium.libp2p.nat";

        @Override
        public String reserve(String relay) throws IOException {
            process.send("node", "config", PID, "relays=" + relay).ok();
            String circuit = "%s/p2p-circuit/p2p/%s".formatted(relay, id);
            await().atMost(SOON)
                    .until(() ->
                            process.send("p2p", "addresses", "--json").out().contains(circuit));
            return circuit;
        }

        @Override
        public void connect(String address) throws IOException {
            process.send("p2p", "connect", address).ok();
        }

        @Override
        public void ping(NatPeer other) throws IOException {
            process.send("p2p", "ping", other.id(), "--count", "1").ok();
        }

        @Override
        public Optional<Boolean> isRelayed(NatPeer other) throws IOException {
            return rows(process, "p2p", "peers").stream()
                    .filter(row -> row.getString("peer").equals(other.id()))
                    .map(row -> row.getString("address").contains("/p2p-circuit"))
                    .reduce(Boolean::logicalAnd);
        }

        /// What AutoNAT found.
        String reachability() throws IOException {
            return new JSONObject(process.send("p2p", "nat", "--json").ok().out()).getString("reachability");
        }

        @Override
        public void close() throws Exception {
            process.close();
        }
    }

    /// Another implementation.
    record Foreign(PeerProcess process) implements NatPeer {
        @Override
        public String id() {
            return process.id();
        }

        @Override
        public String reserve(String relay) throws IOException {
            return process.askObject("reserve", "address", relay).getString("address");
        }

        @Override
        public void connect(String address) throws IOException {
            process.ask("connect", "address", address);
        }

        @Override
        public void ping(NatPeer other) throws IOException {
            process.ask("ping", "peer", other.id());
        }

        @Override
        public Optional<Boolean> isRelayed(NatPeer other) throws IOException {
            return objects("connections").stream()
                    .filter(connection -> connection.getString("peer").equals(other.id()))
                    .map(connection -> connection.getBoolean("relayed"))
                    .reduce(Boolean::logicalAnd);
        }

        List<JSONObject> objects(String verb) throws IOException {
            var all = (JSONArray) process.ask(verb);
            return IntStream.range(0, all.length()).mapToObj(all::getJSONObject).toList();
        }

        /// go-libp2p offers DCUtR only when a peer has reported its public address.
        void awaitHolePunching() {
            await().atMost(SOON).until(() -> process.ask("protocols").toString().contains("dcutr"));
        }

        @Override
        public void close() throws IOException {
            process.close();
        }
    }
}
