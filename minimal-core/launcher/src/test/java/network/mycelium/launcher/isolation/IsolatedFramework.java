package network.mycelium.launcher.isolation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.felix.framework.Felix;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.wiring.FrameworkWiring;

/// Felix under [Isolation], with a core of one bundle.
final class IsolatedFramework {
    static final String COMPONENT = "Provide-Capability: mycelium.component;mycelium.component=x";

    private final Felix felix;
    private final Bundle core;

    /// The class of a bundle that names no other.
    static final class Content {}

    IsolatedFramework(Path storage) throws Exception {
        felix = new Felix(Map.of(
                Constants.FRAMEWORK_STORAGE,
                storage.toString(),
                Constants.FRAMEWORK_BSNVERSION,
                Constants.FRAMEWORK_BSNVERSION_MULTIPLE,
                "felix.log.level",
                "0"));
        felix.init();
        core = start("core");
        Isolation.protect(felix);
        felix.start();
    }

    BundleContext system() {
        return felix.getBundleContext();
    }

    Bundle core() {
        return core;
    }

    Bundle start(String name, String... headers) throws Exception {
        Bundle bundle = install(name, headers);
        bundle.start();
        return bundle;
    }

    Bundle install(String name, String... headers) throws Exception {
        return install(name, Content.class, headers);
    }

    /// @param headers each `Name: value`
    Bundle install(String name, Class<?> content, String... headers) throws Exception {
        var manifest = new Manifest();
        var main = manifest.getMainAttributes();
        main.putValue("Manifest-Version", "1.0");
        main.putValue(Constants.BUNDLE_MANIFESTVERSION, "2");
        main.putValue(Constants.BUNDLE_SYMBOLICNAME, name);
        for (String header : headers) {
            String[] parts = header.split(": ", 2);
            main.putValue(parts[0], parts[1]);
        }
        var bytes = new ByteArrayOutputStream();
        String path = content.getName().replace('.', '/') + ".class";
        try (var out = new JarOutputStream(bytes, manifest);
                InputStream in = content.getClassLoader().getResourceAsStream(path)) {
            out.putNextEntry(new JarEntry(path));
            in.transferTo(out);
        }
        return system().installBundle(
                        name + system().getBundles().length, new ByteArrayInputStream(bytes.toByteArray()));
    }

    boolean resolve(Bundle bundle) {
        return felix.adapt(FrameworkWiring.class).resolveBundles(List.of(bundle));
    }

    static boolean loadsClass(Bundle bundle) throws ClassNotFoundException {
        try {
            return bundle.loadClass(Content.class.getName()) != Content.class;
        } catch (LinkageError e) {
            return false;
        }
    }

    void stop() throws Exception {
        felix.stop();
        felix.waitForStop(0);
    }
}
