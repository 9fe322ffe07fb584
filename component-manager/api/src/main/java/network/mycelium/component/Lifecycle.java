package network.mycelium.component;

import java.util.List;

/// How nodes update the component of a [Directive], and check that it works. Nodes of earlier releases ignore it.
///
/// @param checks each `http://localhost:PORT/PATH`, `tcp:PORT` or `command:COMMAND`. The component is ready on a node
///     while all pass there
/// @param graceSeconds how long a check may fail after the start of the component
/// @since 3.13
public record Lifecycle(UpdateOrder order, List<String> checks, int graceSeconds) {
    /// The automatic order, and no checks.
    public static final Lifecycle DEFAULT = new Lifecycle(UpdateOrder.AUTOMATIC, List.of(), 60);

    public Lifecycle {
        checks = List.copyOf(checks);
    }

    /// The same without checks.
    public Lifecycle unchecked() {
        return new Lifecycle(order, List.of(), DEFAULT.graceSeconds);
    }
}
