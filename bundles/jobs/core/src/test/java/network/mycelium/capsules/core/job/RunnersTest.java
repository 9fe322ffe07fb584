package network.mycelium.capsules.core.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.resources.ResourceAmounts;
import org.junit.jupiter.api.Test;

class RunnersTest {
    private static final PeerId SELF = PeerId.ofPublicKey(new byte[] {0});
    private static final PeerId PI = PeerId.ofPublicKey(new byte[] {1});
    private static final PeerId PC = PeerId.ofPublicKey(new byte[] {2});

    private static Capacity on(String architecture) {
        return new Capacity(
                new ResourceAmounts(1000, 1L << 30), Optional.of(architecture).filter(name -> !name.isEmpty()));
    }

    @Test
    void a_task_runs_only_on_the_architectures_of_its_image() {
        var runners = new Runners(Map.of(PI, on("arm64"), PC, on("amd64")), on("amd64"));
        SlotShape any = SimulatedRunners.SHAPE;

        assertThat(runners.all(any, SELF)).containsExactlyInAnyOrder(SELF, PI, PC);
        assertThat(runners.all(any.on(Set.of("arm64")), SELF)).containsExactly(PI);
        assertThat(runners.all(any.on(Set.of("amd64")), SELF)).containsExactlyInAnyOrder(SELF, PC);
        assertThat(runners.all(any.on(Set.of("riscv64")), SELF)).isEmpty();
    }
}
