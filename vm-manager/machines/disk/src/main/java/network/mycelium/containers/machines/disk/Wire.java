package network.mycelium.containers.machines.disk;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/// One end of a connection, of which whole pieces are read. For one thread that reads, and one at a time that writes.
record Wire(SocketChannel channel, ByteBuffer in) {
    /// @param most how large the largest piece may be
    static Wire of(SocketChannel channel, int most) {
        return new Wire(channel, ByteBuffer.allocateDirect(most).limit(0));
    }

    /// Waits until so many bytes are there, and perhaps more.
    ///
    /// @return from which they are taken
    ByteBuffer await(int bytes) throws IOException {
        if (in.remaining() < bytes) {
            in.compact();
            try {
                while (in.position() < bytes) {
                    if (channel.read(in) < 0) {
                        throw new EOFException("The connection ended");
                    }
                }
            } finally {
                in.flip();
            }
        }
        return in;
    }

    void skip(long bytes) throws IOException {
        for (long left = bytes; left > 0; ) {
            ByteBuffer some = await(1);
            int length = (int) Math.min(left, some.remaining());
            some.position(some.position() + length);
            left -= length;
        }
    }

    void send(ByteBuffer out) throws IOException {
        while (out.hasRemaining()) {
            channel.write(out);
        }
    }
}
