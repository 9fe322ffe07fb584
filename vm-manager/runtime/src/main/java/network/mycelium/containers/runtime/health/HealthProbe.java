package network.mycelium.containers.runtime.health;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.support.probe.SocketProbe;

/// Runs a health check once.
///
/// @param commands runs a command within the container
public record HealthProbe(Health health, Commands commands) {
    @FunctionalInterface
    public interface Commands {
        /// @return its exit code; empty if it was killed after that time
        OptionalInt run(List<String> command, Duration longest) throws RuntimeFault, InterruptedException;
    }

    /// The check's timeout applies to each connection, and again to its response. Pauses of this node do not count.
    ///
    /// @return what was checked and what happened; empty if the check passed
    public Optional<String> failure() throws InterruptedException {
        return switch (health.check()) {
            case Health.Command command -> run(command.command());
            case Health.Tcp tcp -> new SocketProbe(tcp.host(), health.timeout()).connect(List.of(tcp.port()));
            case Health.AnyTcp any -> new SocketProbe(any.host(), health.timeout()).connect(any.ports());
            case Health.Http http -> new SocketProbe(http.host(), health.timeout()).get(http.port(), http.path());
        };
    }

    private Optional<String> run(List<String> command) throws InterruptedException {
        String name = "`%s` ".formatted(String.join(" ", command));
        try {
            OptionalInt code = commands.run(command, health.timeout());
            if (code.isEmpty()) {
                return Optional.of(name
                        + "did not exit within %d ms".formatted(health.timeout().toMillis()));
            }
            return code.getAsInt() == 0 ? Optional.empty() : Optional.of(name + "exited with code " + code.getAsInt());
        } catch (RuntimeFault e) {
            return Optional.of(name + "cannot run: " + e.getMessage());
        }
    }
}
