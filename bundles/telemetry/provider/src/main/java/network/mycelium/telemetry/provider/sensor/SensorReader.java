package network.mycelium.telemetry.provider.sensor;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import network.mycelium.node.command.TerminalText;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.rate.Backoff;
import network.mycelium.telemetry.core.sensor.Sensor;
import network.mycelium.telemetry.core.wire.SensorConfig;
import network.mycelium.telemetry.sensor.SensorListener;
import network.mycelium.telemetry.sensor.SensorSource;

/// Runs the driver of one sensor on a thread of its own, and again after each failure. Thread-safe.
final class SensorReader implements SensorListener {
    static final Duration USUAL_INTERVAL = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(SensorReader.class.getName());
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));
    private static final Duration STABLE = Duration.ofSeconds(5);
    /// A kernel driver may never return from a read.
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /// Reads a sealed password by its name.
    interface Passwords {
        String read(String name) throws IOException;
    }

    private final Sensor sensor;
    private final SensorConfig config;
    private final SensorDrivers.Handle driver;
    private final Passwords passwords;
    private final ControlLoop loop;
    private final CountDownLatch tried = new CountDownLatch(1);
    private volatile boolean driverMissing;
    private int retries;
    private volatile String logged = "";

    SensorReader(Sensor sensor, SensorDrivers.Handle driver, Passwords passwords) {
        this.sensor = sensor;
        this.driver = driver;
        this.passwords = passwords;
        config = sensor.config();
        loop = ControlLoop.adaptive("telemetry-sensor", RETRY.max(), this::pass);
        if (config.getType().equals(Sensor.FILE)) {
            // A 1-Wire read blocks for most of a second, and would hold a carrier of all virtual threads.
            loop.on(Thread.ofPlatform().daemon());
        }
    }

    void start() {
        loop.start();
    }

    /// Waits until the first attempt has succeeded or failed.
    void awaitAttempt(Duration timeout) throws InterruptedException {
        var _ = tried.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Nothing reaches the sensor after this call.
    synchronized void cancel() {
        loop.cancel();
        tried.countDown();
    }

    void join() throws InterruptedException {
        try {
            loop.join(STOP_TIMEOUT);
        } finally {
            driver.close();
        }
    }

    boolean driverMissing() {
        return driverMissing;
    }

    private Duration pass() throws InterruptedException {
        long started = System.nanoTime();
        boolean polls = config.getIntervalMillis() > 0;
        Duration wait = polls ? Duration.ofMillis(config.getIntervalMillis()) : USUAL_INTERVAL;
        try {
            Optional<String> password =
                    config.getSecret().isEmpty() ? Optional.empty() : Optional.of(passwords.read(config.getSecret()));
            driver.read(new SensorSource(config.getName(), config.getSettingsMap(), password), this);
            connected();
            retries = 0;
            Duration rest = wait.minusNanos(System.nanoTime() - started);
            return rest.isNegative() ? Duration.ZERO : rest;
        } catch (IOException | RuntimeException e) {
            // Only a connection that lasted resets the backoff, because a broker may drop each one at once.
            if (logged.isEmpty() && System.nanoTime() - started > STABLE.toNanos()) {
                retries = 0;
            }
            failed(e);
            Duration backoff = RETRY.delay(retries++, ThreadLocalRandom.current());
            return polls && wait.compareTo(backoff) < 0 ? wait : backoff;
        }
    }

    private synchronized void failed(Exception failure) {
        String why = failure instanceof IOException && failure.getMessage() != null
                ? failure.getMessage()
                : "The driver failed: " + failure;
        if (!loop.isClosed()) {
            sensor.failed(why);
            driverMissing = failure instanceof SensorDrivers.MissingDriverException;
            if (!why.equals(logged)) {
                LOG.log(Level.WARNING, "sensor {0}: {1}", config.getName(), TerminalText.line(why));
                logged = why;
            }
            tried.countDown();
        }
    }

    private synchronized void forward(Runnable event) {
        if (!loop.isClosed()) {
            event.run();
            driverMissing = false;
            logged = "";
            tried.countDown();
        }
    }

    @Override
    public void connected() {
        forward(sensor::connected);
    }

    @Override
    public void received(String device, byte[] payload) {
        forward(() -> sensor.received(device, payload));
    }

    @Override
    public void retained(String device, byte[] payload) {
        forward(() -> sensor.retained(device, payload));
    }

    @Override
    public void refused(String device, String reason) {
        forward(() -> sensor.refused(device, reason));
    }
}
