package network.mycelium.containers.core.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.containers.core.DiskOrder;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.core.Volume;
import network.mycelium.support.json.Fields;

/// The field `machine`, and what a virtual machine cannot have.
final class MachineReader {
    /// MiB; most systems start with it.
    static final int USUAL_MEMORY = 512;

    private static final int LARGEST_DISK = 512;
    private static final int MAX_DATA_DISKS = 8;
    private static final Pattern CPU = Pattern.compile("([A-Za-z0-9][A-Za-z0-9_.-]{0,62})?");
    /// It is the disk's serial number, which has 20 characters at most.
    private static final Pattern DISK_NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,19}");
    private static final Pattern LINE = Pattern.compile("[^\\p{Cntrl}]{0,1024}");
    private static final Pattern SECRET = Pattern.compile("(userdata_[0-9a-f]{16})?");
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{0,32}");
    /// Of a container's program, which a machine does not have.
    private static final List<String> OF_CONTAINERS =
            List.of("command", "environment", "directory", "user", "volumes", "config", "secrets", "security");

    private MachineReader() {}

    /// @param volumes takes the VM's disks if they are replicated
    static Optional<Machine> read(Fields fields, List<Volume> volumes) {
        if (!fields.has("machine")) {
            return Optional.empty();
        }
        for (String name : OF_CONTAINERS) {
            if (fields.has(name)) {
                throw fields.fault(
                        name,
                        "a VM does not support this field; configure the guest with \"machine\": {\"userData\": …}");
            }
        }
        Fields machine = fields.object("machine");
        List<String> keys = machine.texts("keys", 64);
        for (String key : keys) {
            if (!key.matches("(ssh|ecdsa|sk)-\\S+ \\S+[^\\p{Cntrl}]*")) {
                throw machine.fault("keys", Fields.shown(key) + " is not an SSH public key");
            }
        }
        var read = new Machine(
                machine.number("diskGiB", 0, 0, LARGEST_DISK),
                machine.text("arguments", "", LINE, "one line of kernel arguments"),
                keys,
                machine.text("userData", ""),
                machine.text("userDataSecret", "", SECRET, "a name that `container deploy` chose"),
                machine.truth("ramBackup", false),
                hardware(machine),
                assigned(fields.object(Machine.Assigned.FIELD)));
        if (machine.has("replicated")) {
            addReplicated(machine, read, volumes);
        }
        machine.done();
        return Optional.of(read);
    }

    private static void addReplicated(Fields fields, Machine machine, List<Volume> volumes) {
        if (machine.diskGiB() == 0) {
            throw fields.fault("diskGiB", "a replicated disk requires a size: set this field, or --disk");
        }
        if (machine.ramBackup()) {
            throw fields.fault("replicated", "ramBackup replicates the disks already: set only one of the two");
        }
        Map<String, Integer> sizes = new LinkedHashMap<>(Map.of(Volume.VM_DISK, machine.diskGiB()));
        machine.hardware().dataDisks().forEach(disk -> sizes.put(Volume.vmDataDisk(disk.name()), disk.sizeGiB()));
        if (machine.hardware().firmware() == Machine.Firmware.UEFI) {
            sizes.put(Volume.VM_UEFI, 1);
        }
        Fields replicated = fields.object("replicated");
        sizes.forEach((source, size) -> volumes.add(new Volume(
                Volume.Kind.REPLICATED,
                source,
                "/" + source,
                false,
                false,
                false,
                Optional.of(FileReader.mirroring(replicated, size)))));
        replicated.done();
    }

    private static Machine.Hardware hardware(Fields machine) {
        List<Machine.DataDisk> disks = machine.objects("dataDisks", MAX_DATA_DISKS, MachineReader::dataDisk);
        if (disks.stream().map(Machine.DataDisk::name).distinct().count() < disks.size()) {
            throw machine.fault("dataDisks", "two disks have the same name");
        }
        return new Machine.Hardware(
                machine.choice("firmware", Machine.Firmware.AUTO),
                machine.text("cpuModel", "", CPU, "a CPU model, such as x86-64-v3"),
                machine.choice("accelerator", Machine.Accelerator.AUTO),
                disks,
                machine.truth("bootCheck", true));
    }

    private static Machine.DataDisk dataDisk(Fields disk) {
        for (String required : List.of("name", "sizeGiB")) {
            if (!disk.has(required)) {
                throw disk.fault(required, "a data disk requires a name and sizeGiB");
            }
        }
        return new Machine.DataDisk(
                disk.text("name", "", DISK_NAME, "a name of 1 to 20 lowercase letters, digits and hyphens"),
                disk.number("sizeGiB", 1, 1, LARGEST_DISK));
    }

    private static Machine.Assigned assigned(Fields fields) {
        var assigned = new Machine.Assigned(
                fields.truth("ownFence", false),
                fields.text("diskOrder", "", DiskOrder.FORM, "an order that a `vm` command wrote"),
                fields.text("cloudInit", "", HEX, "hexadecimal digits"),
                fields.text("cpuModel", "", CPU, "a CPU model"));
        fields.done();
        return assigned;
    }
}
