package network.mycelium.mycorrhiza.mesh;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;

/// The content of a packet and the terms of its delivery. The sender signs all of it. Start with [#of]. Every method
/// that returns information throws [IllegalArgumentException] for a value outside its limits.
///
/// @param type selects the handlers; 1 to 64 letters, digits and `._/-`
/// @param payload a JSON object of at most [#MAX_PAYLOAD] bytes in UTF-8, which receivers get as it is written
/// @param hopLimit the most links that the packet crosses, from 1 to [#MAX_HOP_LIMIT]
/// @param lifetime the longest wait in queues and for acknowledgements, from a second to [#MAX_LIFETIME]
/// @param acknowledged whether receivers acknowledge the packet, and the sender retries three times
/// @param rules at most 16 values of up to 128 characters for the handlers, which relays pass on unchanged
public record Information(
        String type,
        String payload,
        Destination destination,
        PacketPriority priority,
        int hopLimit,
        Duration lifetime,
        boolean acknowledged,
        Map<String, String> rules) {
    /// Raises a node event, and changes trust if it carries evidence.
    public static final String THREAT_ALERT = "threat_alert";
    /// Requests the offers of the receivers. Each receiver with a matching offer responds with [#RESOURCE_OFFER].
    public static final String RESOURCE_DISCOVERY = "resource_discovery";
    /// The response to [#RESOURCE_DISCOVERY].
    public static final String RESOURCE_OFFER = "resource_offer";
    /// Makes the receivers fetch the sender's card.
    public static final String TOPOLOGY_UPDATE = "topology_update";
    /// Sets the value of a named document.
    public static final String CONSCIOUSNESS_SYNC = "consciousness_sync";
    /// Stores a [KnowledgeRecord].
    public static final String KNOWLEDGE_DISCOVERY = "knowledge_discovery";

    /// The size limit of a payload in bytes.
    public static final int MAX_PAYLOAD = 16 * 1024;
    /// The hop limit of [#of].
    public static final int DEFAULT_HOP_LIMIT = 10;
    /// The highest hop limit.
    public static final int MAX_HOP_LIMIT = 32;
    /// The longest lifetime.
    public static final Duration MAX_LIFETIME = Duration.ofHours(1);

    private static final int MAX_RULES = 16;
    private static final int MAX_RULE = 128;

    public Information {
        CardLimits.name("packet type", type);
        checkPayload(payload);
        Objects.requireNonNull(destination, "destination");
        Objects.requireNonNull(priority, "priority");
        CardLimits.range("hop limit", hopLimit, 1, MAX_HOP_LIMIT);
        if (lifetime.compareTo(Duration.ofSeconds(1)) < 0 || lifetime.compareTo(MAX_LIFETIME) > 0) {
            throw new IllegalArgumentException("Invalid lifetime: expected a second to an hour");
        }
        lifetime = Duration.ofMillis(lifetime.toMillis());
        CardLimits.range("number of rules", rules.size(), 0, MAX_RULES);
        rules.forEach((name, value) -> {
            CardLimits.name("rule name", name);
            CardLimits.range("length of the rule " + name, value.length(), 0, MAX_RULE);
        });
        rules = Collections.unmodifiableMap(new TreeMap<>(rules));
    }

    private static void checkPayload(String payload) {
        if (payload.length() > MAX_PAYLOAD || payload.getBytes(StandardCharsets.UTF_8).length > MAX_PAYLOAD) {
            throw new IllegalArgumentException(
                    "The payload is larger than 16 KiB. Share larger content by its CID, with `info share`.");
        }
        if (!(JsonText.parse(payload) instanceof Map)) {
            throw new IllegalArgumentException("Invalid payload: expected a JSON object in braces");
        }
    }

    /// For all members, with normal priority, a lifetime of five minutes and no acknowledgements.
    public static Information of(String type, String payload) {
        return new Information(
                type,
                payload,
                Destination.ALL,
                PacketPriority.NORMAL,
                DEFAULT_HOP_LIMIT,
                Duration.ofMinutes(5),
                false,
                Map.of());
    }

    /// As [#of(String, String)], with the payload as maps, collections, strings, numbers and booleans. The top-level
    /// keys are sorted.
    public static Information of(String type, Map<String, ?> payload) {
        return of(type, Json.write(new TreeMap<>(payload)));
    }

    /// The parsed payload. A number is a [Long] or a [Double].
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        ((Map<?, ?>) JsonText.parse(payload)).forEach((name, value) -> fields.put((String) name, value));
        return fields;
    }

    /// A copy for other receivers.
    public Information to(Destination value) {
        return new Information(type, payload, value, priority, hopLimit, lifetime, acknowledged, rules);
    }

    /// A copy with this priority.
    public Information withPriority(PacketPriority value) {
        return new Information(type, payload, destination, value, hopLimit, lifetime, acknowledged, rules);
    }

    /// A copy with this hop limit.
    public Information withHopLimit(int value) {
        return new Information(type, payload, destination, priority, value, lifetime, acknowledged, rules);
    }

    /// A copy with this lifetime.
    public Information withLifetime(Duration value) {
        return new Information(type, payload, destination, priority, hopLimit, value, acknowledged, rules);
    }

    /// A copy that receivers acknowledge, or do not.
    public Information withAcknowledged(boolean value) {
        return new Information(type, payload, destination, priority, hopLimit, lifetime, value, rules);
    }

    /// A copy with one more rule.
    public Information withRule(String name, String value) {
        Map<String, String> all = new TreeMap<>(rules);
        all.put(name, value);
        return new Information(type, payload, destination, priority, hopLimit, lifetime, acknowledged, all);
    }
}
