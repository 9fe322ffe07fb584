package network.mycelium.telemetry.provider.notify;

import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.Fields;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.core.notify.QuietHours;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.core.wire.ChannelConfig;
import network.mycelium.telemetry.core.wire.ChannelQuietHours;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.QueryException;

/// A channel as all members see it, without its secrets.
record Channel(ChannelConfig config, ChannelPolicy policy) {
    static final String WEBHOOK = "webhook";
    static final String ALERTMANAGER = "alertmanager";
    static final String MAIL = "mail";
    static final String URL = "url";

    private static final Pattern MATCHER = Pattern.compile("(?s)([A-Za-z_][\\w.]*+)\\s*+(=~|!~|!=|=)\\s*+(.*)");

    /// @throws RuntimeException if the configuration is invalid
    static Channel of(String name, ChannelConfig config) {
        return new Channel(
                config,
                new ChannelPolicy(
                        name,
                        Severity.parse(config.getSeverity()).orElseThrow(),
                        config.getMatchList().stream().map(Channel::matcher).toList(),
                        Duration.ofMillis(config.getAfter()),
                        Duration.ofMillis(config.getRepeat()),
                        !config.getSkipResolved(),
                        config.hasQuiet() ? Optional.of(quietHours(config.getQuiet())) : Optional.empty(),
                        config.getType().equals(ALERTMANAGER)));
    }

    private static QuietHours quietHours(ChannelQuietHours quiet) {
        return new QuietHours(
                LocalTime.MIDNIGHT.plusMinutes(quiet.getFrom()),
                LocalTime.MIDNIGHT.plusMinutes(quiet.getTo()),
                ZoneId.of(quiet.getZone()),
                Severity.parse(quiet.getExcept()));
    }

    /// Parses a matcher as Alertmanager writes it: `team=db` or `team=~"db|web"`.
    static LabelMatcher matcher(String text) {
        var parts = MATCHER.matcher(text.strip());
        // An unquoted comma is most likely a second matcher, which would silently match nothing.
        if (!parts.matches()
                || !parts.group(3).startsWith("\"") && parts.group(3).matches("(?s).*[,\"].*")) {
            throw new IllegalArgumentException(
                    "invalid matcher \"%s\": expected one such as team=db, team!=db or team=~\"db|web\""
                            .formatted(Fields.shown(text)));
        }
        String value = parts.group(3);
        var matcher = new LabelMatcher(
                parts.group(1),
                switch (parts.group(2)) {
                    case "=" -> LabelMatcher.Type.EQUAL;
                    case "!=" -> LabelMatcher.Type.NOT_EQUAL;
                    case "=~" -> LabelMatcher.Type.REGEX;
                    default -> LabelMatcher.Type.NOT_REGEX;
                },
                value.startsWith("\"") ? (String) JsonText.parse(value) : value);
        try {
            var _ = new LabelFilter(List.of(matcher));
        } catch (QueryException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return matcher;
    }

    String name() {
        return policy.name();
    }

    String type() {
        return config.getType();
    }

    boolean hasSealedUrl() {
        return (type().equals(WEBHOOK) || type().equals(ALERTMANAGER))
                && ChannelUrls.isMasked(config.getSettingsOrDefault(URL, ""));
    }

    /// The receiver's address, as far as it may be shown.
    String target() {
        return config.getSettingsOrDefault(type().equals(MAIL) ? "to" : URL, "");
    }
}
