package network.mycelium.launcher.framework;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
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
