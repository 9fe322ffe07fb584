package network.mycelium.launcher.framework;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

class JrePackagesTest {
    private static Framework framework;

    @BeforeAll
    static void start(@TempDir Path storage) throws Exception {
        Map<String, String> properties = Map.ofEntries(
                Map.entry(Constants.FRAMEWORK_STORAGE, storage.toString()),
                Map.entry(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, JrePackages.VERSIONED),
                Map.entry(Constants.FRAMEWORK_BOOTDELEGATION, JrePackages.BOOT_DELEGATION),
                Map.entry("felix.bootdelegation.implicit", "false"),
                Map.entry("felix.service.urlhandlers", "false"));
        FrameworkFactory factory =
                ServiceLoader.load(FrameworkFactory.class).iterator().next();
        framework = factory.newFramework(properties);
        framework.start();
    }

    @AfterAll
    static void stop() throws Exception {
        framework.stop();
        framework.waitForStop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            javax.xml.stream;version="[1.0,2)"                | javax.xml.stream.XMLStreamReader
            javax.xml.stream;version="[0,1)"                  | javax.xml.stream.XMLStreamReader
            javax.transaction.xa;version="[1.1,1.2)"          | javax.transaction.xa.Xid
            javax.transaction.xa;partial=true                 | javax.transaction.xa.Xid
            javax.sql                                         | javax.transaction.xa.Xid
            javax.naming                                      | sun.misc.Signal
            """)
    void a_bundle_gets_the_class_of_the_jre(String imported, String type) throws Exception {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1");
        manifest.getMainAttributes().putValue(Constants.IMPORT_PACKAGE, imported);
        var jar = new ByteArrayOutputStream();
        new JarOutputStream(jar, manifest).close();
        Bundle bundle =
                framework.getBundleContext().installBundle(imported, new ByteArrayInputStream(jar.toByteArray()));

        assertThat(bundle.loadClass(type)).isSameAs(Class.forName(type));
    }
}
