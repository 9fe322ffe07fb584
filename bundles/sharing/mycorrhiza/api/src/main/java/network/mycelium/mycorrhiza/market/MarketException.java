package network.mycelium.mycorrhiza.market;

/// The market refused an operation or could not complete it. The message says why, and what to do.
public class MarketException extends Exception {
    private static final long serialVersionUID = 1;

    /// Creates an exception without a cause.
    public MarketException(String message) {
        super(message);
    }

    /// Creates an exception with a cause.
    public MarketException(String message, Throwable cause) {
        super(message, cause);
    }
}
