package network.mycelium.node.event;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;

/// A change on this node, or in its network as this node sees it. Every caller that may read the node's status may read
/// its events, so an event carries no secret.
///
/// @param kind of thing that changed, in small letters and dashes: `component`, `member`, `directive`
/// @param time when it changed
/// @param data a few named values, as [network.mycelium.node.command.Json] takes them
public record NodeEvent(String kind, Instant time, Map<String, ?> data) {
    private static final Logger LOG = System.getLogger(NodeEvent.class.getName());
    private static final Pattern KIND = Pattern.compile("[a-z][a-z-]{0,63}");

    /// @throws IllegalArgumentException if the kind has other characters
    public NodeEvent {
        if (!KIND.matcher(kind).matches()) {
            throw new IllegalArgumentException("A kind of event is in small letters and dashes, not \"" + kind + "\"");
        }
    }

    /// Of this moment.
    public static NodeEvent now(String kind, Map<String, ?> data) {
        return new NodeEvent(kind, Instant.now(), data);
    }

    /// Tells each listener. One that fails is logged, and keeps nothing from the others or from who tells.
    public void tell(Collection<NodeEventListener> listeners) {
        for (NodeEventListener listener : listeners) {
            try {
                listener.happened(this);
            } catch (RuntimeException | LinkageError e) {
                LOG.log(Level.WARNING, "the listener " + listener + " failed at an event of kind " + kind, e);
            }
        }
    }
}
