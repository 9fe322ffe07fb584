package network.mycelium.telemetry.core.sensor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.telemetry.core.wire.SensorStatus.SENSOR_STATUS_ACTIVE;
import static network.mycelium.telemetry.core.wire.SensorStatus.SENSOR_STATUS_DECOMMISSIONED;
import static network.mycelium.telemetry.core.wire.SensorStatus.SENSOR_STATUS_MAINTENANCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import network.mycelium.telemetry.core.sensor.SensorReport.DeviceReport;
import network.mycelium.telemetry.core.wire.SensorConfig;
import network.mycelium.telemetry.core.wire.SensorState;
import network.mycelium.telemetry.core.wire.SensorStatus;
import network.mycelium.telemetry.series.AppendResult;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class SensorTest {
    private static final long EXPECT = 300_000;
    private static final SensorConfig CONFIG = SensorConfig.newBuilder()
            .setName("greenhouse")
            .setType("mqtt")
            .setStatus(SENSOR_STATUS_ACTIVE)
            .setField("value")
            .setScale(1)
            .setExpectMillis(EXPECT)
            .addChecked(Sensor.ALL_FIELDS)
            .build();

    private final List<Sample> stored = new ArrayList<>();
    private final SplittableRandom noise = new SplittableRandom(1);
    private long wall = 1_700_000_000_000L;
    private long monotonic = -5000;
    private boolean storeFull;
    private final Sensor.Context context =
            new Sensor.Context(() -> wall, () -> monotonic, this::store, new SeriesQuota());
    private Sensor sensor = sensor(CONFIG);

    private Sensor sensor(SensorConfig config) {
        return new Sensor(config, SensorState.getDefaultInstance(), context);
    }

    private AppendResult store(List<Sample> samples) {
        if (storeFull) {
            return new AppendResult(0, samples.size(), "It has too many series.");
        }
        stored.addAll(samples);
        return new AppendResult(samples.size(), 0, "");
    }

    private void pass(long millis) {
        wall += millis;
        monotonic += millis;
    }

    private void send(String device, Object payload) {
        sensor.received(device, payload.toString().getBytes(UTF_8));
    }

    private void sendNoise(int count, double mean) {
        for (int i = 0; i < count; i++) {
            pass(1000);
            send("bed", mean + noise.nextGaussian());
        }
    }

    private void set(SensorStatus status) {
        sensor.configure(sensor.config().toBuilder().setStatus(status).build());
    }

    private String status() {
        SensorReport report = sensor.report();
        return (SensorReport.text(report.status()) + " " + report.detail()).strip();
    }

    private String refusal() {
        return sensor.report().refusal().orElseThrow().reason();
    }

    @Test
    void readings_become_series_and_payloads_of_one_millisecond_are_all_kept() {
        send("bed-1", "{\"ENERGY\":{\"Power\":42}}");
        send("", "ON");
        send("", "OFF");
        assertThat(stored)
                .extracting(sample -> sample.labels() + " " + sample.value() + " +" + (sample.time() - wall))
                .containsExactly(
                        "sensor_energy_power{device=\"bed-1\", sensor=\"greenhouse\"} 42.0 +0",
                        "sensor_value{sensor=\"greenhouse\"} 1.0 +0",
                        "sensor_value{sensor=\"greenhouse\"} 0.0 +1");
    }

    @Test
    void a_sensor_passes_through_all_statuses() {
        assertThat(status()).isEqualTo("inactive no reading yet");
        send("a", "open");
        assertThat(status()).isEqualTo("error the last payload was refused");
        send("a", 1);
        send("b", 1);
        send("bridge", "online");
        assertThat(status()).isEqualTo("active");
        sensor.failed("connection refused");
        assertThat(status()).isEqualTo("error connection refused");
        pass(EXPECT + 1);
        send("a", 1);
        assertThat(status()).isEqualTo("error b: silent");
        pass(EXPECT + 1);
        assertThat(status()).isEqualTo("inactive a: silent; b: silent");
        set(SENSOR_STATUS_MAINTENANCE);
        pass(10 * EXPECT);
        assertThat(status()).isEqualTo("maintenance");
        set(SENSOR_STATUS_ACTIVE);
        assertThat(status()).isEqualTo("active");
        stored.clear();
        set(SENSOR_STATUS_DECOMMISSIONED);
        pass(10 * EXPECT);
        assertThat(status()).isEqualTo("decommissioned");
        assertThat(stored).hasSize(2).allMatch(sample -> Sample.isStale(sample.value()));
    }

    @Test
    void a_retained_message_names_a_device_but_is_no_reading() {
        sensor.retained("bed", "21".getBytes(UTF_8));
        assertThat(status()).isEqualTo("inactive no reading yet");
        pass(EXPECT + 1);
        sensor.retained("bed", "21".getBytes(UTF_8));
        assertThat(status()).isEqualTo("inactive bed: silent");
        assertThat(stored).isEmpty();
        assertThat(sensor.report().counts()).isEqualTo(new SensorReport.Counts(0, 2, 0));
    }

    @Test
    void without_an_expected_time_only_a_failing_source_or_three_missed_polls_are_silence() {
        sensor = sensor(CONFIG.toBuilder().clearExpectMillis().build());
        send("door", "ON");
        pass(1000 * EXPECT);
        sensor.failed("down");
        pass(60_000);
        assertThat(sensor.report().devices()).noneMatch(DeviceReport::silent);
        sensor.failed("still down");
        pass(1);
        assertThat(sensor.report().devices()).allMatch(DeviceReport::silent);

        sensor = sensor(
                CONFIG.toBuilder().clearExpectMillis().setIntervalMillis(10_000).build());
        pass(30_000);
        assertThat(status()).isEqualTo("inactive no reading yet");
        pass(1);
        assertThat(status()).isEqualTo("inactive silent");
    }

    @Test
    void a_jump_of_the_clock_is_not_silence() {
        send("bed", 1);
        wall += 100 * EXPECT;
        assertThat(status()).isEqualTo("active");
        send("bed", 2);
        wall -= 100 * EXPECT;
        send("bed", 3);
        assertThat(stored.getLast().time()).isEqualTo(wall);
    }

    @Test
    void maintenance_stores_readings_without_judging_them_and_keeps_the_baseline() {
        sendNoise(40, 20);
        sendNoise(4, 50);
        assertThat(status()).isEqualTo("error bed: value drifts");
        set(SENSOR_STATUS_MAINTENANCE);
        sendNoise(20, 50);
        assertThat(status()).isEqualTo("maintenance");
        assertThat(stored).hasSize(64);
        set(SENSOR_STATUS_ACTIVE);
        sendNoise(4, 50);
        assertThat(status()).isEqualTo("error bed: value drifts");
        sensor.relearn();
        sendNoise(100, 50);
        assertThat(status()).isEqualTo("active");
    }

    @Test
    void only_the_chosen_fields_are_checked() {
        sendNoise(40, 20);
        for (int i = 0; i < 10; i++) {
            send("bed", 20);
        }
        assertThat(status()).isEqualTo("error bed: value is stuck");
        sensor.configure(CONFIG.toBuilder().clearChecked().addChecked("other").build());
        sendNoise(10, 50);
        assertThat(status()).isEqualTo("active");
    }

    @Test
    void findings_and_baselines_survive_a_restart_and_ordinary_readings_need_no_write() {
        send("gone", 1);
        sendNoise(400, 20);
        assertThat(sensor.takeChange()).isTrue();
        sendNoise(100, 20);
        assertThat(sensor.takeChange()).isFalse();
        SensorState saved = sensor.state();
        pass(10 * EXPECT);
        sensor = new Sensor(CONFIG, saved, context);
        assertThat(status()).isEqualTo("error gone: silent");
        sendNoise(4, 50);
        sensor = new Sensor(CONFIG, sensor.state(), context);
        sensor.forget("gone");
        assertThat(status()).isEqualTo("error bed: value drifts");
    }

    @Test
    void a_flood_of_devices_is_refused_and_the_known_ones_continue() {
        for (int i = 0; i < 10_000; i++) {
            send("device-" + i, 1);
        }
        assertThat(sensor.report().counts()).isEqualTo(new SensorReport.Counts(500, 0, 9500));
        assertThat(refusal()).contains("limit of 2000 series");
        send("device-0", 2);
        assertThat(stored.getLast().value()).isEqualTo(2);

        Sensor first = sensor;
        for (int more = 0; more < 2; more++) {
            sensor = sensor(CONFIG);
            for (int i = 0; i < 500; i++) {
                send("device-" + i, 1);
            }
        }
        assertThat(refusal()).contains("limit of 5000 series");
        first.forgetAll();
        send("late", 1);
        assertThat(sensor.hasDevice("late")).isTrue();
    }

    @Test
    void a_long_name_a_flood_of_payloads_and_a_full_store_are_reported() {
        send("d".repeat(201), 1);
        assertThat(refusal()).contains("longer than 200");
        for (int i = 0; i < 5000; i++) {
            send("fast", i);
        }
        assertThat(refusal()).contains("more than 1000 payloads a second");
        assertThat(stored).hasSize(1001);

        storeFull = true;
        sensor = sensor(CONFIG);
        send("bed", 1);
        assertThat(refusal()).contains("too many series");
        assertThat(status()).startsWith("error");
    }

    @Test
    void a_device_is_silent_exactly_when_its_last_fresh_reading_is_too_old() {
        Seeds.each(50, seed -> {
            var random = new SplittableRandom(seed);
            sensor = sensor(CONFIG);
            Map<String, Long> since = new HashMap<>();
            for (int step = 0; step < 200; step++) {
                pass(1 + random.nextLong(EXPECT / 3));
                act(random, since);
                boolean active = sensor.config().getStatus() == SENSOR_STATUS_ACTIVE;
                for (DeviceReport device : since.isEmpty()
                        ? List.<DeviceReport>of()
                        : sensor.report().devices()) {
                    assertThat(device.silent()).isEqualTo(active && monotonic - since.get(device.name()) > EXPECT);
                }
            }
            sensor.forgetAll();
        });
    }

    private void act(SplittableRandom random, Map<String, Long> since) {
        String device = "d" + random.nextInt(3);
        switch (random.nextInt(12)) {
            case 0 -> {
                boolean active = sensor.config().getStatus() == SENSOR_STATUS_ACTIVE;
                set(active ? SENSOR_STATUS_MAINTENANCE : SENSOR_STATUS_ACTIVE);
                since.replaceAll((_, _) -> monotonic);
            }
            case 1 -> {
                sensor.forget(device);
                since.remove(device);
            }
            case 2, 3 -> {
                sensor.retained(device, "1".getBytes(UTF_8));
                since.putIfAbsent(device, monotonic);
            }
            case 4, 5 -> send(device, "garbage");
            case 6 -> sensor.failed("down");
            default -> {
                send(device, random.nextDouble());
                since.put(device, monotonic);
            }
        }
    }
}
