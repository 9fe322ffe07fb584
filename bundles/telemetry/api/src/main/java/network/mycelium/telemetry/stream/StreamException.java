package network.mycelium.telemetry.stream;

/// An operation on a stream failed. The message says what is wrong and what to do.
public final class StreamException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// Why an operation failed.
    public enum Kind {
        /// A name or another argument is invalid.
        INVALID,
        /// The stream or the member does not exist.
        NOT_FOUND,
        /// The offset is beyond the end of the stream.
        OUT_OF_RANGE,
        /// A size or count exceeds its limit.
        LIMIT,
        /// The disk is full or has failed.
        STORAGE,
        /// The other member does not let this node read.
        DENIED,
        /// The other member is down, or does not run the component.
        UNREACHABLE,
        /// The reader is closed, or the component has stopped on this node.
        CLOSED
    }

    private final Kind kind;

    /// A failure without a cause.
    public StreamException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /// A failure that another exception caused.
    public StreamException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /// Why the operation failed.
    public Kind kind() {
        return kind;
    }
}
