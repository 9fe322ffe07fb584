package network.mycelium.telemetry.provider.sensor;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Locale;
import java.util.SplittableRandom;
import network.mycelium.telemetry.sensor.SensorDriver;
import network.mycelium.telemetry.sensor.SensorListener;
import network.mycelium.telemetry.sensor.SensorSource;

/// One thermometer for demos and for tests of alerts. Its values depend only on its name.
final class SimulatedDriver implements SensorDriver {
    static final String TYPE = "simulated";
    static final String PATTERN = "pattern";
    /// The readings before a fault. They are enough to learn the baseline.
    static final int HEALTHY_READINGS = 40;

    private static final double NOISE = 0.1;
    private static final int CYCLE = 30;

    enum Behaviour {
        STEADY,
        CYCLE,
        STUCK,
        DRIFT,
        SILENT
    }

    private long count;

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public synchronized void read(SensorSource source, SensorListener listener) {
        Behaviour behaviour = Behaviour.valueOf(source.setting(PATTERN).toUpperCase(Locale.ROOT));
        long faulty = Math.max(0, ++count - HEALTHY_READINGS);
        if (behaviour == Behaviour.SILENT && faulty > 0) {
            return;
        }
        long step = behaviour == Behaviour.STUCK ? count - faulty : count;
        double noise = NOISE * new SplittableRandom(((long) source.name().hashCode() << 32) + step).nextGaussian();
        double offset = switch (behaviour) {
            case CYCLE -> 3 * Math.sin(2 * Math.PI * count / CYCLE);
            case DRIFT -> 2 * NOISE * faulty;
            case STEADY, STUCK, SILENT -> 0;
        };
        String payload = String.format(Locale.ROOT, "{\"temperature\":%.3f}", 21 + offset + noise);
        listener.received("", payload.getBytes(US_ASCII));
    }
}
