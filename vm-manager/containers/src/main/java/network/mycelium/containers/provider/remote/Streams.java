package network.mycelium.containers.provider.remote;

import java.io.InputStream;
import java.io.OutputStream;

/// Of who asks something of a container.
///
/// @param in what a program reads
/// @param error may be the same as `out`
/// @param window of a program on a terminal
public record Streams(InputStream in, OutputStream out, OutputStream error, Window window) {
    /// Of somebody who only listens.
    public static Streams to(OutputStream out) {
        return new Streams(InputStream.nullInputStream(), out, out, new Window());
    }
}
