package network.mycelium.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.ServiceLoader;
import network.mycelium.http.access.Tokens;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Constants;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

class HttpNodeTest {
    @TempDir
    Path home;

    /// As without a file of settings, but on any free port.
    private static HttpConfig config() {
        return (HttpConfig) Proxy.newProxyInstance(
                HttpConfig.class.getClassLoader(),
                new Class<?>[] {HttpConfig.class},
                (self, method, arguments) -> method.getName().equals("port") ? 0 : method.getDefaultValue());
    }

    @Test
    void who_waits_for_the_file_with_the_port_never_reads_half_of_it() throws Exception {
        Path file = Files.createDirectories(home.resolve("run")).resolve("http-port");
        Files.writeString(file, "before");
        Framework framework = ServiceLoader.load(FrameworkFactory.class)
                .findFirst()
                .orElseThrow()
                .newFramework(Map.of(
                        Constants.FRAMEWORK_STORAGE,
                        home.resolve("framework").toString(),
                        "mycelium.home",
                        home.toString()));
        framework.start();
        try (InputStream opened = Files.newInputStream(file)) {
            var tokens = new Tokens(home.resolve("tokens"), Clock.systemUTC());
            var node = new HttpNode(
                    framework.getBundleContext(), config(), tokens, new TestRunner(words -> TestRunner.answer(0, "")));
            assertThat(opened.readAllBytes()).asString().isEqualTo("before");
            assertThat(Files.readString(file)).matches("[1-9][0-9]*");
            node.close();
            assertThat(file).doesNotExist();
        } finally {
            framework.stop();
            framework.waitForStop(0);
        }
    }
}
