package network.mycelium.telemetry.sensor;

import org.osgi.annotation.versioning.ProviderType;

/// Receives what a [SensorDriver] reads. Thread-safe. No method throws for a bad payload.
///
/// A payload is text: a number, `true`, `false`, `ON`, `OFF` or JSON. `device` tells the devices of one source apart,
/// and is empty for a source with one device.
@ProviderType
public interface SensorListener {
    /// The largest payload, in bytes. A longer one is refused, so a driver need not read more than one further byte.
    int MAX_PAYLOAD = 64 << 10;

    /// Reports that the source works, before its first payload.
    void connected();

    /// Passes a payload that the device has just sent.
    void received(String device, byte[] payload);

    /// Passes a payload of unknown age. It shows that the device exists, and is not stored.
    void retained(String device, byte[] payload);

    /// Reports a payload that the driver itself has refused, as for a wrong checksum.
    void refused(String device, String reason);
}
