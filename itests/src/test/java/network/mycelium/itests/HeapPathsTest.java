package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeapPathsTest {
    private static Object forgotten;

    /// Loaded by a loader of its own, and by no other.
    public static final class Leftover {}

    private static void leak(String name) throws Exception {
        URL[] classes = {
            HeapPathsTest.class.getProtectionDomain().getCodeSource().getLocation()
        };
        try (var loader = new URLClassLoader(classes, null)) {
            forgotten = loader.loadClass(name).getConstructor().newInstance();
        }
    }

    @Test
    void the_field_that_keeps_a_loader_is_named(@TempDir Path temp) throws Exception {
        leak(HeapPathsTest.class.getName() + "$Leftover");
        Path dump = temp.resolve("heap.hprof");
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).dumpHeap(dump.toString(), true);

        assertThat(HeapPaths.toLoadersOf(dump, forgotten.getClass().getName()))
                .anyMatch(way -> way.matches(".*HeapPathsTest.forgotten > .*URLClassLoader"));
        assertThat(HeapPaths.toLoadersOf(dump, "NoSuchName")).isEmpty();
    }
}
