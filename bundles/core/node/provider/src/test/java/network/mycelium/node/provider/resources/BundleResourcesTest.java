package network.mycelium.node.provider.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources.Usage;
import network.mycelium.node.resources.ResourcesException;
import network.mycelium.support.host.HostProbe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleResourcesTest {
    private static final long GIB = 1 << 30;

    private final Ledger ledger = new Ledger(new Totals(4 * GIB, 10 * GIB, 2000, List.of("/dev/a", "/dev/b")));
    private final BundleResources one = new BundleResources("one", ledger);
    private final BundleResources other = new BundleResources("other", ledger);

    @Test
    void what_does_not_fit_is_refused_with_both_numbers_and_nothing_of_it_is_reserved() throws Exception {
        one.reserve("web-1", Map.of(Resource.MEMORY, 3 * GIB));
        var refused = catchThrowableOfType(
                ResourcesException.class,
                () -> other.reserve("web-2", Map.of(Resource.DISK, GIB, Resource.MEMORY, 3 * GIB / 2)));
        assertThat(refused).hasMessageContaining("web-2 takes 1.5 GiB of memory, and 1 GiB are free");
        assertThat(refused.resource()).isEqualTo(Resource.MEMORY);
        assertThat(refused.wanted()).isEqualTo(3 * GIB / 2);
        assertThat(refused.free()).isEqualTo(GIB);
        assertThat(one.usage()).containsEntry(Resource.DISK, new Usage(10 * GIB, 0));
        other.reserve("web-2", Map.of(Resource.MEMORY, GIB));
        assertThat(one.usage().get(Resource.MEMORY).free()).isZero();
    }

    @Test
    void a_bundle_that_stopped_reserves_nothing_more() {
        one.deactivate();
        assertThatThrownBy(() -> one.reserve("late", Map.of(Resource.MEMORY, GIB)))
                .hasMessage("one has stopped, so it reserves nothing more.");
        assertThat(ledger.reserved()).isEmpty();
    }

    @Test
    void closing_releases_once_and_a_bundle_that_stops_releases_all_of_its_own() throws Exception {
        Map<Resource, Long> half = Map.of(Resource.PROCESSORS, 500L);
        Reservation first = one.reserve("a", half);
        one.reserve("a", half);
        other.reserve("a", half);
        first.close();
        first.close();
        assertThat(ledger.usage()).containsEntry(Resource.PROCESSORS, new Usage(2000, 1000));
        one.deactivate();
        assertThat(ledger.reserved())
                .singleElement()
                .matches(left -> left.bundle().equals("other"));
    }

    @Test
    void each_gpu_is_given_to_one_at_a_time() throws Exception {
        Map<Resource, Long> gpu = Map.of(Resource.GPUS, 1L);
        Reservation first = one.reserve("a", gpu);
        assertThat(other.reserve("b", gpu).gpus()).containsExactly("/dev/b");
        assertThat(first.gpus()).containsExactly("/dev/a");
        assertThatThrownBy(() -> one.reserve("c", gpu)).hasMessageContaining("takes 1 of gpus, and 0 are free");
        first.close();
        assertThat(one.reserve("c", gpu).gpus()).containsExactly("/dev/a");
    }

    @Test
    void a_reservation_changes_as_a_whole_or_not_at_all() throws Exception {
        Reservation first = one.reserve("a", Map.of(Resource.DISK, 6 * GIB, Resource.GPUS, 1L));
        other.reserve("b", Map.of(Resource.DISK, GIB));
        first.change(Map.of(Resource.DISK, 9 * GIB, Resource.GPUS, 2L));
        assertThat(first.gpus()).containsExactly("/dev/a", "/dev/b");
        assertThatThrownBy(() -> first.change(Map.of(Resource.DISK, 10 * GIB)))
                .hasMessageContaining("a takes 10 GiB of disk, and 9 GiB are free");
        assertThat(ledger.usage()).containsEntry(Resource.DISK, new Usage(10 * GIB, 10 * GIB));
        first.change(Map.of(Resource.DISK, 2 * GIB));
        assertThat(first.gpus()).isEmpty();
        assertThat(ledger.reserved()).extracting(reserved -> reserved.bundle()).containsExactly("one", "other");
        first.close();
        assertThatThrownBy(() -> first.change(Map.of(Resource.DISK, GIB))).hasMessageContaining("was released");
        assertThat(ledger.usage()).containsEntry(Resource.DISK, new Usage(10 * GIB, GIB));
    }

    @Test
    void nothing_or_less_cannot_be_reserved() {
        assertThatThrownBy(() -> one.reserve("a", Map.of())).hasMessageContaining("more than zero");
        assertThatThrownBy(() -> one.reserve("a", Map.of(Resource.DISK, -1L))).hasMessageContaining("more than zero");
        assertThat(ledger.reserved()).isEmpty();
    }

    @Test
    void a_total_that_is_lowered_takes_nothing_away() throws Exception {
        one.reserve("a", Map.of(Resource.MEMORY, 3 * GIB));
        ledger.totals(new Totals(GIB, GIB, 1000, List.of()));
        assertThat(one.usage().get(Resource.MEMORY)).isEqualTo(new Usage(GIB, 3 * GIB));
        assertThat(one.usage().get(Resource.MEMORY).free()).isZero();
    }

    @Test
    void what_the_machine_has_is_found_out(@TempDir Path root) throws Exception {
        long heap = Runtime.getRuntime().maxMemory();
        Files.createDirectories(root.resolve("proc"));
        Files.writeString(root.resolve("proc/meminfo"), "MemTotal:       67108864 kB\nMemFree: 1 kB\n");
        var machine = new Machine(new HostProbe(root), root);
        assertThat(machine.memory()).isEqualTo(48 * GIB - heap);
        Files.createDirectories(root.resolve("sys/fs/cgroup"));
        Files.writeString(root.resolve("sys/fs/cgroup/memory.max"), "max\n");
        assertThat(machine.memory()).isEqualTo(48 * GIB - heap);
        Files.writeString(root.resolve("sys/fs/cgroup/memory.max"), Long.toString(32 * GIB));
        assertThat(machine.memory()).isEqualTo(24 * GIB - heap);

        assertThat(machine.host().gpuDevices()).isEmpty();
        Files.createDirectories(root.resolve("dev/dri"));
        Files.createFile(root.resolve("dev/dri/renderD128"));
        assertThat(machine.host().gpuDevices()).containsExactly(root + "/dev/dri/renderD128");
        Files.createFile(root.resolve("dev/nvidia0"));
        Files.createFile(root.resolve("dev/nvidiactl"));
        assertThat(machine.host().gpuDevices()).containsExactly(root + "/dev/nvidia0");
        assertThat(machine.disk()).isPositive();
    }
}
