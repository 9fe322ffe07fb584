package network.mycelium.telemetry.provider.notify;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import network.mycelium.telemetry.channel.AlertChannel;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.channel.Receiver;

/// Posts alerts to an Alertmanager's API, version 2.
final class AlertmanagerChannel implements AlertChannel {
    private static final String PATH = "/api/v2/alerts";
    private static final Pattern INVALID = Pattern.compile("^(?=\\d)|\\W");

    @Override
    public String type() {
        return Channel.ALERTMANAGER;
    }

    @Override
    public void deliver(Receiver receiver, Notification notification) throws DeliveryException {
        URI base = URI.create(receiver.setting(Channel.URL));
        String prefix = base.getRawPath().replaceFirst("(" + PATH + ")?/?$", "");
        String query = base.getRawQuery() == null ? "" : "?" + base.getRawQuery();
        HttpPost.send(
                receiver,
                URI.create(base.getScheme() + "://" + base.getRawAuthority() + prefix + PATH + query),
                notification.alerts().stream().map(AlertmanagerChannel::alert).toList());
    }

    /// A firing alert has no end, so the Alertmanager applies its `resolve_timeout` by its own clock.
    private static Map<String, Object> alert(NotifiedAlert alert) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("labels", withValidNames(alert.labels().toMap()));
        json.put("annotations", withValidNames(alert.annotations()));
        json.put("startsAt", alert.startsAt().toString());
        // Two members' clocks may differ, and the API rejects an end before the start.
        alert.endsAt()
                .map(end -> end.isBefore(alert.startsAt()) ? alert.startsAt() : end)
                .ifPresent(end -> json.put("endsAt", end.toString()));
        return json;
    }

    /// Releases before 0.27 reject names with other characters than letters, digits and underscores.
    private static Map<String, String> withValidNames(Map<String, String> pairs) {
        Map<String, String> valid = new LinkedHashMap<>();
        pairs.forEach((name, value) -> valid.put(INVALID.matcher(name).replaceAll("_"), value));
        return valid;
    }
}
