package network.mycelium.support.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostProbeTest {
    @TempDir
    Path root;

    private HostProbe with(String file, String content) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), content);
        return new HostProbe(root);
    }

    @Test
    void memory_is_read_in_bytes() throws IOException {
        HostProbe host = with("proc/meminfo", "MemTotal:    8 kB\nMemFree: 1 kB\nMemAvailable:   3 kB\n");
        assertThat(host.memory()).isEqualTo(new HostProbe.Memory(8192, 3072));
    }

    @Test
    void busy_time_leaves_out_idle_time_and_iowait_and_counts_guests_once() throws IOException {
        HostProbe host = with("proc/stat", "cpu  1 2 4 8 16 32 64 128 256 512\ncpu0 1 1 1 1 1 1 1 1 1 1\n");
        assertThat(host.cpuTime()).isEqualTo(new HostProbe.CpuTime(255, 231));
    }

    @Test
    void a_host_without_proc_has_the_memory_of_the_heap_and_no_gpus() throws IOException {
        var host = new HostProbe(root);
        long heap = Runtime.getRuntime().maxMemory();
        assertThat(host.memory()).isEqualTo(new HostProbe.Memory(heap, heap));
        assertThat(host.gpuDevices()).isEmpty();
        assertThat(host.gpuCards()).isZero();
    }

    @Test
    void a_cgroup_lowers_the_memory_limit_and_never_raises_it() throws IOException {
        assertThat(with("proc/meminfo", "MemTotal: 8 kB\n").memoryLimit()).isEqualTo(8192);
        assertThat(with("sys/fs/cgroup/memory.max", "max\n").memoryLimit()).isEqualTo(8192);
        assertThat(with("sys/fs/cgroup/memory.max", "4096\n").memoryLimit()).isEqualTo(4096);
        assertThat(with("sys/fs/cgroup/memory.max", "9000\n").memoryLimit()).isEqualTo(8192);
    }

    @Test
    void nvidia_devices_take_precedence_over_render_nodes() throws IOException {
        assertThat(with("dev/dri/renderD128", "").gpuDevices()).containsExactly(root + "/dev/dri/renderD128");
        with("dev/nvidiactl", "");
        assertThat(with("dev/nvidia0", "").gpuDevices()).containsExactly(root + "/dev/nvidia0");
    }

    @Test
    void a_card_counts_once_and_only_with_a_device() throws IOException {
        with("sys/bus/pci/devices/network/class", "0x020000\n");
        assertThat(with("sys/bus/pci/devices/display/class", "0x030000\n").gpuCards())
                .isZero();
        with("dev/dri/renderD128", "");
        assertThat(with("dev/nvidia0", "").gpuCards()).isOne();
    }
}
