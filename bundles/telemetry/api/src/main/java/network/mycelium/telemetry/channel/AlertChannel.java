package network.mycelium.telemetry.channel;

import org.osgi.annotation.versioning.ConsumerType;

/// Delivers notifications for one type of channel. A whiteboard service; thread-safe.
///
/// If no service has a channel's type, the node loads the component of that name for the delivery. The node queues and
/// retries, so an implementation makes one attempt and keeps no state.
@ConsumerType
public interface AlertChannel {
    /// The type, such as `mail`. It must not block.
    String type();

    /// Returns when the receiver has accepted the notification. Runs on a virtual thread, which is interrupted after
    /// 30 seconds.
    ///
    /// @throws DeliveryException if the receiver did not accept it
    void deliver(Receiver receiver, Notification notification) throws DeliveryException, InterruptedException;
}
