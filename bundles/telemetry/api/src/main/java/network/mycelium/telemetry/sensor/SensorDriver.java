package network.mycelium.telemetry.sensor;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/// Reads one type of sensor. A whiteboard service; thread-safe.
///
/// If no service has a sensor's type, the node loads the component of that name. The node parses, stores and checks the
/// payloads, and retries after a failure.
@ConsumerType
public interface SensorDriver {
    /// The type, such as `mqtt`. It must not block.
    String type();

    /// Checks the settings before a sensor is added or changed. The source has no secret in this call.
    ///
    /// @throws IllegalArgumentException with a message for the user, if a setting is invalid
    default void check(SensorSource source) {}

    /// Passes payloads to the listener. A driver that polls returns after one reading, and is called again after the
    /// sensor's interval. A driver that subscribes blocks until its virtual thread is interrupted.
    ///
    /// @throws IOException if the source fails; `sensor list` shows the message, so it must not contain a secret
    void read(SensorSource source, SensorListener listener) throws IOException, InterruptedException;
}
