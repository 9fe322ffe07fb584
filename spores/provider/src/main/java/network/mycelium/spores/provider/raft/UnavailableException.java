package network.mycelium.spores.provider.raft;

/// A request to a group did not happen, or nobody knows whether it did.
public final class UnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnavailableException(String message) {
        super(message);
    }
}
