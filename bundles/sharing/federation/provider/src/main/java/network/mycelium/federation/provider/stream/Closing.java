package network.mycelium.federation.provider.stream;

import java.lang.System.Logger;

/// Ends registrations, whose `close` declares an exception.
public final class Closing {
    private static final Logger LOG = System.getLogger(Closing.class.getName());

    private Closing() {}

    /// Logs a failure, so that the caller can close the rest.
    public static void close(AutoCloseable registration) {
        try {
            registration.close();
        } catch (Exception e) {
            LOG.log(Logger.Level.WARNING, "A registration did not close", e);
        }
    }
}
