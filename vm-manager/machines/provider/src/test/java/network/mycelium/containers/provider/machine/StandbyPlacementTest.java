package network.mycelium.containers.provider.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import org.junit.jupiter.api.Test;

class StandbyPlacementTest {
    private static final Qemu HERE = new Qemu(Qemu.PROGRAM, "pc-i440fx-7.2", Qemu.TRANSLATION);
    private static final MachineSpec SPEC = new MachineSpec("web", "debian", 64 << 20, 1, "", Optional.empty());

    private final StartGate gate = new StartGate(null, List::of, () -> 0);

    private void offer(String machine, String accelerator) throws IOException {
        gate.admitStandby(HardwareCheck.incompatibility(HERE, new Description(SPEC, machine, accelerator, "")));
    }

    @Test
    void a_node_that_cannot_resume_a_vm_is_unfit_while_that_vm_runs() throws IOException {
        assertThatThrownBy(() -> offer("pc-i440fx-7.2", "kvm")).hasMessageContaining("runs with kvm");
        assertThat(gate.health(true, "").state()).isEqualTo(State.UNFIT);
        offer("pc-i440fx-7.2", "tcg");
        assertThat(gate.health(true, "").state()).isEqualTo(State.STARTING);

        assertThatThrownBy(() -> offer("pc-i440fx-9.0", "tcg")).isInstanceOf(IOException.class);
        assertThat(gate.health(true, "").problem()).contains("update QEMU");
        assertThat(gate.health(false, "").state()).isEqualTo(State.STARTING);
        assertThat(gate.health(true, "").state()).isEqualTo(State.STARTING);
    }
}
