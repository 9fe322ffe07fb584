package network.mycelium.telemetry.provider.sensor;

import static org.osgi.service.component.annotations.ReferenceCardinality.MULTIPLE;
import static org.osgi.service.component.annotations.ReferenceCardinality.OPTIONAL;
import static org.osgi.service.component.annotations.ReferencePolicy.DYNAMIC;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.component.ComponentManager;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.storage.Stores;
import network.mycelium.telemetry.sensor.SensorDriver;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Connects the sensors to the node's services. It starts no thread while the node has no sensor.
@Component(
        immediate = true,
        service = {SensorComponent.class, HealthCheck.class, MetricSource.class})
public final class SensorComponent implements HealthCheck, MetricSource {
    final SensorDrivers drivers;
    final SensorRegistry registry;

    @Reference(cardinality = OPTIONAL, policy = DYNAMIC)
    volatile SensorPasswords passwords;

    @Activate
    public SensorComponent(
            BundleContext context,
            @Reference TimeSeries series,
            @Reference Stores stores,
            @Reference ComponentManager components)
            throws IOException {
        this(
                series,
                stores,
                new SensorDrivers(
                        new FileDriver(
                                Path.of(context.getProperty("mycelium.home")).toRealPath(), Path.of("/sys")),
                        components::acquireLater));
    }

    SensorComponent(TimeSeries series, Stores stores, SensorDrivers drivers) {
        this.drivers = drivers;
        registry = new SensorRegistry(series, stores, drivers, this::password);
    }

    @Reference(cardinality = MULTIPLE, policy = DYNAMIC)
    void addDriver(SensorDriver driver) {
        drivers.add(driver);
    }

    void removeDriver(SensorDriver driver) {
        drivers.remove(driver);
    }

    @Activate
    void activate() {
        registry.start();
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        registry.close();
    }

    /// For commands. It fails outside a network.
    SensorPasswords passwords() {
        return NetworkIdentity.needed(passwords);
    }

    private String password(String name) throws IOException {
        SensorPasswords present = passwords;
        if (present == null) {
            throw new IOException("The password cannot be read, because this node belongs to no network.");
        }
        return present.read(name);
    }

    @Override
    public String name() {
        return "sensors";
    }

    @Override
    public Finding look() {
        return registry.health();
    }

    @Override
    public List<Metric> read() {
        return SensorMetrics.of(registry.reports());
    }
}
