package network.mycelium.telemetry.stream;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/// Publishes messages to the streams of this node, and reads the streams of any member.
///
/// A stream is stored on one node. Its name has 1 to 48 of the characters `a-z 0-9 . _ -`, and starts with a letter or
/// digit. Its messages have consecutive offsets from 1. A stream that is removed and created again continues them.
///
/// A thread-safe service. Each method can block for the disk or the network, and throws a [StreamException] on failure.
@ProviderType
public interface Streams {
    /// Names this node where a method takes a node.
    String LOCAL = "";
    /// Starts a reader at the oldest message that is kept.
    long FIRST = 0;
    /// Starts a reader after the newest message.
    long END = -1;
    /// The size limit of one payload, in bytes.
    int MAX_PAYLOAD = 256 << 10;
    /// The limit for the payloads of one [#publish] together, in bytes.
    int MAX_BATCH_BYTES = 1 << 20;
    /// The limit for the number of payloads of one [#publish].
    int MAX_BATCH_MESSAGES = 10_000;

    /// Creates a stream on this node, or changes its options. A lower limit deletes the messages that exceed it.
    void configure(String name, StreamOptions options);

    /// Appends messages to a stream on this node, and returns when they are synced to the disk. Concurrent calls share
    /// one sync. A missing stream is created with [StreamOptions#DEFAULT]. Readers never delay this call.
    ///
    /// @param payloads at least one
    /// @return the offset of the first message; the others follow it
    long publish(String name, List<byte[]> payloads);

    /// Opens a reader, which the caller closes.
    ///
    /// @param node the name or peer ID of a member, or [#LOCAL]
    /// @param offset of the first message to read, or [#FIRST] or [#END]
    StreamReader read(String node, String name, long offset);

    /// Lists the streams of a node, ordered by name.
    ///
    /// @param node the name or peer ID of a member, or [#LOCAL]
    List<StreamInfo> list(String node);

    /// Deletes a stream on this node with its messages. Its readers fail with `NOT_FOUND`.
    void remove(String name);
}
