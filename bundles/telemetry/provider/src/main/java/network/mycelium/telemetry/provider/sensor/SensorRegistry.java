package network.mycelium.telemetry.provider.sensor;

import static network.mycelium.telemetry.core.wire.SensorStatus.SENSOR_STATUS_DECOMMISSIONED;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.storage.SavedValue;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.sensor.Sensor;
import network.mycelium.telemetry.core.sensor.SensorReport;
import network.mycelium.telemetry.core.sensor.SeriesQuota;
import network.mycelium.telemetry.core.wire.SensorConfig;
import network.mycelium.telemetry.core.wire.SensorConfigs;
import network.mycelium.telemetry.core.wire.SensorState;
import network.mycelium.telemetry.core.wire.SensorStates;
import network.mycelium.telemetry.sensor.SensorSource;
import network.mycelium.telemetry.series.TimeSeries;

/// The sensors of this node. A change is saved before it takes effect. Thread-safe.
final class SensorRegistry {
    static final int MAX_SENSORS = 100;

    private static final Duration FIRST_ATTEMPT = Duration.ofSeconds(5);
    /// Long, to spare flash memory. A crash loses only what was learned since.
    private static final Duration SAVE_PERIOD = Duration.ofMinutes(5);

    private final SensorDrivers drivers;
    private final SensorReader.Passwords passwords;
    private final Sensor.Context context;
    private final SavedValue configs;
    private final SavedValue states;
    private final Map<String, Sensor> sensors = new ConcurrentSkipListMap<>();
    private final Map<String, SensorReader> readers = new ConcurrentHashMap<>();
    private final ControlLoop saver = ControlLoop.every("telemetry-sensors", SAVE_PERIOD, this::saveChanges)
            .delayed();
    private volatile String saveFailure = "";
    private boolean saverStarted;
    private boolean closed;

    SensorRegistry(TimeSeries series, Stores stores, SensorDrivers drivers, SensorReader.Passwords passwords) {
        this.drivers = drivers;
        this.passwords = passwords;
        context = new Sensor.Context(
                System::currentTimeMillis,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                series::append,
                new SeriesQuota());
        configs = new SavedValue(stores, "sensors", true);
        states = new SavedValue(stores, "sensor-states", false);
    }

    synchronized void start() {
        List<SensorConfig> saved = configs.read(
                        bytes -> new StrictParser<>(SensorConfigs.getDescriptor(), SensorConfigs.parser()).parse(bytes))
                .map(SensorConfigs::getSensorsList)
                .orElse(List.of());
        if (saved.isEmpty()) {
            return;
        }
        SensorStates learned = states.read(
                        bytes -> new StrictParser<>(SensorStates.getDescriptor(), SensorStates.parser()).parse(bytes))
                .orElse(SensorStates.getDefaultInstance());
        for (SensorConfig config : saved) {
            SensorState state = learned.getSensorsOrDefault(config.getName(), SensorState.getDefaultInstance());
            sensors.put(config.getName(), new Sensor(config, state, context));
            startReader(config.getName());
        }
    }

    void close() throws InterruptedException {
        synchronized (this) {
            closed = true;
            saver.close();
            readers.values().forEach(SensorReader::cancel);
            if (!sensors.isEmpty()) {
                saveStates();
            }
        }
        for (SensorReader reader : readers.values()) {
            reader.join();
        }
        saver.join();
    }

    List<SensorReport> reports() {
        return sensors.values().stream().map(Sensor::report).toList();
    }

    Sensor get(String name) {
        return Optional.ofNullable(sensors.get(name))
                .orElseThrow(() -> new IllegalArgumentException(
                        "This node has no sensor \"%s\". See `sensor list`; `network on NODE` reaches another member."
                                .formatted(name)));
    }

    /// Waits briefly for the first attempt, so that the caller sees a wrong address or password.
    SensorReport add(SensorConfig config) throws IOException, InterruptedException {
        String name = config.getName();
        checkNew(name);
        // This lease ends after the reader has taken its own.
        try (SensorDrivers.Handle handle = drivers.open(config.getType(), name)) {
            check(handle, config);
            synchronized (this) {
                checkNew(name);
                save(name, Optional.of(config));
                sensors.put(name, new Sensor(config, SensorState.getDefaultInstance(), context));
                startReader(name);
            }
            return afterAttempt(name);
        }
    }

    private void checkNew(String name) {
        if (sensors.containsKey(name)) {
            throw new IllegalStateException("The sensor %s exists. `sensor set` changes it.".formatted(name));
        }
        if (sensors.size() >= MAX_SENSORS) {
            throw new IllegalStateException(
                    "This node has its limit of %d sensors. One with a wildcard in its topic reads many devices."
                            .formatted(MAX_SENSORS));
        }
    }

    /// @param old the configuration from which `next` was derived
    /// @param forgotten devices to drop
    SensorReport change(SensorConfig old, SensorConfig next, List<String> forgotten, boolean relearn)
            throws IOException, InterruptedException {
        String name = old.getName();
        try (SensorDrivers.Handle handle = drivers.open(next.getType(), name)) {
            if (!next.getType().equals(old.getType()) || !next.getSettingsMap().equals(old.getSettingsMap())) {
                check(handle, next);
            }
            apply(old, next, forgotten, relearn);
            return afterAttempt(name);
        }
    }

