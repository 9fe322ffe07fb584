package network.mycelium.component.provider;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.provider.plan.Planner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleWiring;

/// A framework, and bundles that describe Karaf features as an import writes them.
abstract class FeatureWorkbench {
    static final String REQUIRE = "Require-Capability";
    static final String PROVIDE = "Provide-Capability";

    Workbench bench;

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        bench = new Workbench(home);
    }

    @AfterEach
    void stop() throws Exception {
        bench.close();
    }

    /// @param bundles each `NAME VERSION`, with attributes after a semicolon
    static TestBundle feature(String name, String version, String... bundles) {
        return listing(TestBundle.named("karaf.feature." + name, version), bundles)
                .add(PROVIDE, "karaf.feature;karaf.feature=%s;version:Version=%s".formatted(name, version))
                .add(PROVIDE, "mycelium.component;mycelium.component=%s;version:Version=%s".formatted(name, version))
                .add(
                        REQUIRE,
                        "mycelium.karaf.feature;filter:=\"(mycelium.karaf.feature=framework)\";effective:=active");
    }

    static TestBundle conditional(String owner, String condition, String... bundles) {
        return listing(TestBundle.named("karaf.conditional." + owner + ".1", "1.0.0"), bundles)
                .add(PROVIDE, "karaf.feature.conditional;karaf.feature.conditional=" + owner)
                .add(REQUIRE, nested(owner) + ";resolution:=optional;effective:=karaf.condition")
                .add(REQUIRE, condition + ";resolution:=optional;effective:=karaf.condition");
    }

    private static TestBundle listing(TestBundle feature, String... bundles) {
        for (String bundle : bundles) {
            String[] id = bundle.split(" ", 2);
            feature.add(
                    PROVIDE, "karaf.feature.bundle;karaf.feature.bundle=%s;version:Version=%s".formatted(id[0], id[1]));
            if (!bundle.contains("dependency=true")) {
                feature.add(
                        REQUIRE,
                        "osgi.identity;filter:=\"(&(osgi.identity=%s)(version=%s))\""
                                .formatted(id[0], id[1].split(";", 2)[0]));
            }
        }
        return feature;
    }

    static String nested(String name) {
        return "karaf.feature;filter:=\"(karaf.feature=%s)\"".formatted(name);
    }

    static TestBundle plain(String name) {
        return TestBundle.named(name, "1.0.0");
    }

    static TestBundle exporter(String name, String version, String exported) {
        return TestBundle.named(name, version).header("Export-Package", exported + ";version=" + version);
    }

    /// The active bundles, without those that stand for features.
    List<String> running() {
        return bench.active().stream().filter(id -> !id.startsWith("karaf.")).toList();
    }

    Bundle bundle(String name) {
        return bench.installed.all().values().stream()
                .filter(bundle -> bundle.getSymbolicName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    Optional<String> source(String bundle, String imported) {
        return bundle(bundle).adapt(BundleWiring.class).getRequiredWires("osgi.wiring.package").stream()
                .filter(wire ->
                        imported.equals(wire.getCapability().getAttributes().get("osgi.wiring.package")))
                .map(wire -> Planner.id(wire.getProvider().getBundle()))
                .findFirst();
    }
}
