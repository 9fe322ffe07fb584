package network.mycelium.storage.provider.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first index of blocks and the first database of a node are opened at the same time. Each round has classes of
/// its own, as a new process has.
class FirstIndexTest {
    private static final int ROUNDS = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    Path temp;

    private interface Step {
        void run() throws Exception;
    }

    private static Thread together(CyclicBarrier begin, List<Exception> failures, Step step) {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                begin.await();
                step.run();
            } catch (Exception e) {
                failures.add(e);
            }
        });
    }

    @Test
    @Tag("slow")
    void neither_waits_for_the_other() throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String jar : System.getProperty("java.class.path").split(File.pathSeparator)) {
            jars.add(Path.of(jar).toUri().toURL());
        }
        for (int round = 0; round < ROUNDS; round++) {
            Path file = temp.resolve("index" + round);
            try (var classes = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
                Method open = classes.loadClass(BlockIndex.class.getName()).getDeclaredMethod("open", Path.class);
                open.setAccessible(true);
                Class<?> files = Class.forName("org.h2.store.fs.FileUtils", false, classes);
                Method first = files.getMethod("isAbsolute", String.class);
                var begin = new CyclicBarrier(2);
                List<Exception> failures = java.util.Collections.synchronizedList(new ArrayList<>());
                Thread index = together(begin, failures, () -> ((AutoCloseable) open.invoke(null, file)).close());
                Thread database = together(begin, failures, () -> first.invoke(null, "database"));
                assertThat(index.join(PATIENCE) && database.join(PATIENCE))
                        .as("round %d ends", round)
                        .isTrue();
                assertThat(failures).isEmpty();
            }
        }
    }
}