    private synchronized void apply(SensorConfig old, SensorConfig next, List<String> forgotten, boolean relearn) {
        String name = old.getName();
        Sensor sensor = get(name);
        if (!sensor.config().equals(old)) {
            throw new IllegalStateException("The sensor %s was changed meanwhile. Try again.".formatted(name));
        }
        for (String device : forgotten) {
            if (!sensor.hasDevice(device)) {
                throw new IllegalArgumentException(
                        "The sensor %1$s has no device \"%2$s\". See `sensor list %1$s`.".formatted(name, device));
            }
        }
        save(name, Optional.of(next));
        boolean otherValues = !meaning(old).equals(meaning(next));
        boolean restart = otherValues || !connection(old).equals(connection(next));
        if (restart) {
            stopReader(name);
        }
        sensor.configure(next);
        if (otherValues) {
            sensor.forgetAll();
        }
        forgotten.forEach(sensor::forget);
        if (relearn || next.getLearnMillis() != old.getLearnMillis()) {
            sensor.relearn();
        }
        if (restart) {
            startReader(name);
        }
        saveStates();
    }

    /// What the devices and baselines depend on. Another broker or login still delivers the same values.
    private static List<Object> meaning(SensorConfig config) {
        Map<String, String> settings = new TreeMap<>(config.getSettingsMap());
        settings.keySet().removeAll(List.of("url", "user", "ca"));
        return List.of(config.getType(), settings, config.getField(), config.getScale());
    }

    private static List<Object> connection(SensorConfig config) {
        return List.of(
                config.getSettingsMap(),
                config.getSecret(),
                config.getIntervalMillis(),
                config.getStatus() == SENSOR_STATUS_DECOMMISSIONED);
    }

    synchronized void remove(String name) {
        Sensor sensor = get(name);
        save(name, Optional.empty());
        sensors.remove(name);
        stopReader(name);
        sensor.forgetAll();
        saveStates();
    }

    private static void check(SensorDrivers.Handle handle, SensorConfig config)
            throws IOException, InterruptedException {
        try {
            handle.driver().check(new SensorSource(config.getName(), config.getSettingsMap(), Optional.empty()));
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    private SensorReport afterAttempt(String name) throws InterruptedException {
        SensorReader reader = readers.get(name);
        if (reader != null) {
            reader.awaitAttempt(FIRST_ATTEMPT);
        }
        return get(name).report();
    }

    private void startReader(String name) {
        if (!saverStarted) {
            saverStarted = true;
            saver.start();
        }
        Sensor sensor = get(name);
        if (sensor.config().getStatus() != SENSOR_STATUS_DECOMMISSIONED) {
            var reader = new SensorReader(sensor, drivers.open(sensor.config().getType(), name), passwords);
            readers.put(name, reader);
            reader.start();
        }
    }

    /// Completes even if the command's caller has left, because the change is saved already.
    private void stopReader(String name) {
        SensorReader reader = readers.remove(name);
        if (reader != null) {
            reader.cancel();
            try {
                reader.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void save(String name, Optional<SensorConfig> config) {
        if (closed) {
            throw new IllegalStateException("The component telemetry is stopping.");
        }
        var all = SensorConfigs.newBuilder();
        sensors.values().stream()
                .map(Sensor::config)
                .filter(other -> !other.getName().equals(name))
                .forEach(all::addSensors);
        config.ifPresent(all::addSensors);
        configs.write(all.build().toByteArray());
    }

    synchronized void saveChanges() {
        boolean changed = !saveFailure.isEmpty() || states.problem().isPresent();
        for (Sensor sensor : sensors.values()) {
            changed |= sensor.takeChange();
        }
        if (changed && !closed) {
            saveStates();
        }
    }

    private void saveStates() {
        var all = SensorStates.newBuilder();
        sensors.forEach((name, sensor) -> all.putSensors(name, sensor.state()));
        try {
            states.write(all.build().toByteArray());
            saveFailure = "";
        } catch (StorageException e) {
            saveFailure = "the devices and baselines of sensors cannot be saved: " + e.getMessage();
        }
    }

    /// A sensor that fails is not a fault of this node. The built-in alert rules report it.
    Finding health() {
        List<Problem> problems = new ArrayList<>();
        configs.problem().ifPresent(text -> problems.add(new Problem(text, "add the sensors again with `sensor add`")));
        states.problem().ifPresent(text -> problems.add(new Problem(text, "check the disk; the node learns again")));
        if (!saveFailure.isEmpty()) {
            problems.add(new Problem(saveFailure, "free disk space; the node retries"));
        }
        List<SensorReport> reports = reports();
        for (SensorReport report : reports) {
            SensorReader reader = readers.get(report.config().getName());
            if (reader != null && reader.driverMissing()) {
                problems.add(new Problem(
                        "sensor %s: %s".formatted(report.config().getName(), report.failure()),
                        "publish the component, or remove the sensor"));
            }
        }
        Map<String, Long> counts = reports.stream()
                .collect(Collectors.groupingBy(
                        report -> SensorReport.text(report.status()), TreeMap::new, Collectors.counting()));
        String detail = counts.entrySet().stream()
                .map(count -> count.getKey() + " " + count.getValue())
                .collect(Collectors.joining(", "));
        return new Finding(reports.isEmpty() ? "none" : detail, problems);
    }
}
