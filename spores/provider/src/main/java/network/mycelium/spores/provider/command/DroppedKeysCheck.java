package network.mycelium.spores.provider.command;

import java.io.IOException;
import java.util.List;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.spores.provider.backup.SavedKeys;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// Whether this node has saved changes that the group lost, until an operator has dealt with them.
@Component
public final class DroppedKeysCheck implements HealthCheck {
    private final SavedKeys saved;

    @Activate
    public DroppedKeysCheck(BundleContext context) {
        this.saved = SavedKeys.of(context);
    }

    @Override
    public String name() {
        return "dropped keys";
    }

    @Override
    public Finding look() throws IOException {
        List<Problem> problems = saved.diverged().stream()
                .map(file -> new Problem(
                        "the Raft group lacks changes that this node had, because it was forced or a voter's disk"
                                + " went back in time; this node's keys are saved in " + file,
                        "restore them on an operator's node with `spore restore FILE --merge` if needed, then move or"
                                + " delete the file"))
                .toList();
        return new Finding(problems.isEmpty() ? "none" : "saved in " + saved.directory(), problems);
    }
}
