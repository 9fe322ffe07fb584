package network.mycelium.containers.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import network.mycelium.containers.secrets.Mounts;
import network.mycelium.containers.secrets.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With real file systems in files: takes root, loop devices and mkfs.ext4.
class VolumeStoreTest {
    private static final long BYTES = 24 << 20;
    private static final Optional<byte[]> PLAIN = Optional.empty();

    @TempDir
    Path temp;

    private VolumeStore store;

    @BeforeEach
    void loop() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        assumeTrue(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
        store = new VolumeStore(temp, BYTES);
    }

    /// The directories as each step of a replacement leaves them.
    @Test
    void after_a_crash_in_a_replacement_the_name_has_the_old_or_the_new_volume() throws IOException {
        record Crash(String old, String next, String expected, int volumes) {}
        for (Crash crash : List.of(
                new Crash("db", "db~import", "old", 1),
                new Crash("db", "db~ready", "old", 2),
                new Crash("db-20260101-000000", "db~ready", "new", 2),
                new Crash("db-20260101-000000", "db", "new", 2))) {
            Path home = Files.createTempDirectory(temp, "");
            Files.writeString(Files.createDirectory(home.resolve(crash.old)).resolve("image"), "old");
            Files.writeString(Files.createDirectory(home.resolve(crash.next)).resolve("image"), "new");
            var restarted = new VolumeStore(home, BYTES);
            restarted.recover();
            assertThat(home.resolve("db/image")).as("%s", crash).hasContent(crash.expected);
            assertThat(restarted.names()).hasSize(crash.volumes);
        }
    }

    @AfterEach
    void unmount() throws IOException {
        if (store != null) {
            for (String name : store.names()) {
                while (Mounts.isPoint(temp.resolve(name + "/mounted"))) {
                    Tool.run(List.of("umount", temp.resolve(name + "/mounted").toString()));
                }
            }
        }
    }

    @Test
    void what_was_written_is_there_again_and_there_is_a_bound() throws Exception {
        Path data = store.open("db", PLAIN);
        Files.writeString(data.resolve("file"), "1");
        assertThat(store.open("db", PLAIN)).isEqualTo(data);
        store.close("db");
        assertThatThrownBy(() -> store.remove("db")).hasMessageContaining("in use");
        assertThatThrownBy(() -> Files.write(data.resolve("large"), new byte[(int) BYTES]))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("No space");
        Files.delete(data.resolve("large"));

        // Another process takes over what is mounted still.
        var next = new VolumeStore(temp, BYTES);
        assertThat(next.open("db", PLAIN).resolve("file")).hasContent("1");
        next.close("db");
        assertThat(data).doesNotExist();
        assertThat(next.open("db", PLAIN).resolve("file")).hasContent("1");
        next.close("db");
        assertThat(next.names()).containsExactly("db");
        next.remove("db");
        assertThat(next.names()).isEmpty();
    }

