package network.mycelium.ram.core.epoch;

import java.nio.ByteBuffer;

/// What a part carries, in memory that is given back.
public interface Payload {
    /// From position to limit; the reader must change neither.
    ByteBuffer bytes();

    /// Gives the memory back. Called once.
    default void free() {}
}
