package network.mycelium.telemetry.core.sensor;

import static network.mycelium.telemetry.core.wire.SensorStatus.SENSOR_STATUS_ACTIVE;
import static network.mycelium.telemetry.core.wire.SensorStatus.SENSOR_STATUS_DECOMMISSIONED;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import network.mycelium.telemetry.core.sensor.SensorReport.DeviceReport;
import network.mycelium.telemetry.core.sensor.SensorReport.Refusal;
import network.mycelium.telemetry.core.wire.SensorConfig;
import network.mycelium.telemetry.core.wire.SensorDeviceState;
import network.mycelium.telemetry.core.wire.SensorFieldState;
import network.mycelium.telemetry.core.wire.SensorState;
import network.mycelium.telemetry.sensor.SensorListener;
import network.mycelium.telemetry.series.AppendResult;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;

/// Stores the payloads of one sensor as samples, and tracks its devices. Thread-safe.
public final class Sensor implements SensorListener {
    /// The type whose payloads are never shown, because everybody who may list sensors could read a file through them.
    public static final String FILE = "file";
    /// Among the checked fields, this stands for all.
    public static final String ALL_FIELDS = "*";

    private static final int MAX_DEVICE_NAME = 200;
    /// Payloads of one millisecond get consecutive times, up to this far ahead of the clock.
    private static final long MAX_AHEAD = 1000;
    /// A sensor without a timeout is silent when its source has failed for this long.
    private static final long FAILURE_TIMEOUT = 60_000;

    private static final long MIN_POLL_TIMEOUT = 3000;

    /// What the sensors of a node share.
    ///
    /// @param wall milliseconds since 1970, for samples
    /// @param monotonic milliseconds, for silence and learning, which a jump of the clock must not affect
    public record Context(
            LongSupplier wall, LongSupplier monotonic, Function<List<Sample>, AppendResult> store, SeriesQuota quota) {}

    private final Context context;
    private final SortedMap<String, Device> devices = new TreeMap<>();
    private SensorConfig config;
    private Optional<Refusal> refusal = Optional.empty();
    private String failure = "";
    private long failingSince;
    private long watchedSince;
    private int series;
    private long accepted;
    private long retained;
    private long refused;
    private boolean changed;

    /// A device that was silent in the saved state stays so. The others have the whole timeout for their next reading.
    public Sensor(SensorConfig config, SensorState saved, Context context) {
        this.config = config;
        this.context = context;
        watchedSince = now();
        saved.getDevicesMap().forEach((name, state) -> {
            var device = new Device(state, state.getSilent() ? watchedSince - timeout() - 1 : watchedSince);
            devices.put(name, device);
            series += device.series();
        });
        context.quota().adjust(series);
    }

    public synchronized SensorConfig config() {
        return config;
    }

    /// Applies other options. A change of the status restarts the timeouts and withdraws all findings.
    public synchronized void configure(SensorConfig next) {
        boolean otherStatus = next.getStatus() != config.getStatus();
        config = next;
        if (otherStatus) {
            watchedSince = now();
            failingSince = watchedSince;
            devices.values().forEach(device -> device.heard = watchedSince);
        }
        for (Device device : devices.values()) {
            device.fields.forEach((name, field) -> {
                if (otherStatus || !checks(name)) {
                    field.skip(field.last());
                }
            });
        }
        if (next.getStatus() == SENSOR_STATUS_DECOMMISSIONED) {
            forgetAll();
        }
    }

    @Override
    public synchronized void connected() {
        failure = "";
    }

    /// Reports that the source cannot be read.
    public synchronized void failed(String why) {
        if (failure.isEmpty()) {
            failingSince = now();
        }
        failure = why;
    }

    @Override
    public synchronized void received(String device, byte[] payload) {
        connected();
        try {
            store(device, Payloads.parse(payload, config.getField(), config.getScale()));
            accepted++;
            refusal = refusal.map(old -> new Refusal(old.time(), old.device(), old.payload(), old.reason(), false));
        } catch (IllegalArgumentException e) {
            refuse(device, payload, e.getMessage());
        }
    }

    @Override
    public synchronized void retained(String device, byte[] payload) {
        connected();
        try {
            // Only a topic with readings is a device.
            Payloads.parse(payload, config.getField(), config.getScale());
            admit(device, Map.of());
            retained++;
        } catch (IllegalArgumentException e) {
            refuse(device, payload, e.getMessage());
        }
    }

    @Override
    public synchronized void refused(String device, String reason) {
        connected();
        refuse(device, new byte[0], reason);
    }

    private void refuse(String device, byte[] payload, String reason) {
        refused++;
        String shown = config.getType().equals(FILE) ? "" : Payloads.excerpt(payload);
        refusal = Optional.of(new Refusal(context.wall().getAsLong(), Payloads.shorten(device), shown, reason, true));
    }

    /// Finds or adds a device, and reserves the series of its new fields.
    private Device admit(String name, Map<String, Double> values) {
        if (name.length() > MAX_DEVICE_NAME) {
            throw new IllegalArgumentException(
                    "the device's name is longer than %d characters".formatted(MAX_DEVICE_NAME));
        }
        if (name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the device's name has a control character");
        }
        Device known = devices.get(name);
        Device device = known == null ? new Device(SensorDeviceState.getDefaultInstance(), now()) : known;
        List<String> added = values.keySet().stream()
                .filter(field -> !device.fields.containsKey(field))
                .toList();
        int more = added.size() + (known == null ? Device.GAUGES : 0);
        if (more > 0) {
            context.quota().take(series, more);
            series += more;
            added.forEach(field -> device.fields.put(field, new FieldCheck(SensorFieldState.getDefaultInstance())));
            devices.put(name, device);
            changed = true;
        }
        return device;
    }

