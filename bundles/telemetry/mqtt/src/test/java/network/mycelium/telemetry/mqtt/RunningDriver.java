package network.mycelium.telemetry.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mycelium.telemetry.sensor.SensorListener;
import network.mycelium.telemetry.sensor.SensorSource;

/// One call of the driver on a virtual thread, whose events are lines of text.
final class RunningDriver implements SensorListener, AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final Thread thread;

    RunningDriver(Map<String, String> settings, Optional<String> password, Duration period) {
        var source = new SensorSource("test", settings, password);
        var driver = new MqttDriver(period);
        driver.check(source);
        thread = Thread.ofVirtual().start(() -> {
            try {
                driver.read(source, this);
            } catch (IOException e) {
                events.add("failed " + e.getMessage());
            } catch (InterruptedException _) {
                events.add("interrupted");
            }
        });
    }

    String next() throws InterruptedException {
        return events.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void connected() {
        events.add("connected");
    }

    @Override
    public void received(String device, byte[] payload) {
        events.add(device + "=" + (payload.length > 100 ? payload.length + " bytes" : new String(payload, UTF_8)));
    }

    @Override
    public void retained(String device, byte[] payload) {
        received("retained " + device, payload);
    }

    @Override
    public void refused(String device, String reason) {
        events.add("refused " + device + ": " + reason);
    }

    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        assertThat(thread.join(TIMEOUT)).isTrue();
    }
}
