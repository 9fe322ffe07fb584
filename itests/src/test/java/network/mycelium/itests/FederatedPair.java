package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import org.json.JSONObject;

/// Two networks whose founders are their bridges. They call each other `home` and `farm`.
record FederatedPair(NodeProcess home, NodeProcess farm) {
    /// Directs `federation` and further components in both networks.
    void start(String... components) throws IOException {
        List<String> all = new ArrayList<>(List.of("federation"));
        all.addAll(List.of(components));
        for (NodeProcess founder : List.of(home, farm)) {
            all.forEach(component -> direct(founder, component));
            founder.send("network", "promote", "founder", "bridge").ok();
        }
        for (NodeProcess founder : List.of(home, farm)) {
            all.forEach(component -> awaitActive(founder, component));
            await().atMost(SOON)
                    .until(() -> founder.send("federation", "status").out().contains("/p2p/"));
        }
    }

    /// @param options of the offer of `home`
    void agree(String... options) throws IOException {
        List<String> offer = new ArrayList<>(List.of("federation", "offer"));
        offer.addAll(List.of(options));
        String token = home.send(offer.toArray(String[]::new)).ok().out().strip();
        var accepted = new JSONObject(farm.send("federation", "accept", token, "--as", "home", "--json")
                .ok()
                .out());
        home.send("federation", "confirm", accepted.getString("answer"), "--as", "farm")
                .ok();
    }

    static void awaitConnected(NodeProcess member, String level) {
        awaitActive(member, "federation");
        await().atMost(SOON)
                .until(() -> rows(member, "federation", "list").stream()
                        .anyMatch(row -> row.getString("state").equals("connected")
                                && row.getString("level").equals(level)));
    }
}
