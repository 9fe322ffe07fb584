package network.mycelium.spores.provider.command;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Whether the primary spore takes more keys: a warning comes at four fifths of its limit.
@Component
public final class QuotaCheck implements HealthCheck {
    private final PrimaryGroup primary;

    @Activate
    public QuotaCheck(@Reference PrimaryGroup primary) {
        this.primary = primary;
    }

    @Override
    public String name() {
        return "primary spore's keys";
    }

    @Override
    public Finding look() throws Exception {
        Optional<Group> group = primary.here();
        return group.isEmpty()
                ? new Finding("kept by other nodes", List.of())
                : group.get().readLocal(QuotaCheck::finding).get(2, TimeUnit.SECONDS);
    }

    static Finding finding(Store store) {
        long limit = store.limits().bytes();
        String taken = "%d of %d KiB".formatted(store.bytes() >> 10, limit >> 10);
        return new Finding(
                taken,
                store.bytes() < limit / 5 * 4
                        ? List.of()
                        : List.of(new Problem(
                                "keys use %s; writes above the quota are refused".formatted(taken),
                                "delete unused keys; `spore get '' --prefix` lists all keys")));
    }
}
