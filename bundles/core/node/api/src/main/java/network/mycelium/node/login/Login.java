package network.mycelium.node.login;

import java.io.InputStream;
import java.io.OutputStream;
import org.osgi.annotation.versioning.ConsumerType;

/// What runs for somebody who logged in. Each stream is for one thread.
@ConsumerType
public interface Login extends AutoCloseable {
    /// Closed: the end of its input.
    OutputStream in();

    InputStream out();

    /// Empty on a terminal.
    InputStream error();

    /// Does nothing without a terminal.
    void resize(int columns, int rows);

    /// @return its exit code, or 128 and the signal that ended it
    int await() throws InterruptedException;

    /// Ends it, if it still runs.
    @Override
    void close();
}
