package network.mycelium.containers.provider.replicated;

import static network.mycelium.containers.provider.replicated.StoredCopies.BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.replicated.VolumeCluster.Node;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whether oak may become the writer, by "The record" and "Histories" of the protocol. Its process has just started.
class VolumeTakeoverTest {
    private static final String VOLUME = VolumeCluster.VOLUME;
    private static final VolumeName NAME = VolumeName.parse(VOLUME).orElseThrow();
    private static final Volume MOUNT =
            new Volume(Volume.Kind.REPLICATED, "data", "/data", false, false, false, Optional.of(Mirroring.DEFAULT));
    private static final long VERSION = 5;

    @TempDir
    Path temp;

    private final List<Located> inventory = new ArrayList<>();
    private BooleanSupplier holdsFence = () -> true;
    private Duration grace = CopyComparison.GRACE;
    private VolumeCluster cluster;
    private Node oak;
    private Node birch;
    private Node cedar;

    @BeforeEach
    void start() throws Exception {
        cluster = new VolumeCluster(temp, "\"sizeGiB\": 1", "oak", "birch", "cedar");
        oak = cluster.nodes.get(0);
        birch = cluster.nodes.get(1);
        cedar = cluster.nodes.get(2);
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private static List<String> ids(Node... nodes) {
        return Stream.of(nodes).map(node -> node.id.toString()).toList();
    }

    /// All three are members, and birch wrote last.
    private VolumeRecord record(Node... inSync) throws IOException {
        var record = new VolumeRecord(VERSION, BYTES, birch.id.toString(), ids(oak, birch, cedar), ids(inSync), 0);
        birch.copies.replace(VOLUME, VolumeRecord.NONE, record);
        return record;
    }

    private void copy(Node node, long version, String flushes) throws IOException {
        StoredCopies.put(node.copies.store, VOLUME, new CopyState(version, birch.id.toString(), 1, true), flushes);
    }

    private void copies(String ofOak, String ofBirch, String ofCedar) throws IOException {
        copy(oak, VERSION, ofOak);
        copy(birch, VERSION, ofBirch);
        copy(cedar, VERSION, ofCedar);
    }

    private void list(String peer, String node, String kind) {
        var copy = new StateCopy(NAME.key(), kind, VOLUME, 1, BYTES, Instant.EPOCH, StateCopy.Use.IN_SYNC);
        inventory.add(new Located(peer, node, true, copy, InstanceStates.Role.STANDBY));
    }

    private VolumeTakeover takeover() {
        return new VolumeTakeover(oak.copies, () -> inventory, new CopyComparison(oak.copies, () -> inventory, grace));
    }

    private VolumeRecord claim() throws Exception {
        VolumeTakeover.Claim claim =
                takeover().claim(NAME, MOUNT, (_, image) -> StoredCopies.image(image, "new"), holdsFence);
        claim.lease().close();
        return claim.record();
    }

    private void assertWaits(String reason) {
        assertThatThrownBy(this::claim).isInstanceOf(WaitingException.class).hasMessageContaining(reason);
        assertThat(oak.copies.store.isWritten(VOLUME)).isFalse();
    }

    private String inSync() throws IOException {
        return cluster.record().inSync().stream().map(oak.copies.nodes::name).collect(Collectors.joining(" "));
    }

    @Test
    void a_takeover_raises_the_token_and_keeps_the_in_sync_set() throws Exception {
        record(oak, birch);
        copies("5:9", "5:9", "5:1");

        VolumeRecord taken = claim();

        assertThat(cluster.record()).isEqualTo(taken);
        assertThat(taken.version()).isEqualTo(VERSION + 1);
        assertThat(taken.writer()).isEqualTo(oak.id.toString());
        assertThat(inSync()).isEqualTo("oak birch");
    }

    @Test
    void without_the_fencing_lease_not_even_a_wrong_record_is_corrected() throws Exception {
        VolumeRecord before = record(oak, birch);
        copies("5:1", "5:9", "5:9");
        holdsFence = () -> false;

        assertWaits("fencing lease");
        assertThat(cluster.record()).isEqualTo(before);
    }

    @Test
    void a_node_that_is_overtaken_after_its_check_of_the_lease_does_not_write() throws Exception {
        VolumeRecord before = record(oak, birch, cedar);
        copies("5:9", "5:9", "5:9");
        VolumeRecord rival = before.takeOver(cedar.id.toString(), BYTES);
        holdsFence = () -> {
            assertThatCode(() -> cedar.copies.replace(VOLUME, before, rival)).doesNotThrowAnyException();
            return true;
        };

        assertWaits("has changed");
        assertThat(cluster.record()).isEqualTo(rival);
    }

    @Test
    void without_the_primary_spore_nothing_is_created() {
        oak.isUp = false;

        assertWaits("spores");
        assertThat(oak.copies.has(VOLUME)).isFalse();
    }

    @Test
    void a_node_outside_the_in_sync_set_waits_even_with_an_equal_copy() throws Exception {
        record(birch, cedar);
        copies("5:9", "5:9", "5:9");

        assertWaits("waits for birch or cedar, where db_data is in sync");
    }

    @Test
    void a_copy_that_is_being_rebuilt_is_not_mounted_even_if_the_record_names_it() throws Exception {
        record(oak, birch);
        copy(birch, VERSION, "5:9");
        StoredCopies.put(oak.copies.store, VOLUME, new CopyState(VERSION, birch.id.toString(), 1, false), "5:9");

        assertWaits("waits for birch");
    }

    @Test
    void the_only_in_sync_node_does_not_start_empty_on_a_new_disk() throws Exception {
        record(oak);
        copy(birch, 4, "4:1");
        birch.isUp = false;
        list(birch.id.toString(), "birch", ReplicatedCopies.KIND);

        assertWaits("the only in-sync copy of db_data is missing on this node");
        assertThat(oak.copies.has(VOLUME)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            5:8 | 5:9     | 5:9     | birch cedar
            5:8 | 5:8     | 5:9     | cedar
            3:7 | 5:1 3:7 | 5:1 3:7 | birch cedar
            5:8 | 5:9?    | 5:8     | birch cedar
            """)
    void a_copy_that_lacks_a_flush_of_another_leaves_the_in_sync_set(
            String ofOak, String ofBirch, String ofCedar, String remaining) throws Exception {
        record(oak, birch, cedar);
        copies(ofOak, ofBirch, ofCedar);

        assertWaits("has changed");
        assertThat(inSync()).isEqualTo(remaining);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            5:9     | 5:8 | 5:8
            5:9?    | 5:8 | 5:8
            5:9?    | 5:9 | 5:9
            5:1 3:7 | 3:7 | 3:8?
            """)
    void a_copy_that_covers_all_others_takes_over(String ofOak, String ofBirch, String ofCedar) throws Exception {
        record(oak, birch, cedar);
        copies(ofOak, ofBirch, ofCedar);

        assertThat(claim().writer()).isEqualTo(oak.id.toString());
    }

    @Test
    void a_flush_that_was_never_acknowledged_does_not_move_the_volume_to_a_drained_node() throws Exception {
        record(oak, birch);
        copies("5:8", "5:9?", "5:1");
        birch.isDrained = true;

        assertThat(claim().writer()).isEqualTo(oak.id.toString());
    }

    @Test
    void the_only_in_sync_copy_that_went_back_in_time_waits_for_an_operator() throws Exception {
        record(oak);
        copies("5:1", "5:4", "5:2");

        assertWaits("has changed");

        assertWaits("`volume force db_data birch`");
        assertThat(inSync()).isEmpty();
    }

    @Test
    void a_restored_record_continues_from_the_copy_that_covers_the_others() throws Exception {
        record(oak, birch);
        copy(oak, VERSION, "5:9");
        copy(birch, 7, "7:1 5:9");
        copy(cedar, 8, "7:2 5:9");

        assertWaits("has changed");

        assertThat(inSync()).isEqualTo("cedar");
        assertThat(cluster.record().version()).isGreaterThan(8);
    }

    @Test
    void a_restored_record_does_not_choose_between_copies_that_have_diverged() throws Exception {
        record(oak, birch);
        copy(oak, VERSION, "5:9");
        copy(birch, 7, "7:1 5:9");
        copy(cedar, 8, "8:1 5:9");

        assertWaits("has changed");

        assertWaits("`volume force db_data NODE`");
        assertThat(inSync()).isEmpty();
    }

    @Test
    void a_restored_record_waits_until_all_nodes_with_a_copy_respond() throws Exception {
        record(oak, birch);
        copy(oak, 7, "7:1 5:9");
        copy(birch, 7, "7:1 5:9");
        copy(cedar, 8, "7:2 5:9");
        cedar.isUp = false;
        assertWaits("has changed");
        assertWaits("it waits for cedar");

        cedar.isUp = true;
        assertWaits("has changed");

        assertThat(inSync()).isEqualTo("cedar");
    }

    @ParameterizedTest
    @CsvSource({"true, cedar", "false, oak"})
    void a_copy_that_a_restored_record_omits_counts_if_its_node_is_selected(boolean isSelected, String inSync)
            throws Exception {
        oak.copies.replace(
                VOLUME, VolumeRecord.NONE, new VolumeRecord(VERSION, BYTES, oak.id.toString(), ids(oak), ids(oak), 0));
        copy(oak, VERSION, "5:9");
        copy(cedar, 7, "7:1 5:9");
        list(cedar.id.toString(), "cedar", ReplicatedCopies.KIND);
        cedar.labels = isSelected ? cedar.labels : Map.of();

        assertThat(catchThrowable(this::claim) instanceof WaitingException).isEqualTo(isSelected);
        assertThat(inSync()).isEqualTo(inSync);
    }

    @Test
    void a_restarted_node_waits_for_another_in_sync_copy() throws Exception {
        record(oak, birch);
        copies("5:9", "5:9", "5:1");
        birch.isUp = false;

        assertWaits("waits up to 60 s for birch");
    }

    @Test
    void after_the_grace_period_it_continues_with_its_own_copy() throws Exception {
        record(oak, birch);
        copies("5:9", "5:9", "5:1");
        birch.isUp = false;
        grace = Duration.ZERO;

        assertThat(claim().writer()).isEqualTo(oak.id.toString());
    }

    @Test
    void one_other_current_copy_ends_the_wait_for_an_unreachable_one() throws Exception {
        record(oak, birch, cedar);
        copies("5:9", "5:9", "5:9");
        birch.isUp = false;

        assertThat(claim().writer()).isEqualTo(oak.id.toString());
    }

    @Test
    void a_forced_copy_is_not_compared_with_those_that_the_operator_gave_up() throws Exception {
        VolumeRecord before = record(birch);
        copies("5:1", "5:9", "5:9");
        list(birch.id.toString(), "birch", ReplicatedCopies.KIND);
        cedar.access = Access.FULL;
        cedar.copies.replace(VOLUME, before, before.force(oak.id.toString(), BYTES, 1_000));

        assertThat(claim().version()).isEqualTo(1_001);
        assertThat(StoredCopies.content(oak.copies.store.image(VOLUME))).isEqualTo("5:1");
    }

    @Test
    void a_new_volume_has_its_first_copy_on_its_writer() throws Exception {
        VolumeRecord created = claim();

        assertThat(created.members()).isEqualTo(ids(oak));
        assertThat(inSync()).isEqualTo("oak");
        assertThat(StoredCopies.content(oak.copies.store.image(VOLUME))).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {ReplicatedCopies.KIND, PinnedVolumes.KIND})
    void no_empty_volume_is_created_beside_the_data_of_another_node(String kind) {
        list(birch.id.toString(), "birch", kind);

        assertWaits("db_data has data on birch");
        assertThat(oak.copies.has(VOLUME)).isFalse();
    }

    @Test
    void no_empty_volume_is_created_beside_the_data_of_a_node_that_has_left() {
        list("gone", "elm", ReplicatedCopies.KIND);

        assertWaits("`volume remove db_data` starts it empty");
    }

    @Test
    void a_removed_volume_starts_empty_even_on_a_node_that_missed_the_removal() throws Exception {
        VolumeRecord before = record(oak, birch);
        copies("5:9", "5:9", "5:1");
        list(birch.id.toString(), "birch", ReplicatedCopies.KIND);
        cedar.access = Access.FULL;
        cedar.copies.replace(VOLUME, before, before.remove(1_000));

        assertThat(claim().version()).isEqualTo(1_001);
        assertThat(StoredCopies.content(oak.copies.store.image(VOLUME))).isEqualTo("new");
    }

    @Test
    void a_restored_removal_does_not_replace_the_volume_that_followed_it() throws Exception {
        cedar.access = Access.FULL;
        cedar.copies.replace(VOLUME, VolumeRecord.NONE, VolumeRecord.NONE.remove(1_000));
        copy(oak, 1_001, "1001:9");

        assertWaits("db_data has data on oak");
        assertThat(StoredCopies.content(oak.copies.store.image(VOLUME))).isEqualTo("1001:9");
    }

    @Test
    void a_failed_creation_leaves_no_record_and_does_not_block_the_next() throws Exception {
        FirstContent full = (_, _) -> {
            throw new IOException("No space left on device");
        };

        assertThatThrownBy(() -> takeover().claim(NAME, MOUNT, full, holdsFence))
                .isInstanceOf(UnfitException.class);

        assertThat(cluster.record()).isEqualTo(VolumeRecord.NONE);
        assertThat(claim().exists()).isTrue();
    }

    @Test
    void a_writer_without_a_container_keeps_the_size_and_does_not_count_as_a_mount() throws Exception {
        VolumeRecord before = record(oak, birch);
        copies("5:9", "5:9", "5:1");

        VolumeTakeover.Claim claim = takeover().claimIdly(VOLUME, before).orElseThrow();

        try (var _ = claim.lease()) {
            assertThat(claim.record().bytes()).isEqualTo(BYTES);
            assertThat(oak.copies.isOpen(VOLUME)).isFalse();
        }
    }

    @Test
    void a_writer_without_a_container_does_not_displace_a_container() throws Exception {
        VolumeRecord before = record(oak, birch);
        copies("5:9", "5:9", "5:1");
        VolumeRecord mounted = before.takeOver(birch.id.toString(), BYTES);
        birch.copies.replace(VOLUME, before, mounted);

        assertThat(takeover().claimIdly(VOLUME, before)).isEmpty();
        assertThat(cluster.record()).isEqualTo(mounted);
        assertThat(oak.copies.store.isWritten(VOLUME)).isFalse();
    }

    @Test
    void a_stale_copy_rebuilds_no_other() throws Exception {
        VolumeRecord before = record(birch);
        copies("5:1", "5:9", "5:1");

        assertThat(takeover().claimIdly(VOLUME, before)).isEmpty();
    }
}