    @Test
    void a_volume_is_unmounted_once_the_last_process_has_left_it() throws Exception {
        Path data = store.open("db", PLAIN);
        Process user = new ProcessBuilder("cat").directory(data.toFile()).start();
        var closing = new FutureTask<>(() -> {
            // The component that closes it may be stopping.
            Thread.currentThread().interrupt();
            store.close("db");
            return Thread.interrupted();
        });
        Thread thread = Thread.ofPlatform().start(closing);
        await().until(() -> closing.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        user.getOutputStream().close();
        assertThat(closing.get()).as("the interrupt status").isTrue();
        assertThat(data).doesNotExist();
    }

    /// A program writes each number to one file after the other: at no moment they are further apart than one.
    @Test
    void an_archive_shows_one_moment_though_a_program_writes() throws Exception {
        Path data = store.open("db", PLAIN);
        Files.write(data.resolve("large"), new byte[8 << 20]);
        var writing = new AtomicBoolean(true);
        var writer = new CompletableFuture<Void>();
        List<FileChannel> files = new ArrayList<>();
        try {
            for (int i = 0; i < 20; i++) {
                files.add(FileChannel.open(
                        data.resolve("number" + i), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
            }
            write(files, 0);
            Thread.ofPlatform().start(() -> {
                try {
                    for (long i = 1; writing.get(); i++) {
                        write(files, i);
                    }
                    writer.complete(null);
                } catch (IOException e) {
                    writer.completeExceptionally(e);
                }
            });
            for (int i = 0; i < 3; i++) {
                Path copy = Files.createDirectory(temp.resolve("copy" + i));
                try (InputStream archive = Files.newInputStream(store.snapshot("db", PLAIN))) {
                    Archive.into(copy, archive, PLAIN);
                }
                LongSummaryStatistics numbers = IntStream.range(0, files.size())
                        .mapToLong(file -> number(copy.resolve("number" + file)))
                        .summaryStatistics();
                assertThat(numbers.getMax() - numbers.getMin()).isLessThan(2);
            }
        } finally {
            writing.set(false);
            writer.get();
            for (FileChannel file : files) {
                file.close();
            }
            store.close("db");
        }
    }

    @Test
    void a_copy_that_takes_too_long_leaves_nothing_and_its_programs_write_on() throws Exception {
        Path data = store.open("db", PLAIN);
        Files.write(data.resolve("large"), new byte[16 << 20]);
        Path copy = temp.resolve("copy");
        assertThatThrownBy(() -> FileSystemSnapshot.write(data, PLAIN, copy, Duration.ofMillis(1)))
                .isInstanceOf(TooLargeException.class);
        assertThat(copy).doesNotExist();
        Files.writeString(data.resolve("file"), "1");
        store.close("db");
    }

    private static void write(List<FileChannel> files, long number) throws IOException {
        for (FileChannel file : files) {
            file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, number), 0);
        }
    }

    private static long number(Path file) {
        try {
            return ByteBuffer.wrap(Files.readAllBytes(file)).getLong();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void an_encrypted_volume_is_read_by_its_key_alone() throws Exception {
        String problem = Encryption.problem(temp.resolve("trial"));
        assertThat(new VolumeStore(temp.resolve("trial"), BYTES).names()).isEmpty();
        assumeTrue(problem.isEmpty(), problem);
        byte[] key = new byte[64];
        key[0] = 1;
        Path data = store.open("db", Optional.of(key));
        Files.writeString(data.resolve("a-name-to-look-for"), "some content to look for".repeat(400));
        store.close("db");
        String image = new String(Files.readAllBytes(temp.resolve("db/image")), StandardCharsets.ISO_8859_1);
        assertThat(image.contains("to look for") || image.contains("a-name-to")).isFalse();

        assertThatThrownBy(() -> store.open("db", Optional.of(new byte[64]))).hasMessageContaining("another key");
        assertThatThrownBy(() -> store.open("db", PLAIN)).hasMessageContaining("encrypted");
        assertThat(store.open("db", Optional.of(key)).resolve("a-name-to-look-for"))
                .content()
                .startsWith("some content");
        store.close("db");
        store.open("plain", PLAIN);
        store.close("plain");
        assertThatThrownBy(() -> store.open("plain", Optional.of(key))).hasMessageContaining("not encrypted");
    }

    @Test
    void a_volume_grows_and_is_set_aside_with_its_files() throws Exception {
        Files.write(store.open("db_data", PLAIN).resolve("file"), new byte[4 << 20]);
        store.close("db_data");
        store.grow("db_data", 4 * BYTES);
        assertThatThrownBy(() -> store.grow("db_data", BYTES)).hasMessageContaining("cannot shrink");
        String aside = store.setAside("db_data");
        assertThat(VolumeStore.original(aside)).isEqualTo("db_data");
        VolumeInfo info = store.describe().getFirst();
        assertThat(info.capacity()).isEqualTo(4 * BYTES);
        assertThat(info.bytes()).isBetween(4L << 20, BYTES);
        Path data = store.open(aside, PLAIN);
        assertThat(data.resolve("file")).hasSize(4 << 20);
        assertThat(Files.getFileStore(data).getTotalSpace()).isGreaterThan(2 * BYTES);
    }

    @Test
    void a_closed_volume_ends_also_in_the_mount_namespace_of_another_container() throws Exception {
        Files.writeString(store.open("db_data", PLAIN).resolve("file"), "kept");
        Process supervisor = new ProcessBuilder(
                        "unshare", "--mount", "--propagation", "private", "sh", "-c", "echo; exec cat")
                .start();
        try {
            assertThat(supervisor.getInputStream().read()).isEqualTo('\n');
            store.close("db_data");
            assertThat(Path.of("/proc/%d/mountinfo".formatted(supervisor.pid())))
                    .content()
                    .doesNotContain(temp.toString());

            Path data = store.open("db_data", PLAIN, 4 * BYTES);
            assertThat(data.resolve("file")).hasContent("kept");
            assertThat(Files.getFileStore(data).getTotalSpace()).isGreaterThan(2 * BYTES);
        } finally {
            supervisor.destroyForcibly().waitFor();
        }
    }
}
