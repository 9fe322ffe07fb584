package network.mycelium.telemetry.sensor;

import java.util.Map;
import java.util.Optional;

/// Where a driver reads a sensor. Immutable.
///
/// @param name the sensor's name
/// @param settings what the driver needs, such as a broker's address
/// @param secret the password, if the sensor has one; never log it
public record SensorSource(String name, Map<String, String> settings, Optional<String> secret) {
    /// Copies the settings.
    public SensorSource {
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
