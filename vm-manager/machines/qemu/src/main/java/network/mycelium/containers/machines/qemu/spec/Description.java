package network.mycelium.containers.machines.qemu.spec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.program.CpuModels;
import network.mycelium.containers.machines.qemu.program.GuestPlatform;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.seed.CloudInit;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;

/// A machine with the hardware that its guest has seen: all that another node needs to make the same.
///
/// @param hostCpu what the guest sees of its host's CPU; empty under TCG, or if an older version booted it
public record Description(MachineSpec spec, String machine, String accelerator, String hostCpu) {
    /// Follows the accelerator of a VM with newer hardware. Older versions then refuse the VM, instead of creating a
    /// standby that could not resume.
    private static final String NEWER = " and the virtual hardware of a newer Mycelium";
    private static final int LONGEST = 1 << 20;

    /// The VM as it boots on this node. [#with] fails if it requires an accelerator that this node lacks.
    public static Description of(MachineSpec spec, Qemu qemu) {
        Hardware hardware = spec.hardware();
        String accelerator = hardware.accelerator().equals(Hardware.AUTO) ? qemu.accelerator() : hardware.accelerator();
        return new Description(
                spec,
                hardware.isLegacy() ? qemu.machine() : qemu.portableMachine(),
                accelerator,
                accelerator.equals(Qemu.TRANSLATION) ? "" : CpuModels.ofHost(hardware.cpuModel()));
    }

    public String text() {
        return Json.write(fields());
    }

    private Map<String, Object> fields() {
        var text = new LinkedHashMap<String, Object>();
        text.put("name", spec.name());
        text.put("image", spec.image());
        text.put("memory", spec.memoryBytes());
        text.put("processors", spec.processors());
        text.put("arguments", spec.arguments());
        spec.cloudInit().ifPresent(init -> {
            text.put("keys", init.keys());
            text.put("userData", init.userData());
            text.put("instance", init.instance());
        });
        text.put("machine", machine);
        text.put("accelerator", spec.hardware().isLegacy() ? accelerator : accelerator + NEWER);
        if (!spec.hardware().isLegacy()) {
            text.put("hardware", spec.hardware().fields());
        }
        if (!hostCpu.isEmpty()) {
            text.put("hostCpu", hostCpu);
        }
        return text;
    }

    public byte[] bytes() {
        return text().getBytes(StandardCharsets.UTF_8);
    }

    /// The same with the origin of the VM's disk, for its standby.
    public byte[] bytes(Map<String, Object> disk) {
        Map<String, Object> fields = fields();
        fields.put("disk", disk);
        return Json.write(fields).getBytes(StandardCharsets.UTF_8);
    }

    /// What [#bytes(Map)] added; empty if an older version wrote the description.
    ///
    /// @param bytes accepted by [#read]
    public static Map<?, ?> disk(byte[] bytes) {
        return JsonText.parse(new String(bytes, StandardCharsets.UTF_8)) instanceof Map<?, ?> map
                        && map.get("disk") instanceof Map<?, ?> disk
                ? disk
                : Map.of();
    }

    /// @param bytes may come from a node that lies
    public static Description read(byte[] bytes) throws IOException {
        try {
            if (bytes.length <= LONGEST
                    && JsonText.parse(new String(bytes, StandardCharsets.UTF_8)) instanceof Map<?, ?> map
                    && map.get("name") instanceof String name
                    && map.get("image") instanceof String image
                    && map.get("memory") instanceof Long memory
                    && map.get("processors") instanceof Long processors
                    && map.get("arguments") instanceof String arguments
                    && map.get("machine") instanceof String machine
                    && map.get("accelerator") instanceof String accelerator) {
                var spec = new MachineSpec(
                        name,
                        image,
                        memory,
                        Math.toIntExact(processors),
                        arguments,
                        cloudInit(map),
                        map.get("hardware") instanceof Map<?, ?> hardware ? Hardware.of(hardware) : Hardware.LEGACY);
                return new Description(
                        spec,
                        machine,
                        accelerator.replace(NEWER, ""),
                        map.get("hostCpu") instanceof String cpu ? cpu : "");
            }
            throw new IOException("Invalid VM description: a field is missing");
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new IOException("Invalid VM description: " + e.getMessage(), e);
        }
    }

    private static Optional<CloudInit> cloudInit(Map<?, ?> map) {
        String instance = map.get("instance") instanceof String text ? text : "";
        return map.get("keys") instanceof List<?> keys && map.get("userData") instanceof String userData
                ? Optional.of(new CloudInit(keys.stream().map(String::valueOf).toList(), userData, instance))
                : Optional.empty();
    }

    /// @throws IOException if the guest would hang after its state is loaded into another QEMU
    public void requireResumable() throws IOException {
        GuestPlatform platform = GuestPlatform.ofMachine(machine).orElse(GuestPlatform.HERE);
        if (!new Qemu(platform.program(), machine, accelerator).savesTimers()) {
            throw new IOException(
                    ("%s supports no snapshot, migration or standby, because QEMU does not save the timers"
                                    + " of an emulated riscv64 CPU; boot it with QEMU 10.0.11 or a later 10.0, or with 10.2 or later")
                            .formatted(spec.name()));
        }
    }

    /// The QEMU that makes this machine on this node.
    ///
    /// @throws IOException if this node's cannot
    public Qemu with(Qemu here) throws IOException {
        GuestPlatform platform = GuestPlatform.ofMachine(machine).orElse(here.platform());
        if (platform != here.platform()) {
            throw new IOException("%s has the architecture %s, and cannot move to a node with %s"
                    .formatted(
                            spec.name(),
                            platform.architecture(),
                            here.platform().architecture()));
        }
        if (!accelerator.equals(Qemu.TRANSLATION) && !accelerator.equals(here.accelerator())) {
            throw new IOException(spec.name() + " runs with " + accelerator + ", which does not work on this node");
        }
        if (!here.makes(machine)) {
            throw new IOException(spec.name() + " has the machine type " + machine + ", but this node's QEMU supports "
                    + here.machine() + " at most; update QEMU");
        }
        String cpu = hostCpu.isEmpty() ? "" : CpuModels.ofHost(spec.hardware().cpuModel());
        if (!cpu.equals(hostCpu)) {
            throw new IOException(
                    "%s booted on the CPU %s, and cannot resume on %s".formatted(spec.name(), hostCpu, cpu));
        }
        return new Qemu(here.program(), machine, accelerator);
    }
}
