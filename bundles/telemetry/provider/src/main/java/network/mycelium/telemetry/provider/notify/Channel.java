package network.mycelium.telemetry.provider.notify;

import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.core.alert.Selectors;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.core.notify.QuietHours;
import network.mycelium.telemetry.core.wire.ChannelConfig;
import network.mycelium.telemetry.core.wire.ChannelQuietHours;

/// A channel as all members see it, without its secrets.
record Channel(ChannelConfig config, ChannelPolicy policy) {
    static final String WEBHOOK = "webhook";
    static final String ALERTMANAGER = "alertmanager";
    static final String MAIL = "mail";
    static final String URL = "url";

    /// @throws RuntimeException if the configuration is invalid
    static Channel of(String name, ChannelConfig config) {
        return new Channel(
                config,
                new ChannelPolicy(
                        name,
                        Severity.parse(config.getSeverity()).orElseThrow(),
                        config.getMatchList().stream().map(Selectors::matcher).toList(),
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
