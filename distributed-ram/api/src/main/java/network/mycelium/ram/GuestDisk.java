package network.mycelium.ram;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/// The disk of a guest: an image, and what the guest wrote over it. Thread-safe.
@ConsumerType
public interface GuestDisk {
    /// A part of a disk, in bytes.
    record Range(long offset, long length) {}

    /// Hears of each change, in order, before the guest hears that it was made. May block: the guest's writes wait.
    interface Changes {
        /// @param data valid during the call
        void written(long offset, ByteBuffer data) throws IOException;

        void zeroed(Range range) throws IOException;
    }

    long bytes();

    /// What differs from the image, in order.
    List<Range> changed();

    /// Fills the buffer from there.
    void read(long offset, ByteBuffer into) throws IOException;

    /// Tells all further changes to this one alone.
    void tell(Changes changes);

    /// Tells nobody any more.
    void tellNobody();
}
