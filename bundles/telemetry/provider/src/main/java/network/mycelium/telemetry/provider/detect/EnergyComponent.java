package network.mycelium.telemetry.provider.detect;

import java.util.List;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.telemetry.provider.collect.Collector;
import network.mycelium.telemetry.provider.collect.Round;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Stores the energy after each reading of the host.
@Component(immediate = true, configurationPid = EnergyComponent.PID)
@Designate(ocd = EnergyComponent.Config.class)
public final class EnergyComponent implements HealthCheck {
    static final String PID = "network.mycelium.telemetry.energy";

    /// Changes apply at once.
    @ObjectClassDefinition(name = "Energy")
    @interface Config {
        @AttributeDefinition(description = "Watts that the host draws when its CPUs are idle", min = "0")
        double idle_watts() default 0;

        @AttributeDefinition(
                description =
                        "Watts that the host draws when all CPUs are busy. Used without RAPL; 0 gives no estimate",
                min = "0")
        double full_watts() default 0;
    }

    private final TimeSeries series;
    private final Collector collector;
    private final EnergyMeter meter = new EnergyMeter();
    private volatile EnergyMeter.Watts watts = new EnergyMeter.Watts(0, 0);
    private volatile String source = "unknown";
    private AutoCloseable listening;

    @Activate
    public EnergyComponent(@Reference TimeSeries series, @Reference Collector collector) {
        this.series = series;
        this.collector = collector;
    }

    @Activate
    void activate(Config config) {
        modified(config);
        listening = collector.listen(this::store);
    }

    @Modified
    void modified(Config config) {
        watts = new EnergyMeter.Watts(config.idle_watts(), config.full_watts());
    }

    @Deactivate
    void deactivate() throws Exception {
        listening.close();
    }

    private void store(Round round) {
        List<Sample> samples = meter.read(round, watts);
        boolean known = !samples.isEmpty() && !Sample.isStale(samples.getFirst().value());
        source = known ? samples.getFirst().labels().get("source") : "unknown";
        if (!samples.isEmpty()) {
            series.append(samples);
        }
    }

    @Override
    public String name() {
        return "energy";
    }

    @Override
    public Finding look() {
        EnergyMeter.Watts now = watts;
        return new Finding(
                source,
                now.full() == 0 || now.isUsable()
                        ? List.of()
                        : List.of(new Problem("idle.watts exceeds full.watts", "correct the settings of " + PID)));
    }
}
