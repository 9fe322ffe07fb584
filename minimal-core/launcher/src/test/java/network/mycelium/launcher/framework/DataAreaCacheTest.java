package network.mycelium.launcher.framework;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import network.mycelium.launcher.TestDistribution;
import org.apache.felix.framework.Felix;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.startlevel.FrameworkStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;

class DataAreaCacheTest {
    @TempDir
    Path home;

    private Felix framework;

    abstract static class Content implements BundleActivator {}

    @BeforeEach
    void start() throws Exception {
        Map<String, String> properties = Map.of(
                Constants.FRAMEWORK_STORAGE,
                home.resolve("cache").toString(),
                Constants.FRAMEWORK_BSNVERSION,
                Constants.FRAMEWORK_BSNVERSION_MULTIPLE);
        Map<String, Object> all = new HashMap<>(properties);
        all.put(DataAreaCache.PROPERTY, new DataAreaCache(properties, home.resolve("areas")));
        framework = new Felix(all);
        framework.start();
    }

    @AfterEach
    void stop() throws Exception {
        framework.stop();
        framework.waitForStop(0);
    }

    private Bundle install(String location, byte[] jar) throws BundleException {
        return framework.getBundleContext().installBundle(location, new ByteArrayInputStream(jar));
    }

    @Test
    void versions_share_a_data_area_that_outlives_them() throws Exception {
        Bundle old = install("old", TestDistribution.jar("counter", Content.class));
        Files.writeString(old.getDataFile("n").toPath(), "1");
        Bundle next = install("next", TestDistribution.jar("counter", Content.class));
        old.uninstall();
        assertEquals("1", Files.readString(next.getDataFile("n").toPath()));
        next.uninstall();
        assertFalse(Files.exists(home.resolve("cache/bundle1")));
        assertEquals("1", Files.readString(home.resolve("areas/counter/n")));
    }

    @Test
    void a_bundle_keeps_its_start_state_and_level_through_a_refresh() throws Exception {
        Bundle first = install("first", TestDistribution.jar("first", Content.class));
        Bundle bundle = install("second", TestDistribution.jar("second", Content.class));
        var level = bundle.adapt(BundleStartLevel.class);
        level.setStartLevel(7);
        // Waits for the start level thread, which handles one request after the other.
        var raised = new CountDownLatch(1);
        framework.adapt(FrameworkStartLevel.class).setStartLevel(2, _ -> raised.countDown());
        raised.await();
        bundle.start();
        var refreshed = new CountDownLatch(1);
        framework.adapt(FrameworkWiring.class).refreshBundles(List.of(bundle), _ -> refreshed.countDown());
        refreshed.await();

        assertEquals(first.getBundleId() + 1, bundle.getBundleId());
        assertEquals(7, level.getStartLevel());
        assertTrue(level.isPersistentlyStarted());
        assertFalse(first.adapt(BundleStartLevel.class).isPersistentlyStarted());
    }

    @Test
    void no_name_leads_out_of_a_data_area() throws Exception {
        Bundle bundle = install("one", TestDistribution.jar("counter", Content.class));
        assertEquals(home.resolve("areas/counter"), bundle.getDataFile("").toPath());
        assertEquals(home.resolve("areas/counter/x"), bundle.getDataFile("/x").toPath());
        assertNull(bundle.getDataFile("../other/n"));
        assertEquals("a.b-c_d", DataAreaCache.directoryName("a.b-c_d ;singleton:=true"));
        assertEquals("%2E.", DataAreaCache.directoryName(".."));
        assertEquals("%2E.%2Fstate", DataAreaCache.directoryName("../state"));
    }

    @Test
    void a_failed_installation_leaves_nothing_in_the_cache() {
        assertThrows(BundleException.class, () -> install("broken", new byte[] {1, 2, 3}));
        assertFalse(Files.exists(home.resolve("cache/bundle1")));
    }
}
