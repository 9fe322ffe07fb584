package network.mycelium.support.process;

/// Marks a stop of the framework after which the launcher starts a new process at once, as in a distribution update.
/// The mark is a system property, so all bundles and the launcher see the same one.
public final class RestartRequest {
    private static final String PROPERTY = "mycelium.restart.process";

    private RestartRequest() {}

    /// Call it before the framework stops.
    public static void set() {
        System.setProperty(PROPERTY, "true");
    }

    public static boolean isSet() {
        return Boolean.getBoolean(PROPERTY);
    }
}
