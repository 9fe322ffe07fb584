package quickstart;

import java.util.Locale;
import network.mycelium.mycorrhiza.mesh.NetworkHealth;
import network.mycelium.mycorrhiza.mesh.Topology;

/// Reports the health of the network and its weakest term.
final class CheckHealth {
    private CheckHealth() {}

    static String run(Topology topology) {
        NetworkHealth health = topology.health();
        String weakest = "%s (%s)".formatted(health.weakest().text(), health.reason());
        return String.format(Locale.ROOT, "Health: %.2f. Weakest: %s.", health.overall(), weakest);
    }
}
