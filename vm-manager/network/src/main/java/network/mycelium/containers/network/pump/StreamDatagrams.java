package network.mycelium.containers.network.pump;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import network.mycelium.containers.network.ByteStream;

/// Datagrams to and from another node, each after its length as two bytes.
public final class StreamDatagrams implements Datagrams {
    private static final int LENGTH = 2;

    private final ByteStream stream;

    public StreamDatagrams(ByteStream stream) {
        this.stream = stream;
    }

    @Override
    public byte[] receive(Duration limit) throws IOException {
        stream.timeout(limit);
        byte[] length = new byte[LENGTH];
        int first;
        try {
            first = stream.read(length, 0, LENGTH);
        } catch (SocketTimeoutException e) {
            return null;
        }
        if (first < 0) {
            throw new EOFException("The other node closed the datagram stream");
        }
        fill(length, first);
        int size = (length[0] & 0xff) << Byte.SIZE | length[1] & 0xff;
        if (size > MAX) {
            throw new IOException("A datagram of %d bytes exceeds the limit of %d".formatted(size, MAX));
        }
        byte[] datagram = new byte[size];
        fill(datagram, 0);
        return datagram;
    }

    private void fill(byte[] buffer, int from) throws IOException {
        for (int have = from; have < buffer.length; ) {
            int n = stream.read(buffer, have, buffer.length - have);
            if (n < 0) {
                throw new EOFException("Truncated datagram");
            }
            have += n;
        }
    }

    @Override
    public void send(byte[] datagram) throws IOException {
        byte[] framed = new byte[LENGTH + datagram.length];
        framed[0] = (byte) (datagram.length >>> Byte.SIZE);
        framed[1] = (byte) datagram.length;
        System.arraycopy(datagram, 0, framed, LENGTH, datagram.length);
        stream.write(framed, 0, framed.length);
    }

    @Override
    public void close() {
        stream.close();
    }

    @Override
    public void reset() {
        stream.reset();
    }
}
