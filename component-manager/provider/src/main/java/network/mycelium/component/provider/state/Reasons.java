package network.mycelium.component.provider.state;

/// Shortens reasons before they are stored.
public final class Reasons {
    private Reasons() {}

    /// Cuts in the middle, because a reason ends with its cause.
    public static String shortened(String reason, int most) {
        return reason.length() <= most
                ? reason
                : reason.substring(0, most - most / 2 - 1) + "…" + reason.substring(reason.length() - most / 2);
    }
}
