package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.machines.qemu.seed.CloudInit;
import network.mycelium.containers.machines.qemu.spec.Hardware;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;

/// Turns a deployment into the VM that QEMU runs. Thread-safe.
public record MachineSpecs(SealedStatements sealed) {
    /// @throws IOException if this node cannot read the VM's user data
    public MachineSpec of(Deployment deployment) throws IOException {
        Machine machine = deployment.machine().orElseThrow();
        String userData = userData(machine);
        Hardware hardware = hardware(machine, deployment.name());
        return new MachineSpec(
                MachineEngine.name(deployment),
                deployment.image(),
                deployment.resources().memoryMiB() << 20,
                processors(deployment),
                machine.arguments(),
                // A cloud image without a data source configures no network.
                hardware.isLegacy() && machine.keys().isEmpty() && userData.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new CloudInit(
                                machine.keys(), userData, machine.assigned().cloudInit())),
                hardware);
    }

    private static Hardware hardware(Machine machine, String hostname) {
        Machine.Hardware wanted = machine.hardware();
        return machine.cpuModel().isEmpty()
                ? Hardware.LEGACY
                : new Hardware(
                        machine.cpuModel(),
                        wanted.firmware().name().toLowerCase(Locale.ROOT),
                        wanted.accelerator().name().toLowerCase(Locale.ROOT),
                        wanted.dataDisks().stream().map(Machine.DataDisk::name).toList(),
                        hostname);
    }

    /// The CPUs that the guest sees.
    public static int processors(Deployment deployment) {
        return (int) Math.max(1, Math.ceil(deployment.resources().processors()));
    }

    /// In clear text, whether it is sealed or not.
    public String userData(Machine machine) throws IOException {
        if (machine.userDataSecret().isEmpty()) {
            return machine.userData();
        }
        try {
            return new String(sealed.read(SealedStatements.SECRET, machine.userDataSecret()), StandardCharsets.UTF_8);
        } catch (IdentityException e) {
            throw new IOException("The VM's user data cannot be read: " + e.getMessage(), e);
        }
    }
}
