package network.mycelium.telemetry.provider.sensor;

import static network.mycelium.telemetry.provider.sensor.SensorDrivers.MQTT;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.SecretNames;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.telemetry.core.sensor.Payloads;
import network.mycelium.telemetry.core.sensor.Sensor;
import network.mycelium.telemetry.core.tls.CertificateAuthorities;
import network.mycelium.telemetry.core.wire.SensorConfig;
import network.mycelium.telemetry.core.wire.SensorStatus;

/// The options that `sensor add` and `sensor set` share. Each method throws a [UsageException] for an invalid one.
final class SensorOptions {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final List<String> SOURCES = List.of("--mqtt", "--file", "--simulate", "--driver");
    private static final int MAX_BYTES = 32 << 10;
    private static final int MAX_FIELD = 128;

    private final Arguments a;
    private final SensorConfig.Builder config;

    private SensorOptions(Arguments a, SensorConfig old) {
        this.a = a;
        config = old.toBuilder();
    }

    static CommandBuilder declare(CommandBuilder command) {
        ValueType duration = ValueType.duration(ChronoUnit.SECONDS);
        return command.argument("NAME", "The name of the sensor, and its label sensor")
                .option("--mqtt URL", "Subscribe to the broker tcp://HOST[:PORT] or tls://HOST[:PORT]")
                .option("--topic FILTER", "The MQTT topic; what + and # match becomes the label device")
                .option("--user USER", "The login at the broker")
                .option("--secret SECRET", "The name of the password, which `sensor secret` stores")
                .option("--ca-file FILE", ValueType.PATH, "Trust only the certificate authorities in this PEM file")
                .option("--file FILE", ValueType.PATH, "Poll a file, such as one of sysfs or 1-Wire")
                .option(
                        "--simulate PATTERN",
                        ValueType.keyword(SimulatedDriver.Behaviour.class),
                        "Simulate a thermometer; a fault begins after 40 readings")
                .option("--driver TYPE", "Use the SensorDriver of another bundle")
                .option("--setting KEY=VALUE...", ValueType.KEY_VALUE, "A setting for that driver")
                .option(
                        "--interval DURATION",
                        duration.between("100ms", "1d"),
                        "Time between two polls; by default 10s")
                .option(
                        "--expect DURATION",
                        duration.between("1s", "365d").or("default"),
                        "Time without a reading after which a device is silent; by default three polls")
                .option("--field FIELD", "The name of a payload that is a single value; by default value")
                .option("--scale FACTOR", ValueType.decimal(-1e12, 1e12), "Multiply each number, as by 0.001")
                .option("--check FIELD,...", "The fields to check for stuck values and drift: all (default) or none")
                .option(
                        "--learn DURATION",
                        duration.between("0s", "365d"),
                        "Time to learn the usual values before those checks; by default 1d");
    }

    static String name(String what, String text) {
        if (!NAME.matcher(text).matches()) {
            throw new UsageException(
                    "Invalid %s: expected up to 63 letters, digits, '.', '_' and '-'.".formatted(what));
        }
        return text;
    }

    /// The configuration of a new sensor.
    static SensorConfig create(Arguments a, FileDriver files) throws IOException {
        if (SOURCES.stream().noneMatch(a::has)) {
            throw new UsageException("Missing source: give --mqtt, --file, --simulate or --driver.");
        }
        SensorConfig defaults = SensorConfig.newBuilder()
                .setName(name("sensor name", a.text("NAME")))
                .setStatus(SensorStatus.SENSOR_STATUS_ACTIVE)
                .setField("value")
                .setScale(1)
                .setLearnMillis(a.has("--simulate") ? 0 : Duration.ofDays(1).toMillis())
                .addChecked(Sensor.ALL_FIELDS)
                .build();
        return change(defaults, a, files);
    }

    /// Applies the given options, and keeps all others.
    static SensorConfig change(SensorConfig old, Arguments a, FileDriver files) throws IOException {
        var options = new SensorOptions(a, old);
        options.source(files);
        options.settings();
        options.readings();
        SensorConfig config = options.config.build();
        if (config.getSerializedSize() > MAX_BYTES) {
            throw new UsageException("The options of a sensor may have %d KiB in all.".formatted(MAX_BYTES >> 10));
        }
        return config;
    }

