package network.mycelium.ram.provider.path;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.ram.core.message.Codec;
import network.mycelium.ram.core.message.Opening;
import network.mycelium.ram.core.message.Opening.Join;
import network.mycelium.wire.Delimited;

/// A stream between the two nodes of a guest, straight or by a node between, which can then read nothing. One thread
/// may read while another writes.
public final class Line implements AutoCloseable {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int SALT = 16;

    private final Stream stream;
    /// Null where nobody is between, as all below.
    private final Seal out;
    /// Null until the backup's salt has come, too.
    private Seal in;

    private final byte[] key;
    private final byte[] salt;

    private Line(Stream stream, Seal out, Seal in, byte[] key, byte[] salt) {
        this.stream = stream;
        this.out = out;
        this.in = in;
        this.key = key;
        this.salt = salt;
    }

    private static Line straight(Stream stream) {
        return new Line(stream, null, null, null, null);
    }

    private static byte[] random() {
        var salt = new byte[SALT];
        RANDOM.nextBytes(salt);
        return salt;
    }

    /// The backup's end. A relay could replay the opening of a stream, so the backup uses its own salt for what it
    /// sends, and sends that salt first.
    ///
    /// @param key of the session
    /// @param salt with which the stream was opened; empty if it is straight
    public static Line accept(Stream stream, byte[] key, byte[] salt) throws IOException {
        if (salt.length == 0) {
            return straight(stream);
        }
        byte[] own = random();
        stream.write(own, 0, SALT);
        return new Line(stream, new Seal(key, 1, salt, own), new Seal(key, 0, salt), key, salt);
    }

    /// The primary's end.
    ///
    /// @param salt with which it opened the stream
    static Line sealed(Stream stream, byte[] key, byte[] salt) {
        return new Line(stream, new Seal(key, 0, salt), null, key, salt);
    }

    /// Opens one for pieces.
    ///
    /// @param by the backup itself, or who is between
    static Line open(Host host, Target target, PeerId by) throws IOException {
        boolean isStraight = by.equals(target.backup());
        byte[] salt = isStraight ? new byte[0] : random();
        var join = new Join(target.session(), salt);
        Stream stream = host.open(by, Opening.PROTOCOL);
        Delimited.write(stream, Codec.encode(isStraight ? join : new Opening.Relay(target.backup(), join)));
        return isStraight ? straight(stream) : sealed(stream, target.key(), salt);
    }

    /// @param frame a message after its length
    void write(ByteBuffer frame) throws IOException {
        ByteBuffer whole = out == null ? frame : out.seal(frame);
        stream.write(whole.array(), whole.arrayOffset() + whole.position(), whole.remaining());
    }

    public void write(byte[] message) throws IOException {
        write(ByteBuffer.wrap(Delimited.frame(message)));
    }

    /// @param into gets the next message from its beginning
    /// @return how long it is; less than 0 at the end of the stream
    public int read(byte[] into) throws IOException {
        if (out != null && in == null) {
            byte[] its = stream.input().readNBytes(SALT);
            if (its.length < SALT) {
                return -1;
            }
            in = new Seal(key, 1, salt, its);
        }
        int size = Delimited.size(stream.input(), into.length);
        if (size < 0 || stream.input().readNBytes(into, 0, size) < size) {
            return -1;
        }
        return in == null ? size : in.open(into, size);
    }

    void timeout(Duration limit) {
        stream.timeout(limit);
    }

    void reset() {
        stream.reset();
    }

    @Override
    public void close() {
        stream.close();
    }
}
