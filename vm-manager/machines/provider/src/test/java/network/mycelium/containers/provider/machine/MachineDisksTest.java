package network.mycelium.containers.provider.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.containers.machines.disk.Disk;
import network.mycelium.containers.machines.disk.DiskCopy;
import network.mycelium.containers.provider.machine.DiskHosts.Host;
import network.mycelium.containers.provider.machine.DiskOwnership.Claim;
import network.mycelium.support.deadline.ProgressDeadline;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which disk a VM runs from, and which disks remain.
class MachineDisksTest {
    @TempDir
    Path temp;

    private DiskHosts hosts;
    private Host oak;
    private Host elm;

    @BeforeEach
    void hosts() throws IOException {
        hosts = new DiskHosts(temp);
        oak = hosts.new Host("oak");
        elm = hosts.new Host("elm");
    }

    private void runOnOak() throws IOException {
        oak.start();
        oak.write(1, "first");
        oak.open.flush();
    }

    @Test
    void a_power_cut_right_after_a_failover_loses_nothing() throws IOException {
        runOnOak();
        elm.receive(oak);
        oak.cutPower();
        elm.takeOver();
        elm.cutPower();

        assertThatIOException().isThrownBy(oak::start).withMessage("its disk is on elm");
        elm.start();
        assertThat(elm.values()).containsExactly("first");
    }

    @Test
    void a_copy_that_cannot_be_flushed_does_not_become_the_current_disk() throws IOException {
        runOnOak();
        elm.receive(oak);
        assertThatIOException()
                .isThrownBy(() -> elm.ownership.takeOver(
                        hosts.claim,
                        elm.stored,
                        () -> {
                            throw new IOException("I/O error");
                        },
                        1));
        assertThat(hosts.owner).isEqualTo("oak");
        assertThat(elm.disks.primary("web-1")).isEmpty();
    }

    @Test
    void a_former_disk_is_deleted_only_when_its_descendant_runs_on_its_node() throws IOException {
        runOnOak();
        String former = oak.stored.id();
        elm.receive(oak);
        elm.takeOver();
        oak.stop();

        oak.receive(elm);
        oak.cutPower();
        assertThat(oak.ids()).as("after half a copy").containsExactly(former);
        oak.receive(elm);
        oak.ownership.completeCopy(oak.stored, oak.open::flush);
        assertThat(oak.ids()).containsExactlyInAnyOrder(former, oak.stored.id());
        oak.takeOver();
        assertThat(oak.ids()).containsExactly(oak.stored.id());
    }

    @Test
    void a_migration_keeps_a_disk_that_is_no_ancestor_and_an_operator_can_return_to_it() throws IOException {
        runOnOak();
        String real = oak.stored.id();
        oak.stop();
        hosts.owner = "elm";
        hosts.start = Start.EMPTY;
        elm.start();
        oak.receive(elm);
        oak.takeOver();
        assertThat(oak.values()).isEmpty();
        oak.stop();

        hosts.order(real + ":01");
        oak.start();
        assertThat(oak.values()).containsExactly("first");
        assertThat(oak.ids()).hasSize(2);
    }

    @Test
    void an_owner_without_its_disk_starts_empty_only_on_an_order_and_only_once() throws IOException {
        runOnOak();
        oak.stop();
        hosts.owner = "elm";
        assertThatIOException().isThrownBy(elm::start).withMessageContaining("its disk is missing");
        hosts.owner = "oak";
        hosts.claim = new Claim("web", "web-1", "debian@sha256:2", "");
        assertThatIOException().isThrownBy(oak::start).withMessageContaining("of another image");

        hosts.order("new:01");
        oak.start();
        oak.write(2, "second");
        oak.stop();
        oak.start();
        assertThat(oak.values()).containsExactly("second");
        assertThat(oak.ids()).hasSize(2);
    }

    @Test
    void a_standbys_copy_outlives_its_standby_and_is_used_only_on_an_order() throws IOException {
        runOnOak();
        for (int i = 0; i < 3; i++) {
            elm.receive(oak);
            elm.ownership.completeCopy(elm.stored, elm.open::flush);
            elm.cutPower();
        }
        assertThat(elm.ids()).as("each copy supersedes the one before").containsExactly(elm.stored.id());
        hosts.owner = "elm";
        assertThatIOException().isThrownBy(elm::start).withMessageContaining("only a standby's copy");
        hosts.order(elm.stored.id() + ":01");
        elm.start();
        assertThat(elm.values()).containsExactly("first");
        assertThat(elm.stored.lineage().ancestors())
                .as("oak may have later writes")
                .doesNotContain(oak.stored.lineage().run());
    }

    @Test
    void a_restored_snapshot_counts_once_it_runs_and_the_replaced_disk_is_retained() throws IOException {
        runOnOak();
        Path snapshot = temp.resolve("snapshot");
        try (DiskCopy copy = oak.open.keep(snapshot)) {
            copy.finish();
        }
        oak.write(2, "later");
        oak.stop();
        String replaced = oak.stored.id();
        oak.disks.restore("web-1", DiskHosts.IMAGE, snapshot);
        oak.cutPower();
        assertThat(oak.ids()).containsExactly(replaced);

        oak.start(oak.disks.restore("web-1", DiskHosts.IMAGE, snapshot));
        oak.stop();
        oak.start();
        assertThat(oak.values()).containsExactly("first");
        assertThat(oak.ids()).containsExactlyInAnyOrder(replaced, oak.stored.id());
    }

