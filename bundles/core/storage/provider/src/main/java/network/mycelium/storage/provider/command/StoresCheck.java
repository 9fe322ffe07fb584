package network.mycelium.storage.provider.command;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.storage.provider.stores.StoreMaintenance;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Reports the damage that reads, writes and scrubs have found in open stores.
@Component
public final class StoresCheck implements HealthCheck {
    private final StoreMaintenance stores;

    @Activate
    public StoresCheck(@Reference StoreMaintenance stores) {
        this.stores = stores;
    }

    @Override
    public String name() {
        return "stores";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        stores.damage().forEach((store, damage) -> {
            String more = damage.size() == 1 ? "" : " (and %d more in `storage list`)".formatted(damage.size() - 1);
            problems.add(new Problem(
                    "the store %s is damaged: %s%s".formatted(store, damage.getFirst(), more),
                    "check the disk, and run `storage scrub %s` to find all damage".formatted(store)));
        });
        return new Finding(problems.isEmpty() ? "no damage is known" : problems.size() + " damaged", problems);
    }
}
