package network.mycelium.node.provider.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryWatchTest {
    @TempDir
    Path home;

    @Test
    void it_polls_while_a_change_could_go_unreported_or_is_not_applied() throws Exception {
        Path config = Files.createDirectory(home.resolve("config"));
        boolean[] settled = {true};
        try (var watch = new DirectoryWatch("settings", config, Duration.ofDays(1), () -> settled[0])) {
            assertThat(watch.pass()).isEqualTo(Duration.ofDays(1));

            settled[0] = false;
            assertThat(watch.pass()).isEqualTo(DirectoryWatch.POLL);

            settled[0] = true;
            Files.createSymbolicLink(config.resolve("a.conf"), home.resolve("elsewhere"));
            assertThat(watch.pass()).isEqualTo(DirectoryWatch.POLL);
        }
    }

    @Test
    @Tag("slow")
    void it_reads_when_the_directory_appears_is_replaced_or_a_file_changes() throws Exception {
        Path config = home.resolve("config");
        var reads = new Semaphore(0);
        // The periodic read would come too late for the test.
        try (var watch = new DirectoryWatch("settings", config, Duration.ofDays(1), () -> {
            reads.release();
            return true;
        })) {
            watch.start();
            assertThat(reads.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

            Files.createDirectory(config);
            assertThat(reads.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

            Files.createFile(config.resolve("a.conf"));
            assertThat(reads.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

            Files.writeString(config.resolve("a.conf"), "key = value");
            assertThat(reads.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

            Files.move(config, home.resolve("former"));
            assertThat(reads.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        }
    }
}
