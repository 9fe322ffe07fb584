package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.provider.namespace.Quota;
import org.junit.jupiter.api.Test;

class TenantVolumesTest {
    private static StateCopy copy(String name) {
        return new StateCopy("containers/a", "replicated volume", name, 0, 4, Instant.EPOCH, StateCopy.Use.IN_SYNC);
    }

    @Test
    void the_replicated_volumes_of_removed_deployments_count_against_the_quota() throws IOException {
        var quota = new Quota(Map.of(Quota.Resource.VOLUMES, 10L), 1, List.of());
        var volumes = new TenantVolumes(null, namespace -> Optional.of(quota).filter(_ -> namespace.equals("shop")));
        List<StateCopy> copies = List.of(copy("old.shop_data"), copy("old.shop_data"), copy("other_data"));

        volumes.checkReplicated("db.shop_data", 2, copies);
        volumes.checkReplicated("db_data", 100, copies);
        assertThatThrownBy(() -> volumes.checkReplicated("db.shop.0_data", 3, copies))
                .hasMessageContaining("volume quota");
    }
}
