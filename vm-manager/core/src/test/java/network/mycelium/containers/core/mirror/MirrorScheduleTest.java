package network.mycelium.containers.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import network.mycelium.simulation.RandomFaults;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random faults under load. [SimulatedVolume] checks the guarantee at each step.
class MirrorScheduleTest {
    private static void survives(long seed, String... more) {
        var shape = new Random(seed * 0x9E3779B97F4A7C15L);
        int copies = 2 + shape.nextInt(2);
        int size = copies + shape.nextInt(3);
        var volume = new SimulatedVolume(seed, size, copies, 1 + shape.nextInt(2));
        volume.load();
        volume.isFaulty = true;
        String[] actions = Stream.concat(
                        Stream.of("takeover", "takeover", "takeover", "shutdown", "wipe", "start", "resume"),
                        Stream.of(more))
                .toArray(String[]::new);
        volume.faults.play(new RandomFaults(volume.random, size, actions).scenario(Duration.ofSeconds(60)));
        volume.simulation.every(Duration.ofSeconds(1), () -> {
            volume.check();
            SimulatedNode any = volume.nodes.get(volume.random.nextInt(size));
            SimulatedNode writer = volume.node(volume.record.writer());
            if (volume.isFaulty && volume.random.nextInt(4) == 0) {
                SimulatedVolume.disk(any, "good");
            }
            if (volume.isFaulty && more.length > 0 && volume.random.nextInt(3) == 0) {
                any.snapshotDisk();
            }
            if (!(writer.isWriting() && writer.machine.isUp())) {
                any.takeOver();
            }
        });
        volume.run(62);

        volume.isFaulty = false;
        volume.faults.healAll();
        volume.nodes.forEach(node -> SimulatedVolume.disk(node, "good"));
        volume.run(45);
        int before = volume.acknowledgements;
        volume.run(1);
        assertThat(volume.acknowledgements)
                .as("seed %d: %s", seed, volume.record)
                .isGreaterThan(before);
        assertThat(volume.record.inSync()).as("seed %d", seed).hasSize(copies);
        assertThat(volume.record.members()).as("seed %d", seed).hasSize(copies);
        assertThat(volume.nodes)
                .as("seed %d", seed)
                .filteredOn(SimulatedNode::isWriting)
                .hasSize(1);
    }

    @Test
    void no_acknowledged_write_is_lost_and_the_volume_heals() {
        Seeds.each(20, MirrorScheduleTest::survives);
    }

    @Test
    void nor_if_disks_go_back_to_snapshots() {
        Seeds.each(20, MirrorScheduleTest::survivesRestores);
    }

    private static void survivesRestores(long seed) {
        survives(seed, "restore", "restore", "restore", "restore", "start", "start");
    }

    @Test
    @Tag("slow")
    void nor_in_many_more_schedules() {
        Seeds.each(1_000, MirrorScheduleTest::survives);
        Seeds.each(1_000, MirrorScheduleTest::survivesRestores);
    }
}
