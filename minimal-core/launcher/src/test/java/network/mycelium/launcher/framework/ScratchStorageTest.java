package network.mycelium.launcher.framework;

import static network.mycelium.launcher.framework.ScratchStorage.RESERVE;
import static network.mycelium.launcher.framework.ScratchStorage.SLACK;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchStorageTest {
    private static final long PLENTY = 1L << 40;

    @TempDir
    Path work;

    private ScratchStorage start(long free) throws IOException {
        var storage = new ScratchStorage(work, () -> free);
        storage.makeRoom();
        Files.writeString(Files.createDirectories(storage.folder()).resolve("bundle.info"), "core");
        storage.keepReserve();
        return storage;
    }

    @Test
    void with_room_the_earlier_folder_stays_until_the_node_is_up_and_the_reserve_for_good() throws IOException {
        Path earlier = start(PLENTY).folder();
        ScratchStorage now = start(PLENTY);
        assertThat(earlier).exists().isNotEqualTo(now.folder());

        now.removeOlder();

        assertThat(earlier).doesNotExist();
        assertThat(now.folder()).isNotEmptyDirectory();
        assertThat(work.resolve("reserve")).hasSize(RESERVE);
    }

    @Test
    void on_a_full_disk_the_earlier_folder_and_the_reserve_go_first() throws IOException {
        start(PLENTY);

        new ScratchStorage(work, () -> 0).makeRoom();

        assertThat(work).isEmptyDirectory();
    }

    @Test
    void the_reserve_leaves_room_for_the_rest_of_a_start_and_grows_when_there_is_more() throws IOException {
        start(SLACK);
        assertThat(work.resolve("reserve")).doesNotExist();
        start(SLACK + 4096);
        assertThat(work.resolve("reserve")).hasSize(4096);
        start(PLENTY);
        assertThat(work.resolve("reserve")).hasSize(RESERVE);
    }

    @Test
    void a_reserve_that_cannot_be_written_or_removed_keeps_no_node_from_starting() throws IOException {
        Files.createDirectories(work.resolve("reserve/in the way"));
        Path earlier = start(PLENTY).folder();

        assertThat(start(0).folder()).isNotEmptyDirectory();
        assertThat(earlier).doesNotExist();
    }
}
