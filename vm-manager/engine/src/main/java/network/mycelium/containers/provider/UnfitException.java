package network.mycelium.containers.provider;

/// This node cannot run containers, or not this one; another one may. The message says why, in one line.
public final class UnfitException extends Exception {
    private static final long serialVersionUID = 1L;

    public UnfitException(String message, Throwable cause) {
        super(message, cause);
    }
}