    private void source(FileDriver files) throws IOException {
        if (SOURCES.stream().filter(a::has).count() > 1) {
            throw new UsageException("Give only one of --mqtt, --file, --simulate and --driver.");
        }
        if (a.has("--mqtt")) {
            type(MQTT, false).putSettings("url", a.text("--mqtt").strip());
        } else if (a.has("--file")) {
            type(Sensor.FILE, true).putSettings(FileDriver.PATH, files.resolve(a.file("--file")));
        } else if (a.has("--simulate")) {
            type(SimulatedDriver.TYPE, true).putSettings(SimulatedDriver.PATTERN, a.text("--simulate"));
        } else if (a.has("--driver")) {
            // Only a caller on this host may name a file, and `--setting` must not be a way around that.
            if (SensorDrivers.BUILT_IN.contains(a.text("--driver"))) {
                throw new UsageException("That driver has an option of its own: --mqtt, --file or --simulate.");
            }
            type(name("--driver", a.text("--driver")), false);
        }
    }

    private SensorConfig.Builder type(String type, boolean polls) {
        if (!type.equals(config.getType())) {
            config.setType(type)
                    .clearSettings()
                    .clearSecret()
                    .setIntervalMillis(polls ? SensorReader.USUAL_INTERVAL.toMillis() : 0);
        }
        return config;
    }

    private void settings() throws IOException {
        boolean mqtt = config.getType().equals(MQTT);
        boolean custom = !SensorDrivers.BUILT_IN.contains(config.getType());
        requires(mqtt, "--mqtt", "--topic", "--user", "--ca-file");
        requires(mqtt || custom, "--mqtt or --driver", "--secret");
        requires(custom, "--driver", "--setting");
        requires(!mqtt, "--file, --simulate or --driver", "--interval");
        for (String key : List.of("topic", "user")) {
            if (a.has("--" + key)) {
                setting(key, a.text("--" + key));
            }
        }
        if (a.has("--ca-file")) {
            setting("ca", a.text("--ca-file").isEmpty() ? "" : certificates());
        }
        a.pairs("--setting").forEach(this::setting);
        if (a.has("--secret")) {
            config.setSecret(a.text("--secret").isEmpty() ? "" : name("--secret", a.text("--secret")));
        }
        if (mqtt && !config.containsSettings("topic")) {
            throw new UsageException("Missing --topic, such as --topic 'zigbee2mqtt/+'.");
        }
        if (mqtt && !config.getSecret().isEmpty() && !config.containsSettings("user")) {
            throw new UsageException("The option --secret requires --user.");
        }
    }

    private void requires(boolean met, String source, String... options) {
        for (String option : options) {
            if (!met && a.has(option)) {
                throw new UsageException("The option %s applies only to a sensor with %s.".formatted(option, source));
            }
        }
    }

    private void setting(String key, String value) {
        if (SecretNames.isSecret(key)) {
            throw new UsageException("A --setting is stored unencrypted. Give a password with --secret.");
        }
        if (value.isEmpty()) {
            config.removeSettings(key);
        } else {
            config.putSettings(key, value);
        }
    }

    /// Without a private key that the file may also have.
    private String certificates() throws IOException {
        List<String> found = CertificateAuthorities.certificates(a.textOf(a.text("--ca-file"), MAX_BYTES));
        if (found.isEmpty()) {
            throw new UsageException("Invalid --ca-file: expected a certificate in PEM format.");
        }
        return String.join("\n", found);
    }

    private void readings() {
        if (a.has("--interval")) {
            config.setIntervalMillis(a.duration("--interval").toMillis());
        }
        if (a.has("--expect")) {
            config.setExpectMillis(
                    a.is("--expect", "default") ? 0 : a.duration("--expect").toMillis());
        }
        if (config.getExpectMillis() > 0 && config.getExpectMillis() <= config.getIntervalMillis()) {
            throw new UsageException(
                    "The sensor would be silent between two polls. Raise --expect, or lower --interval.");
        }
        if (a.has("--field")) {
            config.setField(field(a.text("--field")));
        }
        if (a.has("--scale")) {
            if (a.decimal("--scale") == 0) {
                throw new UsageException("Invalid --scale: expected a number other than 0.");
            }
            config.setScale(a.decimal("--scale"));
        }
        if (a.has("--learn")) {
            config.setLearnMillis(a.duration("--learn").toMillis());
        }
        if (a.has("--check")) {
            config.clearChecked().addAllChecked(checked(a.text("--check")));
        }
    }

    private static List<String> checked(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "all" -> List.of(Sensor.ALL_FIELDS);
            case "none" -> List.of();
            default -> Stream.of(text.split(",")).map(SensorOptions::field).toList();
        };
    }

    /// Accepts a JSON path such as `ENERGY.Power` too.
    private static String field(String text) {
        String field = Payloads.fieldName(text);
        if (field.isEmpty() || field.length() > MAX_FIELD) {
            throw new UsageException("Invalid field \"%s\": expected a name such as temperature.".formatted(text));
        }
        return field;
    }
}
