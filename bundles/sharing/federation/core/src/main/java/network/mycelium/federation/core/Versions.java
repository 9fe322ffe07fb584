package network.mycelium.federation.core;

/// The version of offers, answers, agreements and sessions.
public final class Versions {
    public static final int CURRENT = 1;

    private Versions() {}

    /// @throws IllegalArgumentException for another version
    public static void require(String what, int version) {
        if (version != CURRENT) {
            throw new IllegalArgumentException(
                    ("Unsupported %s version %d: expected %d. Update the component federation in the network with"
                                    + " the lower version.")
                            .formatted(what, version, CURRENT));
        }
    }
}
