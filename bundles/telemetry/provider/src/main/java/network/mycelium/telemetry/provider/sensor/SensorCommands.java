package network.mycelium.telemetry.provider.sensor;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.IdentityException;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.telemetry.core.sensor.SensorReport;
import network.mycelium.telemetry.core.wire.SensorConfig;
import network.mycelium.telemetry.core.wire.SensorStatus;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands `sensor`. Changes require full access, because they make the node connect into its own network.
@Component
public final class SensorCommands implements CommandGroup {
    private static final int MAX_PASSWORD = 8192;

    private final SensorComponent sensors;
    private final TimeSeries series;
    private final Members members;

    @Activate
    public SensorCommands(
            @Reference SensorComponent sensors, @Reference TimeSeries series, @Reference Members members) {
        this.sensors = sensors;
        this.series = series;
        this.members = members;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "sensor",
                SensorOptions.declare(Command.named("add", "Add a sensor to this node"))
                        .details("Its readings become the series sensor_FIELD with the labels sensor and device.")
                        .answers(SensorTables.SENSORS)
                        .example("greenhouse --mqtt tcp://broker.example.org --topic 'zigbee2mqtt/+' --expect 5m")
                        .example("cpu --file /sys/class/thermal/thermal_zone0/temp --field temperature --scale 0.001")
                        .example("demo --simulate drift --interval 1s")
                        .runs(this::add),
                Command.named("list", "List the sensors of the network, or the devices of one sensor")
                        .alias("ls")
                        .details("For the sensors of this node it also shows the last refused payload and the reason.")
                        .argument("[NAME]", "A sensor of this node")
                        .access(Access.READ_ONLY)
                        .answers(SensorTables.SENSORS + " | " + SensorTables.DEVICES)
                        .example("greenhouse")
                        .runs(this::list),
                SensorOptions.declare(Command.named("set", "Change the status or options of a sensor"))
                        .details("Options that you omit keep their values. An empty value removes --user, --secret, "
                                + "--ca-file or a setting.")
                        .option(
                                "--status STATUS",
                                ValueType.keyword("active", "maintenance", "decommissioned"),
                                "In maintenance a sensor raises no alerts; a decommissioned one is not read")
                        .option("--forget DEVICE...", "Stop expecting readings of a device that was removed")
                        .option("--relearn", "Learn the usual values again, as after a calibration")
                        .answers(SensorTables.SENSORS)
                        .example("greenhouse --status maintenance")
                        .example("greenhouse --forget bed-3")
                        .runs(this::set),
                Command.named("remove", "Remove a sensor; its samples stay")
                        .alias("rm")
                        .argument("NAME", "The name of the sensor")
                        .answers("text")
                        .example("greenhouse")
                        .runs(this::remove),
                Command.named("secret", "Store or remove a password that sensors log in with")
                        .details("The password is sealed for the standard members of the network, and is never shown.")
                        .argument("SECRET", "The name for the option --secret")
                        .option("--file FILE", ValueType.PATH, "Read the first line of a file, or of - for the input")
                        .option("--roles ROLE,...", "Seal it only for members with one of these roles")
                        .option("--remove", "Remove the password")
                        .usesKey()
                        .localOnly()
                        .answers("text")
                        .example("broker --file password.txt")
                        .runs(this::secret));
    }

    @Override
    public List<String> names(String kind, String command, List<String> before) {
        return kind.equals("NAME") && !command.equals("add")
                ? sensors.registry.reports().stream()
                        .map(report -> report.config().getName())
                        .toList()
                : List.of();
    }

    private Shown add(Arguments a) throws IOException, InterruptedException {
        SensorConfig config = SensorOptions.create(a, sensors.drivers.files);
        checkSecret(a);
        return shown(sensors.registry.add(config));
    }

    private Shown set(Arguments a) throws IOException, InterruptedException {
        SensorConfig old = sensors.registry.get(a.text("NAME")).config();
        SensorConfig.Builder next = SensorOptions.change(old, a, sensors.drivers.files).toBuilder();
        checkSecret(a);
        if (a.has("--status")) {
            next.setStatus(
                    SensorStatus.valueOf("SENSOR_STATUS_" + a.text("--status").toUpperCase(Locale.ROOT)));
        }
        return shown(sensors.registry.change(old, next.build(), a.all("--forget"), a.has("--relearn")));
    }

    /// The message does not repeat the name, which may be a password by mistake.
    private void checkSecret(Arguments a) {
        String name = a.option("--secret", "");
        if (!name.isEmpty() && !sensors.passwords().has(name)) {
            throw new UsageException("Invalid --secret: expected the name of a password that `sensor secret` stored.");
        }
    }

    private Shown shown(SensorReport report) {
        return SensorTables.sensors(List.of(SensorRow.of(report, members.self().name())), List.of());
    }

    private String remove(Arguments a) {
        sensors.registry.remove(a.text("NAME"));
        return "Removed the sensor " + a.text("NAME") + ".";
    }

    private String secret(Arguments a) throws IOException, IdentityException {
        String name = SensorOptions.name("secret name", a.text("SECRET"));
        if (a.has("--file") == a.has("--remove")) {
            throw new UsageException("Give either --file or --remove.");
        }
        SensorPasswords passwords = sensors.passwords();
        if (a.has("--remove")) {
            return passwords.remove(name);
        }
        String password = a.firstLineOf(a.text("--file"));
        if (password.isEmpty() || password.length() > MAX_PASSWORD) {
            throw new UsageException(
                    "Invalid --file: expected a first line of 1 to %d characters.".formatted(MAX_PASSWORD));
        }
        return passwords.set(name, password, a.has("--roles") ? a.list("--roles", "") : List.of());
    }

    private Shown list(Arguments a) {
        String node = members.self().name();
        if (a.has("NAME")) {
            return SensorTables.devices(sensors.registry.get(a.text("NAME")).report(), node);
        }
        List<SensorRow> rows = new ArrayList<>();
        sensors.registry.reports().forEach(report -> rows.add(SensorRow.of(report, node)));
        List<String> notes = new ArrayList<>();
        if (members.all().size() > 1) {
            rows.addAll(remote(node, notes));
        }
        rows.sort(Comparator.comparing(SensorRow::sensor).thenComparing(SensorRow::node));
        return SensorTables.sensors(rows, notes);
    }

    private List<SensorRow> remote(String self, List<String> notes) {
        QueryResult result;
        try {
            String all = "{__name__=~\"%s.+\"}".formatted(SensorMetrics.PREFIX);
            result = series.query(all, System.currentTimeMillis(), QueryScope.NETWORK);
        } catch (QueryException e) {
            notes.add("The sensors of other nodes are missing: " + e.getMessage());
            return List.of();
        }
        if (!result.missing().isEmpty()) {
            notes.add("The sensors of these nodes are missing: " + String.join(", ", result.missing()));
        }
        List<Series> others = result.series().stream()
                .filter(each -> !each.labels().get(Labels.NODE).equals(self))
                .toList();
        Set<String> unreachable = members.all().stream()
                .filter(peer -> !peer.alive())
                .map(Members.Peer::name)
                .collect(Collectors.toSet());
        return SensorRow.remote(others, unreachable);
    }
}
