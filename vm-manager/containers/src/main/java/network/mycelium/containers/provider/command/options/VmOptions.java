package network.mycelium.containers.provider.command.options;

import static network.mycelium.node.command.ValueType.keyword;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.component.Architectures;
import network.mycelium.containers.ContainerImages;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.machines.disk.Disk;
import network.mycelium.containers.machines.qemu.image.DiskLayout;
import network.mycelium.containers.provider.Engine;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.UsageException;

/// The options of `deploy` for the hardware of a VM, and a disk file as the value of `--vm`.
public final class VmOptions {
    private static final Pattern FILE = Pattern.compile("(?i)(\\.{0,2}/.*)|[^:@]*\\.(qcow2?|img|raw)");
    private static final Pattern DATA_DISK = Pattern.compile("(?i)([^:]+):(\\d{1,6})(G|GB|Gi|GiB)?");
    private static final int TAG = 12;
    private static final int NAME = 48;

    private VmOptions() {}

    static CommandBuilder declare(CommandBuilder deploy) {
        return deploy.option(
                        "--data-disk NAME:SIZE...", "A further disk of the VM in GiB. The list replaces the former one")
                .option(
                        "--firmware FIRMWARE",
                        keyword(Machine.Firmware.class).orElse("auto"),
                        "Firmware of a VM; auto is UEFI for an image without BIOS boot code")
                .option(
                        "--cpu-model MODEL",
                        "CPU of a VM, such as x86-64-v3 or host. Default: the best level that the nodes share")
                .option(
                        "--accelerator ACCELERATOR",
                        keyword(Machine.Accelerator.class).orElse("auto"),
                        "Run the VM only with this accelerator")
                .option(
                        "--replicated-disks",
                        "Mirror the VM's disks to other nodes, so that it restarts there after a failure")
                .option("--no-boot-check", "Count a VM as ready although its guest does not respond on the network");
    }

    /// The fields of `machine` that these options set.
    static Map<String, Object> fields(Arguments a) {
        Map<String, Object> machine = new LinkedHashMap<>();
        if (a.has("--data-disk")) {
            machine.put(
                    "dataDisks",
                    a.all("--data-disk").stream().map(VmOptions::dataDisk).toList());
        }
        if (a.has("--firmware")) {
            machine.put("firmware", a.text("--firmware"));
        }
        if (a.has("--cpu-model")) {
            machine.put("cpuModel", a.text("--cpu-model"));
        }
        if (a.has("--accelerator")) {
            machine.put("accelerator", a.text("--accelerator"));
        }
        if (a.has("--replicated-disks")) {
            machine.put("replicated", Map.of());
        }
        if (a.has("--no-boot-check")) {
            machine.put("bootCheck", false);
        }
        return machine;
    }

    private static Map<String, Object> dataDisk(String value) {
        Matcher parts = DATA_DISK.matcher(value);
        if (!parts.matches()) {
            throw new UsageException(
                    "Invalid --data-disk \"%s\": expected NAME:SIZE in whole GiB, such as data:20G.".formatted(value));
        }
        return new TreeMap<>(Map.of("name", parts.group(1), "sizeGiB", Integer.valueOf(parts.group(2))));
    }

    /// The value of `--vm` as an image name, which for a file has no tag yet; empty without the option.
    static String image(Arguments a) {
        if (a.has("--vm") && a.has("--image")) {
            throw new UsageException("Option --vm cannot be combined with --image.");
        }
        String value = a.option("--vm", "");
        if (!isFile(value)) {
            return value;
        }
        String name = value.toLowerCase(Locale.ROOT)
                .replaceAll("^.*/|\\.(qcow2?|img|raw)$", "")
                .replaceAll("[^a-z0-9]+", "-");
        name = name.substring(0, Math.min(name.length(), NAME)).replaceAll("^-|-$", "");
        return name.isEmpty() ? "disk" : name;
    }

    /// It depends on the spelling alone, so that a mistyped path is not looked up in a registry. The shell refuses
    /// all these spellings from a remote caller, by the placeholder `IMAGE_OR_PATH`.
    private static boolean isFile(String value) {
        return FILE.matcher(value).matches();
    }

    /// If `--vm` names a file, imports it as an image and sets the field `image` to that.
    public static Map<String, Object> withImportedDisk(
            Arguments a, Map<String, Object> fields, Engine engine, ContainerImages images) throws IOException {
        if (!isFile(a.option("--vm", ""))) {
            return fields;
        }
        Path file = a.path(a.text("--vm")).normalize();
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException("There is no disk file %s.".formatted(file));
        }
        List<String> architectures = a.has("--arch") ? DeploymentWords.architectures(a) : List.of(Architectures.here());
        if (architectures.size() != 1 || !Architectures.SUPPORTED.containsAll(architectures)) {
            throw new UsageException("A disk file has one architecture: expected --arch amd64, arm64 or riscv64.");
        }
        String pinned = engine.images().store().scratch((layout, _) -> {
            String digest = DiskLayout.write(file, architectures.getFirst(), layout, Disk.LARGEST);
            return images.importFrom(layout, image(a) + ":" + digest.substring(0, TAG));
        });
        Map<String, Object> all = new LinkedHashMap<>(fields);
        all.put("image", pinned);
        return all;
    }
}
