package network.mycelium.containers.images.members;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// Another member, who may have images.
public interface Member {
    /// The protocol's name.
    String PROTOCOL = "/mycelium/images/1";

    /// Opens a stream for [#PROTOCOL]. Reads and writes on it end by themselves when the other one is silent for long.
    Link open() throws IOException;

    /// Whether it is an operator of the network, whose tags count.
    default boolean isOperator() {
        return false;
    }

    /// Both ways of a stream.
    interface Link extends Closeable {
        InputStream in();

        OutputStream out();
    }
}
