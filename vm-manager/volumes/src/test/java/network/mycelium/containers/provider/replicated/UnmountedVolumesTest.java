package network.mycelium.containers.provider.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.replicated.VolumeCluster.Node;
import network.mycelium.containers.secrets.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnmountedVolumesTest {
    private static final String VOLUME = VolumeCluster.VOLUME;

    @TempDir
    Path temp;

    private VolumeCluster cluster;
    private Node oak;
    private Node birch;
    private Node cedar;

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private void start(String fields) throws Exception {
        cluster = new VolumeCluster(temp, fields, "oak", "birch", "cedar");
        oak = cluster.nodes.get(0);
        birch = cluster.nodes.get(1);
        cedar = cluster.nodes.get(2);
    }

    private void writeAndScaleToZero(Node... absent) throws Exception {
        try (var _ = oak.attachDevice()) {
            oak.commit(0, 1);
            Stream.of(absent).forEach(node -> node.connect(false));
            oak.commit(0, 2);
        }
        cluster.replicas = 0;
        cluster.awaitClosed();
    }

    private boolean isIdleWith(int copies) throws IOException {
        return cluster.record().inSync().size() == copies
                && cluster.record().members().size() == copies
                && !oak.copies.store.isWritten(VOLUME)
                && oak.problems().isEmpty();
    }

    @Test
    void a_stale_copy_is_reported_and_rebuilt_when_its_node_returns() throws Exception {
        start("\"sizeGiB\": 1");
        writeAndScaleToZero(cedar);
        for (Node node : List.of(oak, birch)) {
            node.reconcile();
            assertThat(node.problems())
                    .containsExactly("db_data is not mounted, and has 2 of 3 copies in sync: cedar is unreachable");
        }
        cedar.connect(true);
        cluster.reconcileUntil(() -> isIdleWith(3) && birch.problems().isEmpty());
        assertThat(cedar.stored(0)).isEqualTo(2);

        VolumeRecord settled = cluster.record();
        cluster.reconcileUntil(() -> true);
        assertThat(cluster.record()).isEqualTo(settled);
    }

    @Test
    void it_is_rebuilt_after_an_undeploy_too() throws Exception {
        start("\"sizeGiB\": 1");
        writeAndScaleToZero(cedar);
        cluster.isDeployed = false;
        cedar.connect(true);
        cluster.reconcileUntil(() -> isIdleWith(3));
        assertThat(cedar.stored(0)).isEqualTo(2);
    }

    @Test
    void a_copy_on_a_replaced_disk_is_built_again() throws Exception {
        start("\"sizeGiB\": 1");
        writeAndScaleToZero();
        oak.stop();
        Tool.run(List.of("rm", "-r", oak.copies.store.image(VOLUME).getParent().toString()));
        oak.start();
        cluster.reconcileUntil(() -> oak.copies.store.report(VOLUME).state().complete() && isIdleWith(3));
        assertThat(oak.stored(0)).isEqualTo(2);
    }

    @Test
    void a_lost_copy_is_replaced_on_another_node() throws Exception {
        start("\"sizeGiB\": 1, \"copies\": 2");
        writeAndScaleToZero();
        Node lost = birch.copies.has(VOLUME) ? birch : cedar;
        lost.connect(false);
        cluster.replaceAfter = Duration.ofSeconds(1);
        cluster.reconcileUntil(() -> !cluster.record().members().contains(lost.id.toString()) && isIdleWith(2));
        assertThat((lost == birch ? cedar : birch).stored(0)).isEqualTo(2);
    }

    @Test
    void a_drain_waits_until_another_node_has_the_only_copy() throws Exception {
        start("\"sizeGiB\": 1, \"copies\": 1");
        writeAndScaleToZero();
        cedar.connect(false);
        oak.isDrained = true;
        cluster.isDeployed = false;
        oak.reconcile();
        assertThat(oak.unmounted.remaining())
                .singleElement()
                .matches(one -> one.blocked() && one.detail().contains("deploy it with 0 replicas"));

        cluster.isDeployed = true;
        assertThat(oak.unmounted.remaining()).singleElement().matches(one -> !one.blocked());
        cluster.reconcileUntil(() -> oak.unmounted.remaining().isEmpty());
        assertThat(birch.stored(0)).isEqualTo(2);
    }

    @Test
    void a_container_takes_the_volume_from_a_writer_that_only_rebuilds_and_is_left_alone() throws Exception {
        start("\"sizeGiB\": 1, \"copies\": 2");
        writeAndScaleToZero();
        (birch.copies.has(VOLUME) ? birch : cedar).connect(false);
        cluster.reconcileUntil(() -> oak.copies.store.isWritten(VOLUME));
        assertThat(oak.copies.isOpen(VOLUME)).isFalse();

        try (var _ = oak.attachDevice()) {
            VolumeRecord taken = cluster.record();
            for (int pass = 0; pass < 3; pass++) {
                cluster.reconcileUntil(() -> true);
            }
            assertThat(cluster.record()).isEqualTo(taken);
            oak.commit(0, 3);
        }
        assertThat(oak.copies.store.isWritten(VOLUME)).isFalse();
    }
}
