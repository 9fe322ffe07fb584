package network.mycelium.testkit.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import network.mycelium.testkit.conditions.Condition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Times are only lower bounds here, which a busy host cannot break.
class HomeHostsTest {
    private static final int BYTES = 100_000;

    @TempDir
    Path temp;

    @BeforeEach
    void needsRoot() {
        Optional<String> missing = RouterLab.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    }

    /// Sends the bytes to a server, which sends them back.
    ///
    /// @return the address from which the server saw them come
    private static String echo(Host client, Host server) throws Exception {
        try (ServerSocket listener = server.call(() -> new ServerSocket(4001));
                Socket near = client.call(() -> new Socket(server.address(), 4001));
                Socket far = listener.accept()) {
            var echo = new FutureTask<Void>(() -> {
                far.getOutputStream().write(far.getInputStream().readNBytes(BYTES));
                return null;
            });
            Thread.ofVirtual().start(echo);
            near.setSoTimeout(60_000);
            near.getOutputStream().write(new byte[BYTES]);
            assertThat(near.getInputStream().readNBytes(BYTES)).hasSize(BYTES);
            echo.get();
            return far.getInetAddress().getHostAddress();
        }
    }

    @Test
    void a_second_home_reaches_the_first_through_a_nat_and_two_thin_uplinks() throws Exception {
        try (var homes = new HomeHosts(temp, Set.of(Condition.THIN))) {
            Host first = homes.host("a");
            Host second = homes.host("b");
            long begin = System.nanoTime();
            assertThat(echo(second, first)).startsWith("11.0.0.").isNotEqualTo(second.address());
            // 800 ms on each uplink, and two round trips over both links.
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofSeconds(2));
            assertThat(first.uploaded()).isGreaterThan(BYTES);
            assertThat(second.uploaded()).isGreaterThan(BYTES);
            assertThat(first.run("ip", "route", "get", "11.0.0.2")).contains("congctl cubic");
        }
    }

    @Test
    void hosts_with_only_ipv6_reach_each_other_over_slow_links() throws Exception {
        try (var homes = new HomeHosts(temp, Set.of(Condition.V6, Condition.HOME))) {
            Host first = homes.host("a");
            assertThat(echo(homes.host("b"), first)).startsWith("fd77:");
            assertThat(first.run("ip", "-4", "addr", "show", "dev", "eth0")).doesNotContain("inet");
        }
    }
}
