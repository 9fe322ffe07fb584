package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.Jar;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

/// Unmodified bundles from Maven Central, all on one node: a call into each returns what it returns on plain Felix.
@Tag("core")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PopularBundlesIT {
    @TempDir
    static Path temp;

    private static Map<String, Path> jars;
    private static Framework felix;
    private static NodeProcess node;

    static List<PopularLibrary> libraries() throws IOException {
        return PopularLibrary.all();
    }

    @BeforeAll
    static void start() throws Exception {
        assertThat(libraries()).hasSizeGreaterThanOrEqualTo(40);
        jars = MavenCentral.fetch(
                libraries().stream().flatMap(one -> one.bundles().stream()).toList(), temp.resolve("jars"));
        List<Path> all = new ArrayList<>(jars.values());
        all.addAll(callers());
        startFelix(all);

        node = NodeProcess.start(temp.resolve("home"));
        String key = temp.resolve("key.pem").toString();
        String repository = temp.resolve("repository").toString();
        node.send("repo", "keygen", key).ok();
        for (int from = 0; from < all.size(); from += 50) {
            List<String> publish = new ArrayList<>(List.of("repo", "publish", repository));
            all.stream().skip(from).limit(50).forEach(jar -> publish.add(jar.toString()));
            publish.addAll(List.of("--key", key, "--license", "see the project's page"));
            node.send(publish.toArray(String[]::new)).ok();
        }
        node.send("repo", "add", repository, "--unsigned").ok();
    }

    @AfterAll
    static void stop() throws Exception {
        if (node != null) {
            node.close();
        }
        if (felix != null) {
            felix.stop();
            felix.waitForStop(SOON.toMillis());
        }
    }

    /// SCR, Configuration Admin and the OSGi APIs that a node has, too.
    private static List<Path> standardServices() throws IOException {
        try (Stream<Path> files = Files.list(NodeProcess.dist().resolve("core/10-services"))) {
            return files.filter(jar -> jar.getFileName().toString().startsWith("org."))
                    .sorted()
                    .toList();
        }
    }

    /// For each library a bundle that calls it, with the imports that bnd computes.
    private static List<Path> callers() throws Exception {
        List<Path> classPath = new ArrayList<>(jars.values());
        classPath.addAll(standardServices());
        classPath.add(Path.of(
                Bundle.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
        Path classes = Files.createDirectories(temp.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", classes.toString(), "-cp"));
        arguments.add(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        for (PopularLibrary library : libraries()) {
            Path directory = Files.createDirectories(temp.resolve("sources").resolve(library.name()));
            arguments.add(Files.writeString(directory.resolve("Caller.java"), library.source())
                    .toString());
        }
        var errors = new ByteArrayOutputStream();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new)))
                .as("%s", errors)
                .isZero();
        List<Path> callers = new ArrayList<>();
        try (var shared = new Builder()) {
            shared.addClasspath(classes.toFile());
            for (Path jar : classPath) {
                shared.addClasspath(jar.toFile());
            }
            for (PopularLibrary library : libraries()) {
                var builder = new Builder();
                // Closing it closes the jars of its class path, which the next one needs.
                shared.addClose(builder);
                shared.getClasspath().forEach(builder::addClasspath);
                builder.setProperty("Bundle-SymbolicName", library.caller());
                builder.setProperty("Bundle-Version", "1.0.0");
                builder.setProperty("Bundle-Activator", library.caller() + ".Caller");
                builder.setProperty("Private-Package", library.caller());
                Jar jar = builder.build();
                assertThat(builder.getErrors()).isEmpty();
                callers.add(temp.resolve(library.caller() + ".jar"));
                jar.write(callers.getLast().toFile());
            }
        }
        return callers;
    }

    private static void startFelix(List<Path> all) throws Exception {
        felix = ServiceLoader.load(FrameworkFactory.class)
                .findFirst()
                .orElseThrow()
                .newFramework(Map.of(
                        Constants.FRAMEWORK_STORAGE, temp.resolve("felix").toString()));
        felix.start();
        List<Bundle> bundles = new ArrayList<>();
        for (Path jar : Stream.concat(standardServices().stream(), all.stream()).toList()) {
            bundles.add(felix.getBundleContext().installBundle(jar.toUri().toString()));
        }
        for (Bundle bundle : bundles) {
            bundle.start();
        }
    }

    private static Object callOnFelix(PopularLibrary library) throws Exception {
        BundleContext context = felix.getBundleContext();
        var callers =
                context.getServiceReferences(Callable.class.getName(), "(osgi.command.scope=" + library.scope() + ")");
        return ((Callable<?>) context.getService(callers[0])).call();
    }

    /// Without what the library logs to the console.
    private static String callOnNode(PopularLibrary library) throws IOException {
        return node.send(library.scope() + ":call")
                .ok()
                .out()
                .lines()
                .filter(line -> line.startsWith("result: "))
                .collect(Collectors.joining());
    }

    private static String spec(Path jar) throws IOException {
        try (var file = new JarFile(jar.toFile(), false)) {
            var headers = file.getManifest().getMainAttributes();
            return headers.getValue(Constants.BUNDLE_SYMBOLICNAME).split(";", 2)[0] + "@"
                    + headers.getValue(Constants.BUNDLE_VERSION);
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("libraries")
    @Order(1)
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_library_works_as_on_plain_felix(PopularLibrary library) throws Exception {
        assertThat(callOnFelix(library)).as("on plain Felix").isEqualTo(library.result());
        for (String bundle : library.bundles()) {
            node.send("component", "load", spec(jars.get(bundle))).ok();
        }
        node.send("component", "load", library.caller()).ok();
        assertThat(callOnNode(library)).isEqualTo(library.result());
    }

    @Test
    @Order(2)
    void all_are_healthy_and_work_again_after_a_restart() throws Exception {
        node.terminate();
        node = NodeProcess.start(temp.resolve("home"));
        int loaded = jars.size() + libraries().size();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(TestNetwork.rows(node, "component", "list"))
                        .allSatisfy(row -> assertThat(row.getString("state") + row.getString("problem"))
                                .as(row.getString("name"))
                                .isEqualTo("ACTIVE"))
                        .hasSize(loaded));
        for (PopularLibrary library : libraries()) {
            assertThat(callOnNode(library)).as(library.name()).isEqualTo(library.result());
        }
        assertThat(TestNetwork.rows(node, "component", "history", "--limit", "1000"))
                .noneMatch(row -> row.getString("event").matches("RESTARTED|QUARANTINED|LEAKED"));
    }
}
