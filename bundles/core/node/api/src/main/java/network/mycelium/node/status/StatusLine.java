package network.mycelium.node.status;

import java.util.function.Supplier;
import org.osgi.annotation.versioning.ConsumerType;

/// One thing that a bundle tells of itself: a service, there while there is something to tell. It is asked about once a
/// second for the network, and when somebody wants to see the node's status; from any thread, never from two at once.
///
/// One that throws or takes longer than 3 s is named in its place, and keeps no other up. Of two of one name the
/// one of the lower service id is shown.
@ConsumerType
public interface StatusLine {
    /// What the network is told at most, in characters; what is longer is cut.
    int MAX_REPORT = 200;

    /// The longest name, in characters; what is longer is cut.
    int MAX_NAME = 60;

    /// Names the line, in small letters: `stored blocks`. It does not change.
    String name();

    /// What `node status` shows: a number, a text, a list, whatever a [network.mycelium.node.command.Table] has in its
    /// cells. It must not block.
    Object value();

    /// What all members of the network see of it, in `network nodes`; empty if it is of no interest there. It says
    /// nothing that only this node may know.
    default String report() {
        return "";
    }

    /// One that the network is not told of.
    static StatusLine of(String name, Supplier<?> value) {
        return new StatusLine() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Object value() {
                return value.get();
            }
        };
    }
}