    @Test
    void a_disk_in_use_is_not_deleted() throws IOException {
        runOnOak();
        try (Closeable _ = oak.disks.lock(oak.stored)) {
            assertThatIOException()
                    .isThrownBy(() -> oak.disks.delete(oak.stored))
                    .withMessageContaining("in use");
        }
        oak.stop();
        oak.disks.delete(oak.stored);
        assertThat(oak.disks.machines()).isEmpty();
    }

    @Test
    void a_deletion_can_wait_until_the_vm_has_released_its_disk() throws Exception {
        runOnOak();
        Closeable running = oak.disks.lock(oak.stored);
        var deletion = new FutureTask<>(() -> {
            oak.disks.awaitUnused(oak.stored, ProgressDeadline.after(Duration.ofMinutes(5)));
            oak.disks.delete(oak.stored);
            return oak.disks.machines();
        });
        Thread waiting = Thread.ofPlatform().start(deletion);
        await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);

        oak.stop();
        running.close();

        assertThat(deletion.get()).isEmpty();
    }

    private void formatTwo(Host host, String suffix, String value, Map<String, String> markers) throws IOException {
        Path folder = host.home.resolve("web-1").resolve(StoredDisk.folderName(DiskHosts.IMAGE) + suffix);
        try (Disk disk = host.attach(folder)) {
            disk.write(DiskHosts.BLOCK, ByteBuffer.wrap(value.getBytes(StandardCharsets.US_ASCII)));
        }
        for (var marker : markers.entrySet()) {
            Files.writeString(folder.resolve(marker.getKey()), marker.getValue());
        }
    }

    @Test
    void disks_of_format_2_open_whole_and_keep_their_roles() throws IOException {
        formatTwo(oak, ".1", "current", Map.of("run", "7", "latest-1f0c6a52", "5"));
        formatTwo(oak, ".2", "half restored", Map.of("copy", ""));
        formatTwo(elm, "", "older", Map.of("run", "5", "latest-1f0c6a52", "7"));
        hosts.start = Start.EXISTING;
        oak.cutPower();
        List<String> before = oak.ids();
        oak.start();
        assertThat(oak.values()).containsExactly("current");
        assertThat(oak.ids()).hasSize(1).isEqualTo(before);

        assertThat(elm.disks.primary("web-1")).isEmpty();
        elm.receive(oak);
        elm.takeOver();
        assertThat(elm.ids()).as("its ancestry is unknown").hasSize(2);
    }

    @Test
    void no_sequence_of_faults_and_orders_loses_an_acknowledged_write() {
        Seeds.each(20, seed -> {
            try {
                new Run(new DiskHosts(temp.resolve("seed" + seed)), new Random(seed)).run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /// The running VM has all that was acknowledged since its last reset. Some disk has each earlier value.
    private static final class Run {
        private final DiskHosts world;
        private final Random random;
        private final List<Host> all = new ArrayList<>();
        private final List<String> sinceReset = new ArrayList<>();
        private final List<String> ever = new ArrayList<>();
        private Host primary;
        private Host standby;

        Run(DiskHosts world, Random random) throws IOException {
            this.world = world;
            this.random = random;
            for (String name : List.of("oak", "elm", "ash")) {
                all.add(world.new Host(name));
            }
            primary = all.getFirst();
            primary.start();
        }

        void run() throws IOException {
            for (int step = 0; step < 40; step++) {
                step(step);
                assertThat(primary.values()).isEqualTo(sinceReset);
            }
            Set<String> kept = new HashSet<>();
            for (Host host : all) {
                host.cutPower();
                for (StoredDisk stored : host.disks.all("web-1")) {
                    try (Disk disk = host.attach(stored.folder())) {
                        kept.addAll(DiskHosts.values(disk));
                    }
                }
            }
            assertThat(kept).isEqualTo(Set.copyOf(ever));
        }

        private void step(int step) throws IOException {
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> write(step);
                case 3, 4, 5 -> replicate();
                case 6, 7 -> failOver();
                case 8 -> {
                    for (Host host : all) {
                        host.cutPower();
                    }
                    standby = null;
                    primary.start();
                }
                default -> reset(step);
            }
        }

        private void write(int step) throws IOException {
            String value = "value" + step;
            primary.write(step, value);
            primary.open.flush();
            if (standby != null) {
                standby.write(step, value);
            }
            sinceReset.add(value);
            ever.add(value);
        }

        private void dropStandby() throws IOException {
            if (standby != null) {
                standby.stop();
                standby = null;
            }
        }

        private void replicate() throws IOException {
            dropStandby();
            standby = all.get((all.indexOf(primary) + 1 + random.nextInt(2)) % all.size());
            standby.receive(primary);
            if (random.nextBoolean()) {
                standby.ownership.completeCopy(standby.stored, standby.open::flush);
            }
        }

        private void failOver() throws IOException {
            if (standby != null) {
                primary.cutPower();
                standby.takeOver();
                primary = standby;
                standby = null;
            }
        }

        private void reset(int step) throws IOException {
            dropStandby();
            primary.stop();
            world.order("new:" + step);
            primary.start();
            sinceReset.clear();
        }
    }
}
