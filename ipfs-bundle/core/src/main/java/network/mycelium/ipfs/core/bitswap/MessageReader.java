package network.mycelium.ipfs.core.bitswap;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.wire.ProtoReader;

/// Reads one message as it comes, so that a block lies in memory once, and what nobody asked for not at all.
public final class MessageReader {
    /// Wants of one message; those behind them are passed over, for nobody remembers so many.
    static final int MAX_WANTS = 4_096;
    /// Blocks and presences of one message.
    static final int MAX_ITEMS = 16_384;

    private static final int MAX_SMALL = 512;
    private static final int MAX_PREFIX = 64;

    private final InputStream in;
    private final boolean takesBlocks;

    private final List<Want> wants = new ArrayList<>();
    private final List<Payload> blocks = new ArrayList<>();
    private final List<Presence> presences = new ArrayList<>();
    private boolean full;
    private int pendingBytes;

    /// Bytes of the message that are not read yet.
    private int left;

    private MessageReader(InputStream in, int length, boolean takesBlocks) {
        this.in = in;
        this.left = length;
        this.takesBlocks = takesBlocks;
    }

    /// @param length of the message, which stands before it
    /// @param takesBlocks whether to take blocks; they are passed over otherwise
    /// @throws IOException if the stream fails or ends
    /// @throws IllegalArgumentException if this is no message, or more than the bounds allow
    public static Message read(InputStream in, int length, boolean takesBlocks) throws IOException {
        if (length > Message.MAX) {
            throw new IllegalArgumentException(
                    "A message of %d bytes exceeds the limit of %d".formatted(length, Message.MAX));
        }
        return new MessageReader(in, length, takesBlocks).message();
    }

    private Message message() throws IOException {
        while (left > 0) {
            int key = key();
            switch (key >>> 3) {
                case 1 -> wantlist(end(key));
                case 2 -> add(new byte[0], data(key));
                case 3 -> payload(end(key));
                case 4 -> presences.add(presence(new ProtoReader(bytes(length(key, MAX_SMALL)))));
                case 5 -> pendingBytes = (int) number(key);
                default -> skip(key);
            }
            if (blocks.size() + presences.size() > MAX_ITEMS) {
                throw new IllegalArgumentException("A message has more than %d entries".formatted(MAX_ITEMS));
            }
        }
        return new Message(wants, full, blocks, presences, pendingBytes);
    }

    /// @param end how much is left of the message behind it
    private void wantlist(int end) throws IOException {
        while (left > end) {
            int key = key();
            switch (key >>> 3) {
                case 1 -> {
                    int length = length(key, MAX_SMALL);
                    if (wants.size() < MAX_WANTS) {
                        wants.add(want(new ProtoReader(bytes(length))));
                    } else {
                        pass(length);
                    }
                }
                case 2 -> full = number(key) != 0;
                default -> skip(key);
            }
        }
        checkEnd(end);
    }

    private static Want want(ProtoReader in) {
        Cid cid = null;
        int priority = 0;
        boolean cancel = false;
        Want.Type type = Want.Type.BLOCK;
        boolean sendDontHave = false;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> cid = Cid.parse(in.bytes());
                case 2 -> priority = (int) in.varint();
                case 3 -> cancel = in.varint() != 0;
                case 4 -> type = oneOf(in.varint()) ? Want.Type.HAVE : Want.Type.BLOCK;
                case 5 -> sendDontHave = in.varint() != 0;
                default -> {}
            }
        }
        return new Want(named(cid), priority, cancel, type, sendDontHave);
    }

    private static Presence presence(ProtoReader in) {
        Cid cid = null;
        boolean here = true;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> cid = Cid.parse(in.bytes());
                case 2 -> here = !oneOf(in.varint());
                default -> {}
            }
        }
        return new Presence(named(cid), here);
    }

    /// @return whether an enumeration of two values has the second one
    private static boolean oneOf(long value) {
        if ((int) value != 0 && (int) value != 1) {
            throw new IllegalArgumentException("A message has the unknown type %d".formatted((int) value));
        }
        return (int) value == 1;
    }

    private static Cid named(Cid cid) {
        if (cid == null) {
            throw new IllegalArgumentException("A message has an entry without a CID");
        }
        return cid;
    }

    private void payload(int end) throws IOException {
        byte[] prefix = new byte[0];
        byte[] data = new byte[0];
        while (left > end) {
            int key = key();
            switch (key >>> 3) {
                case 1 -> prefix = bytes(length(key, MAX_PREFIX));
                case 2 -> data = data(key);
                default -> skip(key);
            }
        }
        checkEnd(end);
        if (prefix.length == 0) {
            throw new IllegalArgumentException("A block has no CID prefix");
        }
        add(prefix, data);
    }

    private void add(byte[] prefix, byte[] data) {
        if (takesBlocks) {
            blocks.add(new Payload(prefix, data));
        }
    }

    private byte[] data(int key) throws IOException {
        int length = length(key, Block.MAX);
        if (takesBlocks) {
            return bytes(length);
        }
        pass(length);
        return new byte[0];
    }

    /// How much is left of the message behind the message that begins here.
    private int end(int key) throws IOException {
        int length = length(key, Message.MAX);
        return left - length;
    }

    private void checkEnd(int end) {
        if (left != end) {
            throw new IllegalArgumentException("A nested message is truncated");
        }
    }

    private int key() throws IOException {
        long key = varint();
        if (key >>> 3 == 0 || key >>> 3 > 0x1fffffff) {
            throw new IllegalArgumentException("A message has the invalid field number " + (key >>> 3));
        }
        return (int) key;
    }

    private long number(int key) throws IOException {
        need(key, 0);
        return varint();
    }

    /// The length of a field, which is at most so much and never more than what is left.
    private int length(int key, int limit) throws IOException {
        need(key, 2);
        long length = varint();
        if (length < 0 || length > left || length > limit) {
            throw new IllegalArgumentException("A message has a field of %d bytes; %d are left, and the limit is %d"
                    .formatted(length, left, limit));
        }
        return (int) length;
    }

    private static void need(int key, int type) {
        if ((key & 7) != type) {
            throw new IllegalArgumentException(
                    "A message has a field of wire type %d; expected %d".formatted(key & 7, type));
        }
    }

    private long varint() throws IOException {
        long value = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            if (left == 0) {
                throw new IllegalArgumentException("A message is truncated");
            }
            int b = in.read();
            if (b < 0) {
                throw new EOFException("The stream ends inside a message");
            }
            left--;
            value |= (long) (b & 0x7f) << shift;
            if (b < 0x80) {
                return value;
            }
        }
        throw new IllegalArgumentException("A message has a varint of more than ten bytes");
    }

    private byte[] bytes(int length) throws IOException {
        byte[] bytes = new byte[length];
        if (in.readNBytes(bytes, 0, length) < length) {
            throw new EOFException("The stream ends inside a message");
        }
        left -= length;
        return bytes;
    }

    private void skip(int key) throws IOException {
        switch (key & 7) {
            case 0 -> varint();
            case 1 -> pass(8);
            case 2 -> pass(length(key, Message.MAX));
            case 5 -> pass(4);
            default -> throw new IllegalArgumentException("A message has the unknown wire type " + (key & 7));
        }
    }

    private void pass(int bytes) throws IOException {
        if (bytes > left) {
            throw new IllegalArgumentException("A message is truncated");
        }
        in.skipNBytes(bytes);
        left -= bytes;
    }
}
