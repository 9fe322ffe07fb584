package network.mycelium.telemetry.provider.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.Lease;
import network.mycelium.node.TestCommands;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.sensor.SensorDriver;
import org.json.JSONArray;
import org.json.JSONObject;

/// The sensors of a node `elm`, with a home and a sysfs in a directory.
final class SensorFixture implements Members, AutoCloseable {
    final MemoryTimeSeries series = new MemoryTimeSeries();
    /// The holders of the open leases.
    final List<String> leases = new CopyOnWriteArrayList<>();
    /// The drivers whose components can be loaded.
    final List<SensorDriver> loadable = new CopyOnWriteArrayList<>();

    final List<Peer> peers = new ArrayList<>(List.of(new Peer(null, "elm", true)));
    final Path home;
    final Path sysfs;
    volatile SensorComponent component;
    private final TestStores stores;

    private final class OpenLease implements Lease {
        private final String component;
        private final String holder;

        OpenLease(String component, String holder) {
            this.component = component;
            this.holder = holder;
            leases.add(holder);
        }

        @Override
        public String component() {
            return component;
        }

        @Override
        public String version() {
            return "1.0.0";
        }

        @Override
        public String holder() {
            return holder;
        }

        @Override
        public void close() {
            leases.remove(holder);
        }
    }

    SensorFixture(Path directory) throws IOException {
        home = Files.createDirectory(directory.resolve("home")).toRealPath();
        sysfs = Files.createDirectory(directory.resolve("sys")).toRealPath();
        stores = TestStores.in(home, "telemetry");
        start();
    }

    private void start() {
        component = new SensorComponent(
                series, stores.stores(), new SensorDrivers(new FileDriver(home, sysfs), this::acquire));
        component.activate();
    }

    private CompletableFuture<Lease> acquire(String type, String holder) {
        for (SensorDriver driver : loadable) {
            if (driver.type().equals(type)) {
                if (leases.isEmpty()) {
                    component.addDriver(driver);
                }
                return CompletableFuture.completedFuture(new OpenLease(type, holder));
            }
        }
        return CompletableFuture.failedFuture(new IOException("No index lists " + type + "."));
    }

    void restart() throws InterruptedException {
        component.deactivate();
        start();
    }

    /// @param line the arguments of `sensor`, with spaces between them
    TestCommands.Answer run(String line, Object... more) {
        List<String> words = new ArrayList<>(List.of(("sensor " + line).split(" ")));
        for (Object word : more) {
            words.add(word.toString());
        }
        return new TestCommands(new SensorCommands(component, series, this)).run(words.toArray(String[]::new));
    }

    String ok(String line, Object... more) {
        TestCommands.Answer answer = run(line, more);
        assertThat(answer.exit()).as(answer.err()).isZero();
        return answer.out();
    }

    JSONObject row() {
        return new JSONArray(ok("list --json")).getJSONObject(0);
    }

    void awaitListed(String... texts) {
        await().untilAsserted(() -> assertThat(ok("list")).contains(texts));
    }

    double metric(String name) {
        return component.read().stream()
                .filter(metric -> metric.name().equals("mycelium_sensor_" + name))
                .flatMap(metric -> metric.samples().stream())
                .mapToDouble(sample -> sample.value())
                .reduce(Double::sum)
                .orElseThrow();
    }

    @Override
    public Peer self() {
        return peers.getFirst();
    }

    @Override
    public List<Peer> all() {
        return peers;
    }

    @Override
    public AutoCloseable listen(Runnable listener) {
        return () -> {};
    }

    @Override
    public void close() throws Exception {
        component.deactivate();
        stores.close();
    }
}
