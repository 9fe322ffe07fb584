package network.mycelium.containers.provider.replicated;

import static network.mycelium.containers.provider.replicated.StoredCopies.BYTES;
import static network.mycelium.containers.provider.replicated.StoredCopies.history;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.volumes.VolumeStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When oak keeps, retains or deletes its copy. Nothing may destroy an acknowledged write that no other copy has.
class CopyStoreTest {
    private static final String VOLUME = "db_data";
    private static final CopyState COMPLETE = new CopyState(5, "birch", 1, true);
    private static final String OWN = "5:9";

    @TempDir
    Path temp;

    private VolumeStore local;
    private CopyStore store;

    @BeforeEach
    void open() {
        local = new VolumeStore(temp.resolve("volumes"), 0);
        store = new CopyStore(temp.resolve("replicated"), local);
    }

    private static VolumeRecord onBirch(long version, long forced) {
        return new VolumeRecord(version, BYTES, "birch", List.of("birch"), List.of("birch"), forced);
    }

    /// Where the data is that the copy had.
    private String fate() throws IOException {
        if (store.has(VOLUME) && StoredCopies.content(store.image(VOLUME)).equals(OWN)) {
            return "kept";
        }
        for (String name : local.names()) {
            if (StoredCopies.content(local.image(name)).equals(OWN)) {
                return store.diverged.names().contains(name) ? "reported" : "retained";
            }
        }
        return "deleted";
    }

    /// @param served the flushes of the in-sync copy; empty if it does not respond
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            6 | 0 | 5:9     | deleted
            6 | 0 | 6:1 5:9 | deleted
            6 | 0 | 5:8     | reported
            6 | 0 | 6:1 5:8 | reported
            6 | 0 | ``      | kept
            5 | 0 | 5:9     | kept
            4 | 0 | 5:9     | kept
            9 | 8 | 9:1 5:9 | retained
            9 | 8 | ``      | kept
            9 | 4 | 9:1 5:9 | deleted
            """)
    void a_copy_that_is_no_member_is_deleted_only_if_another_covers_it_under_a_later_record(
            long version, long forced, String served, String fate) throws IOException {
        StoredCopies.put(store, VOLUME, COMPLETE, OWN);

        store.reconcile(
                VOLUME, onBirch(version, forced), "oak", served.isEmpty() ? List.of() : List.of(history(served)));

        assertThat(fate()).isEqualTo(fate);
    }

    @ParameterizedTest
    @CsvSource({"1000, deleted", "3, kept"})
    void a_removal_deletes_only_a_copy_from_before_it(long version, String fate) throws IOException {
        StoredCopies.put(store, VOLUME, COMPLETE, OWN);

        store.reconcile(VOLUME, VolumeRecord.NONE.remove(version), "oak", List.of());

        assertThat(fate()).isEqualTo(fate);
    }

    @Test
    void a_half_rebuilt_copy_is_not_worth_retaining() throws IOException {
        StoredCopies.put(store, VOLUME, new CopyState(5, "birch", 1, false), OWN);

        store.reconcile(VOLUME, onBirch(9, 8), "oak", List.of(history("9:1 5:1")));

        assertThat(fate()).isEqualTo("deleted");
    }

    /// @param flushes those of the writer
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            6 | 0 | 6:1 5:9 | kept
            6 | 0 | 5:8     | kept
            6 | 0 | 6:1 5:8 | reported
            4 | 0 | 4:1     | kept
            9 | 8 | 9:1 5:9 | retained
            """)
    void a_writer_gets_an_empty_copy_if_this_one_has_diverged_or_was_given_up(
            long version, long forced, String flushes, String fate) throws IOException {
        StoredCopies.put(store, VOLUME, COMPLETE, OWN);
        var open = new Request.Open(
                VOLUME,
                version,
                "birch",
                1,
                BYTES,
                Request.Completeness.UNCHANGED,
                Optional.of(history(flushes)),
                false);

        store.receive(open, onBirch(version, forced), "oak").close();

        assertThat(fate()).isEqualTo(fate);
        assertThat(store.report(VOLUME).state().complete()).isEqualTo(fate.equals("kept"));
    }

    @Test
    void a_copy_that_is_being_read_is_not_set_aside() throws IOException {
        StoredCopies.put(store, VOLUME, COMPLETE, OWN);
        var open = new Request.Open(VOLUME, 9, "birch", 1, BYTES, Request.Completeness.UNCHANGED);

        try (var _ = store.open(VOLUME, CopyStore.Purpose.READ)) {
            assertThatThrownBy(() -> store.receive(open, onBirch(9, 8), "oak")).hasMessageContaining("still in use");
        }

        assertThat(fate()).isEqualTo("kept");
    }

    @Test
    void an_import_takes_the_place_of_the_copy_which_is_retained() throws IOException {
        StoredCopies.put(store, VOLUME, COMPLETE, OWN);
        StoredCopies.image(local.image(VolumeStore.imported(VOLUME)), "imported");

        store.reconcile(VOLUME, onBirch(5, 0).force("oak", BYTES, 9), "oak", List.of());

        assertThat(StoredCopies.content(store.image(VOLUME))).isEqualTo("imported");
        assertThat(fate()).isEqualTo("retained");
    }

    @Test
    void a_second_import_does_not_use_the_choice_that_was_made_for_the_first() throws IOException {
        VolumeRecord forced = onBirch(5, 0).force("oak", BYTES, 9);
        StoredCopies.image(local.image(VolumeStore.imported(VOLUME)), "first");
        store.reconcile(VOLUME, forced, "oak", List.of());

        StoredCopies.image(local.image(VolumeStore.imported(VOLUME)), "second");
        store.reconcile(VOLUME, forced, "oak", List.of());

        assertThat(StoredCopies.content(store.image(VOLUME))).isEqualTo("first");
    }

    @ParameterizedTest
    @CsvSource({"oak, true", "birch, false"})
    void a_local_volume_becomes_the_copy_only_on_the_chosen_node(String chosen, boolean isAdopted) throws IOException {
        StoredCopies.image(local.image(VOLUME), OWN);

        store.reconcile(VOLUME, VolumeRecord.NONE.force(chosen, BYTES, 9), "oak", List.of());

        assertThat(store.has(VOLUME)).isEqualTo(isAdopted);
        assertThat(fate()).isEqualTo(isAdopted ? "kept" : "retained");
    }

    @ParameterizedTest
    @CsvSource({"MOUNT, true", "REBUILD, true", "READ, false"})
    void other_nodes_learn_of_a_writer_but_not_of_a_reader(CopyStore.Purpose purpose, boolean isWritten)
            throws IOException {
        StoredCopies.put(store, VOLUME, COMPLETE, OWN);

        try (var _ = store.open(VOLUME, purpose)) {
            assertThat(store.report(VOLUME)).isEqualTo(new Reply.Report(COMPLETE, history(OWN), BYTES, isWritten));
        }
    }

    @Test
    void a_lease_that_is_closed_twice_does_not_end_another() throws IOException {
        StoredCopies.put(store, VOLUME, COMPLETE, OWN);
        CopyStore.Lease first = store.open(VOLUME, CopyStore.Purpose.MOUNT);

        try (var _ = store.open(VOLUME, CopyStore.Purpose.MOUNT)) {
            first.close();
            first.close();

            assertThat(store.isOpen(VOLUME)).isTrue();
        }
    }
}
