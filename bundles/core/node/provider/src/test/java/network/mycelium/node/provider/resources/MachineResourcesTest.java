package network.mycelium.node.provider.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mycelium.node.Fakes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineResourcesTest {
    @ParameterizedTest
    @CsvSource({"-1, -1, 8", "2, -1, 2", "-1, 3, 3", "2, 3, 2", "0, 3, 0", "-1, 0, 0"})
    void cpus_overrides_its_older_name(int cpus, int processors, int expected) {
        var config = Fakes.of(ResourcesConfig.class, Map.of("cpus", a -> cpus, "processors", a -> processors));
        assertThat(MachineResources.cpus(config, 8)).isEqualTo(expected);
    }
}
