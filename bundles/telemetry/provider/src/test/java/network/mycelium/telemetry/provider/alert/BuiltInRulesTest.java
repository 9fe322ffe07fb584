package network.mycelium.telemetry.provider.alert;

import static network.mycelium.telemetry.provider.alert.HostScenario.CRITICAL;
import static network.mycelium.telemetry.provider.alert.HostScenario.GIB;
import static network.mycelium.telemetry.provider.alert.HostScenario.MEMORY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.DoubleSummaryStatistics;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BuiltInRulesTest {
    private static final double MIB = 1 << 20;
    private static final double ONSET = 200;

    private static double since(double time) {
        return Math.max(0, time - ONSET);
    }

    @Test
    void a_small_disk_that_fills_steadily_fires_within_two_minutes() {
        var host = new HostScenario();
        host.diskSize = 64 * MIB;
        host.freeDisk = time -> 64 * MIB - since(time) * MIB / 8;

        assertThat(host.firstMessage(600).orElseThrow() - ONSET).isBetween(50.0, 100.0);
        assertThat(host.alert().labels().get("alertname")).isEqualTo("DiskFillsUp");
        assertThat(host.alert().annotations().get("detail")).matches("full in about \\d min \\(/data\\)");
    }

    @Test
    @Tag("slow")
    void a_large_disk_that_fills_in_hours_fires_after_an_hour() {
        var host = new HostScenario();
        host.freeDisk = time -> 50 * GIB * (1 - time / 36_000);

        assertThat(host.firstMessage(4000).orElseThrow()).isGreaterThan(3600);
        assertThat(host.alert().annotations()).containsEntry("detail", "full in about 9 h (/data)");
    }

    @Test
    void bursts_do_not_fire() {
        var small = new HostScenario();
        small.diskSize = 64 * MIB;
        small.freeDisk = time -> 64 * MIB - Math.min(30, since(time)) * MIB;
        assertThat(small.firstMessage(500)).isEmpty();

        var download = new HostScenario();
        download.freeDisk = time -> 50 * GIB - Math.min(200, since(time)) * 40 * MIB;
        assertThat(download.firstMessage(1200)).isEmpty();
    }

    @Test
    void each_gauge_raises_its_alert() {
        AlertSimulation network = new HostScenario().network;
        network.set(0, "mycelium_member_up", "node", "elm");
        network.set(0, "mycelium_member_up", "node", "oak");
        network.set(1, "mycelium_member_maintenance", "node", "oak");
        network.set(0, "mycelium_member_up", "node", "ash");
        network.set(1, "mycelium_member_slow", "node", "ash");
        network.set(2, "mycelium_directive_replicas_desired", "directive", "loading");
        network.set(1, "mycelium_directive_replicas_running", "directive", "loading");
        network.set(1, "mycelium_directive_replicas_starting", "directive", "loading");
        network.set(1, "mycelium_directive_replicas_starting", "directive", "web");
        network.set(3, "mycelium_directive_replicas_desired", "directive", "web");
        network.set(1, "mycelium_directive_replicas_running", "directive", "web");
        network.set(-7, "mycelium_clock_offset_seconds", "node", "n0");
        network.set(1, "mycelium_health_check_problems", "node", "n0", "check", "home");
        network.set(1, "mycelium_sensor_silent", "node", "n0", "sensor", "bed", "device", "one");
        network.set(1, "mycelium_sensor_stuck", "node", "n0", "sensor", "tank");
        network.set(1, "mycelium_sensor_drifting", "node", "n0", "sensor", "well");
        network.run(320);

        assertThat(network.nodes.getFirst().alerts.active())
                .allMatch(alert -> alert.state() == Alert.State.FIRING)
                .extracting(alert -> alert.name() + ": " + AlertText.detail(alert))
                .containsExactly(
                        "MemberDown: unreachable",
                        "TooFewReplicas: web lacks 2 of its replicas",
                        "ClockOffset: the clock is off by 7s",
                        "HealthCheckFailing: the check home fails; see `node health`",
                        "SensorDrifting: well drifts",
                        "SensorSilent: bed one sends no readings",
                        "SensorStuck: tank repeats one value");
    }

    /// As many harmless disturbances as failures. A failure takes 3 to 20 minutes from its onset.
    @Test
    @Tag("slow")
    void slow_failures_are_announced_30_seconds_ahead_with_a_precision_of_80_percent() {
        var random = new Random(Seeds.first());
        int runs = 45;
        int falseAlarms = 0;
        var leads = new DoubleSummaryStatistics();
        for (int run = 0; run < runs; run++) {
            double duration = random.nextDouble(180, 1200);
            double failure = ONSET + duration;
            leads.accept(failure
                    - failing(run % 3, duration, random).firstMessage(failure).orElse(failure));
            falseAlarms += harmless(run % 3, random).firstMessage(1200).isPresent() ? 1 : 0;
        }
        double precision = runs / (double) (runs + falseAlarms);
        System.out.printf(
                "%d failures: warned %.0f s ahead at least, %.0f s on average; precision %.2f%n",
                runs, leads.getMin(), leads.getAverage(), precision);
        assertThat(leads.getMin()).isGreaterThanOrEqualTo(30);
        assertThat(precision).isGreaterThanOrEqualTo(0.8);
    }

    private static HostScenario failing(int kind, double duration, Random random) {
        var host = new HostScenario();
        DoubleUnaryOperator left = time -> 1 - since(time) / duration + random.nextGaussian(0, 0.003);
        double disk = random.nextDouble(2, 60) * GIB;
        double memory = random.nextDouble(0.3, 0.8) * MEMORY;
        double margin = random.nextDouble(30, 55);
        switch (kind) {
            case 0 -> host.freeDisk = time -> disk * left.applyAsDouble(time);
            case 1 -> host.freeMemory = time -> memory * left.applyAsDouble(time);
            default -> host.temperature = time -> CRITICAL - margin * left.applyAsDouble(time) + random.nextGaussian();
        }
        return host;
    }

    /// A download, a program that starts, or a load that heats the host up to a plateau.
    private static HostScenario harmless(int kind, Random random) {
        var host = new HostScenario();
        double duration = random.nextDouble(5, 180);
        DoubleUnaryOperator done = time -> Math.min(1, since(time) / duration) + random.nextGaussian(0, 0.003);
        double disk = random.nextDouble(2, 60) * GIB;
        double share = random.nextDouble(0.01, 0.3);
        double memory = random.nextDouble(0.1, 0.45) * MEMORY;
        double rise = random.nextDouble(15, 42);
        switch (kind) {
            case 0 -> host.freeDisk = time -> disk * (1 - share * done.applyAsDouble(time));
            case 1 -> host.freeMemory = time -> 0.6 * MEMORY - memory * done.applyAsDouble(time);
            default ->
                host.temperature = time -> 50 + rise * (1 - Math.exp(-since(time) / duration)) + random.nextGaussian();
        }
        return host;
    }
}
