package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.core.job.wire.QueueRecord;
import network.mycelium.capsules.job.JobException;
import network.mycelium.node.Fakes;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueueLogTest {
    private final List<QueueRecord> state = new CopyOnWriteArrayList<>();
    private final Capsules capsules = Fakes.of(Capsules.class, Map.of("sync", _ -> sync()));
    private volatile boolean capsulesFail;

    @TempDir
    private Path directory;

    private TestStores stores;
    private QueueLog log;

    @BeforeEach
    void open() {
        state.clear();
        stores = TestStores.in(directory, "jobs");
        log = new QueueLog(capsules, stores.stores(), state::stream);
        log.replay(state::add);
    }

    @AfterEach
    void close() {
        log.close();
        stores.close();
    }

    private Object sync() throws CapsuleException {
        if (capsulesFail) {
            throw new CapsuleException(CapsuleException.Reason.STORAGE, "The disk is full.");
        }
        return null;
    }

    private static QueueRecord record(String task) {
        return QueueRecord.newBuilder()
                .setType(QueueRecord.Type.TASK_ENDED)
                .setTask(task)
                .build();
    }

    private void append(String task) {
        log.append(record(task), () -> state.add(record(task)));
    }

    private Log raw() {
        return stores.stores().log(QueueLog.NAME, Log.Options.DEFAULT);
    }

    private List<String> afterRestart() {
        close();
        open();
        return state.stream().map(QueueRecord::getTask).toList();
    }

    @Test
    void a_stop_writes_the_batched_records_in_order() {
        log.appendLater(record("a"));
        log.appendLater(record("b"));
        assertThat(afterRestart()).containsExactly("a", "b");
    }

    @Test
    void a_record_waits_until_the_capsules_that_it_names_are_on_the_disk() throws Exception {
        capsulesFail = true;
        log.appendLater(record("a"));
        assertThatThrownBy(log::flush).isInstanceOf(JobException.class).hasMessageContaining("The disk is full.");
        assertThat(raw().records()).isEmpty();
        assertThat(log.problems()).hasSize(1);

        capsulesFail = false;
        log.flush();
        assertThat(log.problems()).isEmpty();
        assertThat(afterRestart()).containsExactly("a");
    }

    @Test
    void a_compaction_leaves_only_the_present_state() throws Exception {
        append("removed");
        append("kept");
        state.removeFirst();
        log.compact();
        append("later");
        assertThat(afterRestart()).containsExactly("kept", "later");
    }

    @Test
    void an_invalid_record_is_reported_and_stays_on_the_disk_and_the_others_count() {
        append("a");
        raw().append(new byte[] {-1});
        append("b");
        assertThat(afterRestart()).containsExactly("a", "b");
        assertThat(log.problems()).singleElement().asString().contains("Damaged records in the job queue: 1");
        assertThat(raw().records()).hasSize(3);
    }

    @Test
    void a_queue_with_a_damaged_end_reports_it_and_accepts_new_jobs() throws Exception {
        append("intact");
        close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (new String(Files.readAllBytes(file), UTF_8).contains("intact")) {
                    Files.writeString(file, "x".repeat(64), StandardOpenOption.APPEND);
                }
            }
        }
        open();
        assertThat(log.problems()).singleElement().asString().contains("submit missing jobs again");

        append("new");
        assertThat(afterRestart()).containsExactly("intact", "new");
    }
}
