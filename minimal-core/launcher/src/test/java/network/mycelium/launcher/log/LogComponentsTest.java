package network.mycelium.launcher.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.UnaryOperator;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

class LogComponentsTest {
    @TempDir
    Path temp;

    private static void install(Framework framework, String name, String capabilities)
            throws BundleException, IOException {
        var manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", name);
        if (!capabilities.isEmpty()) {
            headers.putValue("Provide-Capability", capabilities);
        }
        var jar = new ByteArrayOutputStream();
        new JarOutputStream(jar, manifest).close();
        framework.getBundleContext().installBundle(name, new ByteArrayInputStream(jar.toByteArray()));
    }

    @Test
    void a_logger_is_of_the_bundle_whose_name_its_own_begins_with() throws Exception {
        Framework framework = ServiceLoader.load(FrameworkFactory.class)
                .findFirst()
                .orElseThrow()
                .newFramework(Map.of("org.osgi.framework.storage", temp.toString(), "felix.cache.locking", "false"));
        framework.init();
        install(framework, "network.mycelium.libp2p", "");
        install(framework, "network.mycelium.libp2p.mdns", "mycelium.component;mycelium.component=\"mdns\"");
        install(framework, "org.h2", "");
        LogComponents.offer(framework);
        ServiceReference<?>[] offered = framework
                .getBundleContext()
                .getServiceReferences(UnaryOperator.class.getName(), "(mycelium.log=components)");
        @SuppressWarnings("unchecked")
        var components = (UnaryOperator<String>) framework.getBundleContext().getService(offered[0]);
        assertThat(components.apply("network.mycelium.libp2p.provider.Swarm")).isEqualTo("libp2p");
        assertThat(components.apply("network.mycelium.libp2p.mdns.Mdns")).isEqualTo("mdns");
        assertThat(components.apply("org.h2")).isEqualTo("org.h2");
        assertThat(components.apply("org.h2o.Other")).isEmpty();
        framework.stop();
        framework.waitForStop(0);
        assertThat(components.apply("org.h2.Driver")).as("the node stops").isEmpty();
    }
}
