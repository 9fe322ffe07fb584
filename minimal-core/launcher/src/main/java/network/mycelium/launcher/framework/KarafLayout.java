package network.mycelium.launcher.framework;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import network.mycelium.launcher.log.NodeLog;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;

/// Makes a node's home look like Karaf's to the bundles and features that expect it.
record KarafLayout(Path home) implements SynchronousBundleListener {
    /// The system properties that Karaf sets and that bundles rely on.
    Map<String, String> properties() {
        Map<String, String> all = new HashMap<>();
        all.put("karaf.name", "root");
        all.put("karaf.home", home.toString());
        all.put("karaf.base", home.toString());
        all.put("karaf.etc", home.resolve("config").toString());
        all.put("karaf.data", data().toString());
        all.put("karaf.log", home.resolve("log").toString());
        // Otherwise every class of every foreign bundle would depend on Aries Proxy.
        all.put("org.apache.aries.proxy.weaving.enabled", "none");
        all.put("org.apache.aries.blueprint.synchronous", "true");
        // Without a backend, Pax Logging prints everything to the standard output.
        all.put("org.ops4j.pax.logging.DefaultServiceLog.level", "ERROR");
        all.put("org.apache.servicemix.specs.timeout", "0");
        return all;
    }

    private Path data() {
        return home.resolve("data/karaf");
    }

    /// The directories appear with the first third-party bundle.
    @Override
    public void bundleChanged(BundleEvent event) {
        if (event.getType() != BundleEvent.INSTALLED
                || String.valueOf(event.getBundle().getSymbolicName()).startsWith("network.mycelium.")) {
            return;
        }
        try {
            if (!Files.isDirectory(data())) {
                Files.createDirectories(data());
            }
            if (Files.notExists(home.resolve("etc"), LinkOption.NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(home.resolve("etc"), Path.of("config"));
            }
        } catch (IOException e) {
            NodeLog.launcher().log(Level.WARNING, "cannot create Karaf''s directories in {0}: {1}", home, e);
        }
    }
}
