package network.mycelium.telemetry.channel;

import java.util.Map;
import java.util.Optional;

/// Where a channel delivers to. Immutable.
///
/// @param name the channel's name
/// @param settings what the channel's type needs, such as a server's address; never log them
/// @param secret the password or token, if the channel has one; never log it
public record Receiver(String name, Map<String, String> settings, Optional<String> secret) {
    /// Copies the settings.
    public Receiver {
        settings = Map.copyOf(settings);
    }

    /// The value of a setting; empty if it is absent.
    public String setting(String key) {
        return settings.getOrDefault(key, "");
    }

    /// Only the name, because the rest may be secret.
    @Override
    public String toString() {
        return name;
    }
}
