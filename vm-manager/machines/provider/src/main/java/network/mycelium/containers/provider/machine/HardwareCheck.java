package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.machines.qemu.spec.Uefi;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;

/// Checks that this node can provide the virtual hardware of a VM. Thread-safe.
final class HardwareCheck {
    private final Engine engine;
    /// Accelerators with the CPU models that worked. A failure is tried again, because the host may have been busy.
    private final Set<List<String>> working = new HashSet<>();

    HardwareCheck(Engine engine) {
        this.engine = engine;
    }

    /// Why a running VM cannot resume with this QEMU; empty if it can.
    static String incompatibility(Qemu here, Description running) {
        try {
            running.with(here);
            return "";
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    /// @throws UnfitException if the VM must boot on another node
    synchronized void check(Qemu here, MachineSpec spec, Boot boot) throws UnfitException {
        try {
            Qemu qemu = Description.of(spec, here).with(here);
            if (Uefi.isUsed(spec.hardware(), boot)) {
                Uefi.find();
            }
            List<String> cpu = List.of(qemu.accelerator(), spec.hardware().cpuModel());
            if (!working.contains(cpu)) {
                qemu.checkCpu(spec.hardware().cpuModel(), engine.home().resolve("qemu"), engine.settings());
                working.add(cpu);
            }
        } catch (IOException e) {
            throw new UnfitException(e.getMessage(), e);
        }
    }
}
