package network.mycelium.containers.runtime.device;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.RuntimeFault;

/// Finds devices and assigns GPUs to containers. Each call rescans, because devices come and go.
public final class HostDevices {
    private static final String GPU = "gpu";
    private static final String GRAPHICS = "0x03";

    private final Path pci;
    private final Path nodes;

    public HostDevices() {
        this(Path.of("/sys/bus/pci/devices"), Path.of("/dev"));
    }

    HostDevices(Path pci, Path nodes) {
        this.pci = pci;
        this.nodes = nodes;
    }

    /// GPUs that programs can use: those with a driver that made device nodes.
    public List<Gpu> gpus() throws IOException {
        var gpus = new ArrayList<Gpu>();
        for (Path device : children(pci)) {
            if (Files.readString(device.resolve("class")).startsWith(GRAPHICS)) {
                Path driver = device.resolve("driver");
                String name =
                        Files.exists(driver) ? driver.toRealPath().getFileName().toString() : "";
                List<Path> its = nodes(device, name);
                if (!its.isEmpty()) {
                    gpus.add(new Gpu(gpus.size(), device.getFileName().toString(), name, its));
                }
            }
        }
        return gpus;
    }

    /// Puts a number to each `gpu` that is wanted.
    ///
    /// @param taken what other containers have
    /// @return as `gpu:0` and paths
    public List<String> choose(List<String> wanted, Collection<String> taken) throws RuntimeFault {
        if (wanted.isEmpty()) {
            return wanted;
        }
        List<String> free = named(wanted).stream()
                .map(gpu -> GPU + ":" + gpu.number())
                .filter(name -> !taken.contains(name) && !wanted.contains(name))
                .toList();
        var chosen = new ArrayList<String>();
        int next = 0;
        for (String one : wanted) {
            if (one.equals(GPU) && next == free.size()) {
                throw new RuntimeFault("No GPU is free: " + taken.size() + " devices are in use by other containers");
            } else if (one.startsWith(GPU + ":") && taken.contains(one)) {
                throw new RuntimeFault("Another container uses " + one);
            }
            chosen.add(one.equals(GPU) ? free.get(next++) : one);
        }
        return chosen;
    }

    /// The device nodes of what [#choose] gave.
    public List<Device> nodes(List<String> chosen) throws RuntimeFault {
        List<Gpu> gpus = named(chosen);
        var all = new ArrayList<Device>();
        for (String one : chosen) {
            List<Path> paths = one.startsWith(GPU + ":")
                    ? gpus.stream()
                            .filter(gpu -> one.equals(GPU + ":" + gpu.number()))
                            .findFirst()
                            .orElseThrow(() -> new RuntimeFault("This host has no " + one))
                            .nodes()
                    : List.of(Path.of(one));
            for (Path path : paths) {
                try {
                    all.add(Device.at(path));
                } catch (IOException e) {
                    throw new RuntimeFault("The container requires the device " + path + ", which does not exist", e);
                }
            }
        }
        return all.stream().distinct().toList();
    }

    private List<Gpu> named(List<String> wanted) throws RuntimeFault {
        try {
            return wanted.stream().anyMatch(one -> one.startsWith(GPU)) ? gpus() : List.of();
        } catch (IOException e) {
            throw new RuntimeFault("Cannot list the GPUs of this host: " + e, e);
        }
    }

    /// What the kernel's graphics drivers made, and what those of NVIDIA and AMD have beside it.
    private List<Path> nodes(Path device, String driver) throws IOException {
        var found = new ArrayList<Path>();
        for (Path drawn : children(device.resolve("drm"))) {
            found.add(nodes.resolve("dri").resolve(drawn.getFileName()));
        }
        switch (driver) {
            case "nvidia" -> {
                long before = children(device.getParent()).stream()
                        .takeWhile(other -> !other.equals(device))
                        .filter(other -> Files.exists(other.resolve("driver/module/drivers/pci:nvidia")))
                        .count();
                Stream.of("nvidia" + before, "nvidiactl", "nvidia-uvm", "nvidia-uvm-tools", "nvidia-modeset")
                        .forEach(name -> found.add(nodes.resolve(name)));
            }
            case "amdgpu" -> found.add(nodes.resolve("kfd"));
            default -> {
                // The nodes that all drivers make are enough.
            }
        }
        return found.stream().filter(Files::exists).toList();
    }

    private static List<Path> children(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }
}
