package network.mycelium.containers.machines.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The first part of a conversation by NBD: client and server agree on the disk and on what both can do. It is the
/// "fixed newstyle" of the protocol's specification (NetworkBlockDevice/nbd, doc/proto.md).
record Handshake(Wire wire, long bytes) {
    private static final long MAGIC = 0x4e42444d41474943L;
    private static final long OPTION = 0x49484156454F5054L;
    private static final long REPLY = 0x3e889045565a9L;
    private static final int MOST_OPTION = 8192;

    /// NBD_FLAG_FIXED_NEWSTYLE and NBD_FLAG_NO_ZEROES; clients have the same.
    private static final int FLAGS = 3;
    private static final int NO_ZEROES = 2;
    /// It has flags, flushes, writes through, trims, writes zeros, and all connections see the same.
    private static final short TRANSMISSION = 1 | 1 << 2 | 1 << 3 | 1 << 5 | 1 << 6 | 1 << 8;

    private static final int EXPORT_NAME = 1;
    private static final int ABORT = 2;
    private static final int LIST = 3;
    private static final int INFO = 6;
    private static final int GO = 7;

    private static final int ACKNOWLEDGED = 1;
    private static final int SERVER = 2;
    private static final int INFORMATION = 3;
    private static final int UNSUPPORTED = 1 << 31 | 1;
    private static final int INVALID = 1 << 31 | 3;
    private static final int UNKNOWN = 1 << 31 | 6;

    private static final short INFO_EXPORT = 0;
    private static final short INFO_BLOCK_SIZE = 3;

    /// @return whether requests follow
    /// @throws IOException if the client does not keep to the protocol
    boolean hold() throws IOException {
        wire.send(ByteBuffer.allocate(18)
                .putLong(MAGIC)
                .putLong(OPTION)
                .putShort((short) FLAGS)
                .flip());
        int flags = wire.await(4).getInt();
        if ((flags & ~FLAGS) != 0) {
            throw new IOException("The NBD client sent flags that were not offered: %x".formatted(flags));
        }
        while (true) {
            ByteBuffer head = wire.await(16);
            if (head.getLong() != OPTION) {
                throw new IOException("Invalid NBD option: wrong magic number");
            }
            int option = head.getInt();
            int length = head.getInt();
            if (length < 0 || length > MOST_OPTION) {
                throw new IOException("NBD option %d has an invalid length of %d bytes".formatted(option, length));
            }
            byte[] data = new byte[length];
            wire.await(length).get(data);
            switch (option) {
                case EXPORT_NAME -> {
                    if (length > 0) {
                        throw new IOException(
                                "The NBD client requested a named export, but the only export has no name");
                    }
                    begin((flags & NO_ZEROES) != 0);
                    return true;
                }
                case ABORT -> {
                    reply(option, ACKNOWLEDGED, ByteBuffer.allocate(0));
                    return false;
                }
                case LIST -> list(length);
                case INFO, GO -> {
                    if (tell(option, ByteBuffer.wrap(data)) && option == GO) {
                        return true;
                    }
                }
                default -> refuse(option, UNSUPPORTED, "unsupported option");
            }
        }
    }

    private void begin(boolean brief) throws IOException {
        ByteBuffer export = ByteBuffer.allocate(brief ? 10 : 134);
        export.putLong(bytes).putShort(TRANSMISSION);
        wire.send(export.clear());
    }

    /// There is one disk, whose name is empty.
    private void list(int length) throws IOException {
        if (length > 0) {
            refuse(LIST, INVALID, "a list takes no data");
        } else {
            reply(LIST, SERVER, ByteBuffer.allocate(4));
            reply(LIST, ACKNOWLEDGED, ByteBuffer.allocate(0));
        }
    }

    /// @return whether the client asked for the disk that there is
    private boolean tell(int option, ByteBuffer data) throws IOException {
        if (data.remaining() < 6 || data.getInt(0) < 0 || data.getInt(0) > data.remaining() - 6) {
            refuse(option, INVALID, "expected an export name and a list of information types");
            return false;
        }
        if (data.getInt() != 0) {
            refuse(option, UNKNOWN, "the only export has no name");
            return false;
        }
        reply(
                option,
                INFORMATION,
                ByteBuffer.allocate(12)
                        .putShort(INFO_EXPORT)
                        .putLong(bytes)
                        .putShort(TRANSMISSION)
                        .flip());
        reply(
                option,
                INFORMATION,
                ByteBuffer.allocate(14)
                        .putShort(INFO_BLOCK_SIZE)
                        .putInt(1)
                        .putInt(BlockMap.BLOCK)
                        .putInt(NbdSession.MOST)
                        .flip());
        reply(option, ACKNOWLEDGED, ByteBuffer.allocate(0));
        return true;
    }

    private void refuse(int option, int type, String why) throws IOException {
        reply(option, type, StandardCharsets.UTF_8.encode(why));
    }

    private void reply(int option, int type, ByteBuffer data) throws IOException {
        wire.send(ByteBuffer.allocate(20 + data.remaining())
                .putLong(REPLY)
                .putInt(option)
                .putInt(type)
                .putInt(data.remaining())
                .put(data)
                .flip());
    }
}
