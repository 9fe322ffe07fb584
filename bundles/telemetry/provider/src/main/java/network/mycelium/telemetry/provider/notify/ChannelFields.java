package network.mycelium.telemetry.provider.notify;

import static network.mycelium.telemetry.provider.notify.Channel.ALERTMANAGER;
import static network.mycelium.telemetry.provider.notify.Channel.MAIL;
import static network.mycelium.telemetry.provider.notify.Channel.URL;
import static network.mycelium.telemetry.provider.notify.Channel.WEBHOOK;

import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.node.command.Durations;
import network.mycelium.node.command.SecretNames;
import network.mycelium.support.json.FieldException;
import network.mycelium.support.json.Fields;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.core.alert.Selectors;
import network.mycelium.telemetry.core.tls.CertificateAuthorities;
import network.mycelium.telemetry.core.wire.ChannelConfig;
import network.mycelium.telemetry.core.wire.ChannelQuietHours;

/// Reads and writes a channel as the fields of a state file, which are the options of `alert channel`.
final class ChannelFields {
    static final int MAX_CERTIFICATES = 32 << 10;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");
    private static final String NAME_FORM = "1 to 63 letters, digits, dots, hyphens and underscores";
    private static final Pattern ADDRESS = Pattern.compile("[\\w.!#$%&'*+/=?^`{|}~-]{1,64}@[A-Za-z0-9.-]{1,253}");
    private static final String ADDRESS_FORM = "one mail address, such as ops@example.org";
    private static final Pattern SERVER = Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+]):(\\d{1,5})");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]");
    private static final Pattern USER = Pattern.compile("[^\\p{Cntrl}:]{1,256}");
    private static final Pattern HOURS = Pattern.compile("([01]?\\d|2[0-3]):([0-5]\\d)-([01]?\\d|2[0-4]):([0-5]\\d)");
    private static final Duration REPEAT = Duration.ofHours(4);
    /// An Alertmanager resolves an alert that it has not received for five minutes.
    private static final Duration KEEP_ALIVE = Duration.ofMinutes(1);

    private static final Duration LONGEST = Duration.ofDays(30);
    private static final String TYPE = "type";

    /// @param url the whole URL, if the fields have one that has to be sealed
    record Draft(Channel channel, Optional<String> url) {}

    private enum Tls {
        STARTTLS,
        IMPLICIT,
        NONE
    }

    private final Map<String, Object> values;
    private final List<String> unknown = new ArrayList<>();
    private final Fields fields;
    private final ChannelConfig.Builder config = ChannelConfig.newBuilder();
    private Optional<String> sealedUrl = Optional.empty();

    private ChannelFields(Map<String, Object> values) {
        this.values = values;
        this.fields = Fields.of(values, unknown);
    }

    /// @throws FieldException if a field is invalid; the message contains no URL
    static Draft parse(String name, Map<String, Object> values) {
        if (!NAME.matcher(name).matches()) {
            throw new FieldException(
                    "", "Invalid channel name \"%s\": expected %s.".formatted(Fields.shown(name), NAME_FORM));
        }
        var reader = new ChannelFields(values);
        reader.readReceiver();
        reader.readPolicy();
        reader.fields.done();
        if (!reader.unknown.isEmpty()) {
            throw new FieldException(
                    reader.unknown.getFirst(), "not an option of a channel of the type " + reader.config.getType());
        }
        return new Draft(Channel.of(name, reader.config.build()), reader.sealedUrl);
    }

    private void readReceiver() {
        List<String> given =
                Stream.of(WEBHOOK, ALERTMANAGER, MAIL, TYPE).filter(fields::has).toList();
        if (given.size() != 1) {
            throw new FieldException("", "A channel requires exactly one of webhook, alertmanager, mail and type.");
        }
        String secret = fields.text("secret", "");
        if (!secret.isEmpty() && !NAME.matcher(secret).matches()) {
            throw new FieldException("secret", "expected the name of a secret, not its value: " + NAME_FORM);
        }
        config.setSecret(secret).setType(given.getFirst());
        switch (given.getFirst()) {
            case MAIL -> readMail();
            case TYPE -> readOther();
            default -> readHttp();
        }
    }

    private void readHttp() {
        URI url = parsed(config.getType(), fields.text(config.getType(), ""), ChannelUrls::parse);
        String masked = ChannelUrls.masked(url);
        config.putSettings(URL, masked);
        // The masked form stands for the stored URL, so an exported file can be applied.
        if (ChannelUrls.isMasked(masked) && !masked.equals(url.toString())) {
            sealedUrl = Optional.of(url.toString());
        }
        readLogin(masked.startsWith("https"));
    }

    private void readMail() {
        config.putSettings("to", required(MAIL, ADDRESS, ADDRESS_FORM));
        Matcher server = SERVER.matcher(required("smtp", SERVER, "the mail server as HOST:PORT"));
        int port = server.matches() ? Integer.parseInt(server.group(2)) : 0;
        if (port < 1 || port > 65_535) {
            throw new FieldException("smtp", "expected a port from 1 to 65535");
        }
        Tls tls = fields.choice("tls", port == 465 ? Tls.IMPLICIT : Tls.STARTTLS);
        if (tls == Tls.NONE
                && !config.getSecret().isEmpty()
                && !LOOPBACK.matcher(server.group(1)).matches()) {
            throw new FieldException("tls", "a password requires TLS, unless the server is on the same host");
        }
        config.putSettings("smtp", server.group()).putSettings("tls", Fields.word(tls));
        optional("from", ADDRESS, ADDRESS_FORM);
        readLogin(tls != Tls.NONE);
    }

    private void readLogin(boolean encrypted) {
        optional("user", USER, "a user name without a colon");
        if (config.containsSettings("user") && config.getSecret().isEmpty()) {
            throw new FieldException("user", "a user also requires a secret");
        }
        if (fields.has("ca")) {
            // Certificates are longer than other fields may be.
            String pem = String.valueOf(values.get("ca"));
            if (!encrypted || pem.length() > MAX_CERTIFICATES) {
                throw new FieldException("ca", encrypted ? "the limit is 32 KiB" : "this channel does not use TLS");
            }
            parsed("ca", pem + "\n", CertificateAuthorities::sockets);
            config.putSettings("ca", String.join("\n", CertificateAuthorities.certificates(pem)));
        }
    }

    private void readOther() {
        String type = required(TYPE, NAME, "the name of a component");
        if (List.of(WEBHOOK, ALERTMANAGER, MAIL).contains(type)) {
            throw new FieldException(TYPE, "this type has its own option, " + type);
        }
        config.setType(type).putAllSettings(fields.pairs("set", 32));
        if (config.getSettingsMap().keySet().stream().anyMatch(SecretNames::isSecret)) {
            throw new FieldException("set", "every member can read these settings; use the option secret instead");
        }
    }

    private void readPolicy() {
        config.setSeverity(fields.choice("severity", Severity.INFO).text());
        List<String> match =
                values.get("match") instanceof String ? List.of(fields.text("match", "")) : fields.texts("match", 16);
        match.forEach(text -> parsed("match", text, Selectors::matcher));
        config.addAllMatch(match).setAfter(millis("after", Duration.ZERO, Duration.ZERO));
        if (config.getType().equals(ALERTMANAGER)) {
            // Any gap in the repeats would resolve the alerts there.
            config.setRepeat(KEEP_ALIVE.toMillis());
            return;
        }
        config.setRepeat(millis("repeat", REPEAT, Duration.ofSeconds(10)));
        config.setSkipResolved(fields.truth("no-resolved", false));
        if (fields.has("quiet")) {
            config.setQuiet(quietHours());
        } else if (fields.has("zone") || fields.has("quiet-except")) {
            throw new FieldException("quiet", "zone and quiet-except require quiet hours, such as 22:00-07:00");
        }
    }

    private ChannelQuietHours quietHours() {
        Matcher hours = HOURS.matcher(required("quiet", HOURS, "a period such as 22:00-07:00"));
        if (!hours.matches() || minutes(hours, 1) == minutes(hours, 3)) {
            throw new FieldException("quiet", "the period starts and ends at the same time");
        }
        String zone = fields.text("zone", "");
        try {
            zone = ZoneId.of(zone).getId();
        } catch (DateTimeException e) {
            throw new FieldException(
                    "zone",
                    (zone.isEmpty() ? "quiet hours require a time zone," : "unknown time zone; expected one")
                            + " such as Europe/Oslo or UTC");
        }
        return ChannelQuietHours.newBuilder()
                .setFrom(minutes(hours, 1))
                .setTo(minutes(hours, 3))
                .setZone(zone)
                .setExcept(
                        fields.isText("quiet-except", "none")
                                ? ""
                                : fields.choice("quiet-except", Severity.CRITICAL)
                                        .text())
                .build();
    }

    private static int minutes(Matcher hours, int group) {
        return Integer.parseInt(hours.group(group)) % 24 * 60 + Integer.parseInt(hours.group(group + 1));
    }

    private long millis(String field, Duration otherwise, Duration least) {
        if (!fields.has(field)) {
            return otherwise.toMillis();
        }
        Duration duration =
                parsed(field, String.valueOf(values.get(field)), text -> Durations.parse(text, ChronoUnit.SECONDS));
        if (duration.compareTo(least) < 0 || duration.compareTo(LONGEST) > 0) {
            throw new FieldException(field, "expected %s to %s".formatted(text(least), text(LONGEST)));
        }
        return duration.toSeconds() * 1000;
    }

    private String required(String field, Pattern form, String meaning) {
        String text = fields.text(field, "", form, meaning);
        if (text.isEmpty()) {
            throw new FieldException(field, "expected " + meaning);
        }
        return text;
    }

    private void optional(String field, Pattern form, String meaning) {
        if (fields.has(field)) {
            config.putSettings(field, required(field, form, meaning));
        }
    }

    private static <T> T parsed(String field, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new FieldException(field, e.getMessage());
        }
    }

    /// The fields that differ from the defaults. A URL is masked.
    static Map<String, Object> of(Channel channel) {
        ChannelConfig config = channel.config();
        Map<String, String> settings = new TreeMap<>(config.getSettingsMap());
        Map<String, Object> fields = new LinkedHashMap<>();
        switch (channel.type()) {
            case WEBHOOK, ALERTMANAGER, MAIL -> {
                fields.put(channel.type(), channel.target());
                settings.keySet().removeAll(List.of(URL, "to"));
                fields.putAll(settings);
            }
            default -> {
                fields.put(TYPE, channel.type());
                put(fields, "set", settings, Map.of());
            }
        }
        put(fields, "secret", config.getSecret(), "");
        put(fields, "severity", config.getSeverity(), Severity.INFO.text());
        put(fields, "match", List.copyOf(config.getMatchList()), List.of());
        put(fields, "after", text(channel.policy().after()), text(Duration.ZERO));
        put(
                fields,
                "repeat",
                text(channel.policy().repeat()),
                text(channel.policy().keepAlive() ? KEEP_ALIVE : REPEAT));
        put(fields, "no-resolved", config.getSkipResolved(), false);
        if (config.hasQuiet()) {
            ChannelQuietHours quiet = config.getQuiet();
            fields.put(
                    "quiet",
                    LocalTime.MIDNIGHT.plusMinutes(quiet.getFrom()) + "-"
                            + LocalTime.MIDNIGHT.plusMinutes(quiet.getTo()));
            fields.put("zone", quiet.getZone());
            String except = quiet.getExcept().isEmpty() ? "none" : quiet.getExcept();
            put(fields, "quiet-except", except, Severity.CRITICAL.text());
        }
        return fields;
    }

    private static void put(Map<String, Object> fields, String name, Object value, Object usual) {
        if (!value.equals(usual)) {
            fields.put(name, value);
        }
    }

    private static String text(Duration duration) {
        long seconds = duration.toSeconds();
        if (seconds == 0 || seconds % 60 != 0) {
            return seconds + "s";
        }
        if (seconds % 3600 != 0) {
            return duration.toMinutes() + "m";
        }
        return seconds % 86_400 != 0 ? duration.toHours() + "h" : duration.toDays() + "d";
    }
}
