package network.mycelium.containers.runtime.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.containers.runtime.RuntimeFault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Over folders that look like those of a machine with three graphics processors, of which programs can use two.
class HostDevicesTest {
    @TempDir
    Path folder;

    private HostDevices devices;

    @BeforeEach
    void build_the_machine() throws Exception {
        device("0000:00:02.0", "0x030000", "i915", "card0", "renderD128");
        device("0000:00:1f.0", "0x060100", "lpc", "");
        device("0000:01:00.0", "0x030200", "amdgpu", "card1");
        device("0000:02:00.0", "0x030000", "", "");
        Files.createDirectories(folder.resolve("dev"));
        Files.createFile(folder.resolve("dev/kfd"));
        devices = new HostDevices(folder.resolve("pci"), folder.resolve("dev"));
    }

    private void device(String address, String kind, String driver, String... nodes) throws Exception {
        Path device = Files.createDirectories(folder.resolve("pci").resolve(address));
        Files.writeString(device.resolve("class"), kind + "\n");
        if (!driver.isEmpty()) {
            Path drivers = Files.createDirectories(folder.resolve("drivers").resolve(driver));
            Files.createSymbolicLink(device.resolve("driver"), drivers);
        }
        for (String node : nodes) {
            if (!node.isEmpty()) {
                Files.createDirectories(device.resolve("drm").resolve(node));
                Files.createFile(
                        Files.createDirectories(folder.resolve("dev/dri")).resolve(node));
            }
        }
    }

    @Test
    void graphics_processors_are_found_by_their_class() throws Exception {
        Path dev = folder.resolve("dev");
        assertEquals(
                List.of(
                        new Gpu(
                                0,
                                "0000:00:02.0",
                                "i915",
                                List.of(dev.resolve("dri/card0"), dev.resolve("dri/renderD128"))),
                        new Gpu(1, "0000:01:00.0", "amdgpu", List.of(dev.resolve("dri/card1"), dev.resolve("kfd")))),
                devices.gpus());
    }

    @Test
    void each_belongs_to_one_container() throws Exception {
        assertEquals(List.of("gpu:0", "/dev/null"), devices.choose(List.of("gpu", "/dev/null"), List.of()));
        assertEquals(List.of("gpu:1"), devices.choose(List.of("gpu"), List.of("gpu:0")));
        assertThrows(RuntimeFault.class, () -> devices.choose(List.of("gpu", "gpu"), List.of("gpu:0")));
        assertThrows(RuntimeFault.class, () -> devices.choose(List.of("gpu:0"), List.of("gpu:0")));
        assertThrows(RuntimeFault.class, () -> devices.nodes(List.of("gpu:2")));
    }

    @Test
    void a_device_is_known_by_its_numbers() throws Exception {
        Device zero = devices.nodes(List.of("/dev/zero")).getFirst();
        assertEquals(new Device(Path.of("/dev/zero"), "c", 1, 5), zero);
        assertThrows(RuntimeFault.class, () -> devices.nodes(List.of("/etc/passwd")));
    }
}