    private void store(String name, Map<String, Double> values) {
        Device device = admit(name, values);
        long wall = context.wall().getAsLong();
        long time = Math.max(wall, device.readAt + 1);
        if (time == wall + MAX_AHEAD + 1) {
            throw new IllegalArgumentException("the device sends more than 1000 payloads a second");
        }
        // The clock has gone back. The store decides whether it takes such samples.
        long at = time > wall + MAX_AHEAD ? wall : time;
        List<Sample> samples = new ArrayList<>();
        values.forEach((field, value) -> samples.add(new Sample(labels(name, field), at, value)));
        AppendResult result = context.store().apply(samples);
        if (result.stored() > 0) {
            device.heard = now();
            device.readAt = at;
            values.forEach((field, value) -> check(device, field, value));
        }
        if (result.refused() > 0) {
            throw new IllegalArgumentException("the series store refused it: " + result.reason());
        }
    }

    private void check(Device device, String field, double value) {
        if (checks(field)) {
            changed |= device.fields.get(field).add(value, now(), config.getLearnMillis());
        } else {
            device.fields.get(field).skip(value);
        }
    }

    private boolean checks(String field) {
        return config.getStatus() == SENSOR_STATUS_ACTIVE
                && (config.getCheckedList().contains(ALL_FIELDS)
                        || config.getCheckedList().contains(field));
    }

    private Labels labels(String device, String field) {
        return Labels.of(Labels.NAME, "sensor_" + field, "sensor", config.getName(), "device", device);
    }

    public synchronized boolean hasDevice(String name) {
        return devices.containsKey(name);
    }

    /// Drops a device and ends its series. Its next payload adds it again.
    public synchronized void forget(String name) {
        Device device = devices.remove(name);
        if (device == null) {
            return;
        }
        series -= device.series();
        context.quota().adjust(-device.series());
        watchedSince = now();
        changed = true;
        // Just before now, so that a reading of this millisecond is not late.
        long time = Math.max(context.wall().getAsLong() - 1, device.readAt + 1);
        // If the store refuses the markers, queries drop the series five minutes later.
        var _ = context.store()
                .apply(device.fields.keySet().stream()
                        .map(field -> new Sample(labels(name, field), time, Sample.STALE))
                        .toList());
    }

    /// Drops everything that came from the source.
    public synchronized void forgetAll() {
        List.copyOf(devices.keySet()).forEach(this::forget);
        watchedSince = now();
        refusal = Optional.empty();
        failure = "";
    }

    /// Starts the learning period of every field again.
    public synchronized void relearn() {
        for (Device device : devices.values()) {
            device.fields.replaceAll((_, field) -> new FieldCheck(
                    SensorFieldState.newBuilder().setLast(field.last()).build()));
        }
        changed = true;
    }

    public synchronized SensorReport report() {
        List<DeviceReport> reports = new ArrayList<>();
        devices.forEach((name, device) -> reports.add(new DeviceReport(
                name,
                device.readAt,
                device.values(),
                silent(device.heard),
                device.fieldsThat(FieldCheck::stuck),
                device.fieldsThat(FieldCheck::drifting),
                device.fieldsThat(FieldCheck::learning).stream().anyMatch(this::checks))));
        if (reports.isEmpty()) {
            reports.add(new DeviceReport("", 0, Map.of(), silent(watchedSince), List.of(), List.of(), false));
        }
        return new SensorReport(
                config, failure, reports, new SensorReport.Counts(accepted, retained, refused), refusal);
    }

    /// Whether a device, a baseline or a finding has changed since the last call. Ordinary readings change none.
    public synchronized boolean takeChange() {
        boolean result = changed;
        changed = false;
        for (Device device : devices.values()) {
            boolean silent = timedOut(device.heard);
            result |= silent != device.savedSilent;
            device.savedSilent = silent;
        }
        return result;
    }

    public synchronized SensorState state() {
        var state = SensorState.newBuilder();
        devices.forEach((name, device) -> state.putDevices(name, device.state(timedOut(device.heard))));
        return state.build();
    }

    private boolean silent(long heard) {
        boolean unreadable = timeout() == 0 && !failure.isEmpty() && now() - failingSince > FAILURE_TIMEOUT;
        return timedOut(heard) || (unreadable && config.getStatus() == SENSOR_STATUS_ACTIVE);
    }

    private boolean timedOut(long heard) {
        return config.getStatus() == SENSOR_STATUS_ACTIVE && timeout() > 0 && now() - heard > timeout();
    }

    /// 0 for a source that pushes and has no `--expect`: a door contact may rightly send nothing for weeks.
    private long timeout() {
        if (config.getExpectMillis() > 0 || config.getIntervalMillis() == 0) {
            return config.getExpectMillis();
        }
        return Math.max(MIN_POLL_TIMEOUT, 3 * config.getIntervalMillis());
    }

    private long now() {
        return context.monotonic().getAsLong();
    }
}
