package network.mycelium.telemetry.channel;

/// A receiver did not accept a notification. The message is logged and shown, so it never contains a secret.
public final class DeliveryException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean permanent;

    /// A failure that a retry may overcome, also one that the operator has to fix first, such as a wrong password.
    public DeliveryException(String message) {
        this(message, false, null);
    }

    /// @param permanent whether the receiver rejects this notification itself, so that it is dropped
    /// @param cause may be null; it is not shown
    public DeliveryException(String message, boolean permanent, Throwable cause) {
        super(message, cause);
        this.permanent = permanent;
    }

    /// Whether a retry of the same notification is pointless.
    public boolean isPermanent() {
        return permanent;
    }
}
