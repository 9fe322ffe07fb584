package network.mycelium.node.command;

/// Thrown by a command whose service is not registered. The message names the usual cause. The shell replaces it if a
/// [Readiness] knows that the service is only late ([Readiness#whyMissing]), and then exits with [#EXIT].
public class ServiceMissingException extends IllegalArgumentException {
    /// The exit code of a command that can be retried, `EX_UNAVAILABLE` of BSD `sysexits.h`. HTTP responds with 503.
    public static final int EXIT = 69;

    private static final long serialVersionUID = 1;

    public ServiceMissingException(String message) {
        super(message);
    }
}
