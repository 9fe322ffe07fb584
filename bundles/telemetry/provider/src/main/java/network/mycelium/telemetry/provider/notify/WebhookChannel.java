package network.mycelium.telemetry.provider.notify;

import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import network.mycelium.telemetry.channel.AlertChannel;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.channel.Receiver;

/// Posts the payload of Alertmanager's webhook, version 4.
final class WebhookChannel implements AlertChannel {
    /// Go's zero time, which Alertmanager sends for an alert that fires.
    private static final String NO_END = "0001-01-01T00:00:00Z";

    @Override
    public String type() {
        return Channel.WEBHOOK;
    }

    @Override
    public void deliver(Receiver receiver, Notification notification) throws DeliveryException {
        List<NotifiedAlert> alerts = notification.alerts();
        Map<String, Object> payload = new LinkedHashMap<>();
        payload.put("version", "4");
        payload.put("receiver", receiver.name());
        payload.put("status", status(notification.firing()));
        payload.put("groupKey", notification.groupKey());
        payload.put("groupLabels", notification.groupLabels().toMap());
        payload.put("commonLabels", common(alerts, alert -> alert.labels().toMap()));
        payload.put("commonAnnotations", common(alerts, NotifiedAlert::annotations));
        payload.put("externalURL", "");
        payload.put("truncatedAlerts", 0);
        payload.put("alerts", alerts.stream().map(WebhookChannel::alert).toList());
        HttpPost.send(receiver, URI.create(receiver.setting(Channel.URL)), payload);
    }

    private static Map<String, Object> alert(NotifiedAlert alert) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("status", status(alert.firing()));
        json.put("labels", alert.labels().toMap());
        json.put("annotations", alert.annotations());
        json.put("startsAt", alert.startsAt().toString());
        json.put("endsAt", alert.endsAt().map(Instant::toString).orElse(NO_END));
        json.put("generatorURL", "");
        json.put("fingerprint", alert.fingerprint());
        return json;
    }

    private static String status(boolean firing) {
        return firing ? "firing" : "resolved";
    }

    private static Map<String, String> common(
            List<NotifiedAlert> alerts, Function<NotifiedAlert, Map<String, String>> pairs) {
        Map<String, String> common = new TreeMap<>(pairs.apply(alerts.getFirst()));
        alerts.forEach(alert -> common.entrySet().retainAll(pairs.apply(alert).entrySet()));
        return common;
    }
}
