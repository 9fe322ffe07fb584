package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.containers.DeploymentChange;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Shown;

/// What `deploy` warns of about its image: printed at once, or with `--json` in the field `warnings`.
final class DeployWarnings {
    private static final int COPY_SECONDS = 60;

    private final boolean json;
    private final PrintStream out;
    private final Set<String> warnings = new LinkedHashSet<>();

    DeployWarnings(Arguments a, PrintStream out) {
        this.json = a.has("--json");
        this.out = out;
    }

    void add(String warning) {
        if (warnings.add(warning) && !json) {
            out.println("Warning: " + warning);
        }
    }

    /// Waits until the image would survive this node, and warns if it does not get there.
    ///
    /// @param seconds the timeout of the command; 0 not to wait
    void awaitCopy(DeploymentChange change, int seconds) throws IOException, InterruptedException {
        if (seconds > 0 && !change.awaitImageCopy(Duration.ofSeconds(Math.min(seconds, COPY_SECONDS)))) {
            add("The image is still only on this node. `node health` reports it until another node has a copy.");
        }
    }

    Shown addTo(Shown result) {
        Map<Object, Object> data = new LinkedHashMap<>((Map<?, ?>) result.data());
        data.put("warnings", List.copyOf(warnings));
        return new Shown(result.text(), data);
    }
}
