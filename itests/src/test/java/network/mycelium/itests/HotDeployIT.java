package network.mycelium.itests;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The directory `deploy/` of a real node.
@Tag("bundles")
class HotDeployIT {
    @TempDir
    Path temp;

    private NodeProcess node;
    private Path deploy;

    @BeforeEach
    void start() throws IOException {
        node = NodeProcess.start(temp.resolve("home"));
        deploy = node.home.resolve("deploy");
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    /// While it runs, the file `running` has its text.
    private Path shop(String version, String text) throws IOException {
        String file = "java.nio.file.Path.of(\"" + temp.resolve("running") + "\")";
        String start = text.equals("broken")
                ? "throw new IllegalStateException(\"broken on purpose\");"
                : "java.nio.file.Files.writeString(%s, \"%s\");".formatted(file, text);
        return TestBundle.named("test.shop", version)
                .singleton()
                .activator(start, "java.nio.file.Files.writeString(%s, \"nothing\");".formatted(file))
                .write(temp.resolve(text));
    }

    private void drop(Path file, String name) throws IOException {
        Files.copy(file, Files.createDirectories(deploy).resolve(name), REPLACE_EXISTING);
    }

    private void awaitRunning(String text) {
        node.await(text).untilAsserted(() -> assertThat(temp.resolve("running")).hasContent(text));
    }

    private void awaitProblem(String... words) {
        node.await("the problem")
                .untilAsserted(
                        () -> assertThat(node.send("node", "health").err()).contains(words));
    }

    private void awaitSettled(int files) {
        node.await("health")
                .untilAsserted(() -> assertThat(node.send("node", "health").out())
                        .containsPattern("deploy +true +" + files + " files"));
    }

    @Test
    void a_bundle_is_loaded_replaced_and_unloaded_with_its_file() throws Exception {
        assertThat(node.send("node", "health").ok().out()).doesNotContain("deploy");
        Path first = shop("1.0.0", "first");
        byte[] whole = Files.readAllBytes(first);
        Files.write(Files.createDirectories(deploy).resolve("shop.jar"), Arrays.copyOf(whole, whole.length / 2));
        awaitProblem("deploy/shop.jar", "incomplete");
        drop(first, "shop.jar");
        awaitRunning("first");

        drop(shop("1.0.0", "rebuilt"), "shop.jar");
        awaitRunning("rebuilt");
        for (String version : new String[] {"1.0.0", "1.1.0"}) {
            drop(shop(version, "broken"), "shop-" + version + ".part");
            Files.move(deploy.resolve("shop-" + version + ".part"), deploy.resolve("shop.jar"), REPLACE_EXISTING);
            awaitProblem("deploy/shop.jar", "broken on purpose", version);
            awaitRunning("rebuilt");
        }

        drop(shop("1.0.0", "rebuilt"), "shop.jar");
        drop(shop("2.0.0", "second"), "shop-2.jar");
        awaitProblem("deploy/shop-2.jar", "deploy/shop.jar has the same component");
        Files.delete(deploy.resolve("shop.jar"));
        awaitRunning("second");
        awaitSettled(1);

        node.close();
        Files.delete(deploy.resolve("shop-2.jar"));
        node = NodeProcess.start(node.home);
        awaitSettled(0);
        assertThat(TestNetwork.rows(node, "component", "list")).isEmpty();
        assertThat(TestNetwork.rows(node, "repo", "list")).hasSize(1);
        assertThat(node.home.resolve("state/deploy")).isEmptyDirectory();
    }

    @Test
    void a_features_file_loads_its_features_and_other_files_are_named() throws Exception {
        Files.writeString(Files.createDirectories(deploy).resolve("shop.xml"), """
                <features xmlns="http://karaf.apache.org/xmlns/features/v1.4.0" name="shop">
                  <feature name="shop" version="1.0.0"><bundle>%s</bundle></feature>
                  <feature name="later" version="1.0.0" install="manual"><bundle>file:/absent.jar</bundle></feature>
                </features>""".formatted(
                        shop("1.0.0", "feature").toUri()));
        Files.writeString(deploy.resolve("shop.cfg"), "");
        Files.writeString(deploy.resolve("beans.xml"), "<blueprint/>");
        awaitRunning("feature");
        awaitProblem("deploy/shop.cfg", "belong in config/", "deploy/beans.xml", "<blueprint>");
        Files.delete(deploy.resolve("shop.xml"));
        awaitRunning("nothing");
    }

    @Test
    void a_file_that_needs_one_that_sorts_after_it_is_loaded_after_that() throws Exception {
        Path first = TestBundle.named("test.user", "1.0.0")
                .activator(
                        "java.nio.file.Files.readString(java.nio.file.Path.of(\"%s\"));"
                                .formatted(temp.resolve("running")),
                        "")
                .write(temp.resolve("user"));
        Path both = Files.createDirectory(temp.resolve("both"));
        Files.copy(first, both.resolve("a.jar"));
        Files.copy(shop("1.0.0", "provider"), both.resolve("z.jar"));
        Files.move(both, deploy);
        awaitSettled(2);
        assertThat(TestNetwork.rows(node, "component", "list")).hasSize(2);
    }

    @Test
    void a_directory_that_others_can_write_is_refused() throws Exception {
        Path shared = Files.createDirectory(temp.resolve("shared"));
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxrwxrwx"));
        Path jar = Files.copy(shop("1.0.0", "linked"), shared.resolve("shop.jar"));
        Files.setPosixFilePermissions(jar, PosixFilePermissions.fromString("rw-r--r--"));
        Files.createSymbolicLink(deploy, shared);
        awaitProblem("other users can write", "shared");
        assertThat(temp.resolve("running")).doesNotExist();
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxr-xr-x"));
        awaitRunning("linked");
    }
}
