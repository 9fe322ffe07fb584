package network.mycelium.containers.machines.link;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Answers a machine that asks for its address (RFC 2131, options of RFC 2132). There is one address for it, so nothing
/// is remembered: the next node answers alike.
record Dhcp(Lease lease) {
    static final short SERVER = 67;
    static final short CLIENT = 68;

    private static final int COOKIE = 0x63825363;
    private static final int OPTIONS = 240;
    /// Old clients take nothing smaller.
    private static final int SMALLEST = 300;

    private static final int SECONDS = 86_400;

    private static final byte DISCOVER = 1;
    private static final byte OFFER = 2;
    private static final byte REQUEST = 3;
    private static final byte ACKNOWLEDGE = 5;
    private static final byte REFUSE = 6;
    private static final byte INFORM = 8;

    private static final byte REQUESTED = 50;
    private static final byte TYPE = 53;
    private static final byte SERVER_ID = 54;
    private static final byte ARCHITECTURE = 93;
    private static final byte END = (byte) 255;

    /// @param message of the client, without the headers below
    Optional<ByteBuffer> answer(ByteBuffer message) {
        int at = message.position();
        if (message.remaining() < OPTIONS
                || message.getInt(at) >>> 8 != 0x010106
                || message.getInt(at + OPTIONS - 4) != COOKIE) {
            return Optional.empty();
        }
        Map<Byte, ByteBuffer> options = options(message.slice(at + OPTIONS, message.remaining() - OPTIONS));
        ByteBuffer type = options.get(TYPE);
        if (type == null || type.remaining() != 1 || number(options, SERVER_ID, router()) != router()) {
            return Optional.empty();
        }
        int own = Packet.number(lease.address());
        int using = message.getInt(at + 12);
        return switch (type.get(0)) {
            case DISCOVER -> Optional.of(reply(message, OFFER, own));
            case REQUEST ->
                number(options, REQUESTED, using) == own
                        ? Optional.of(reply(message, ACKNOWLEDGE, own))
                        : Optional.of(reply(message, REFUSE, 0));
            case INFORM -> Optional.of(reply(message, ACKNOWLEDGE, 0));
            default -> Optional.empty();
        };
    }

    /// Whether a valid message is from firmware that tries a network boot.
    static boolean isFromFirmware(ByteBuffer message) {
        return options(message.slice(message.position() + OPTIONS, message.remaining() - OPTIONS))
                .containsKey(ARCHITECTURE);
    }

    private int router() {
        return Packet.number(lease.router());
    }

    private static Map<Byte, ByteBuffer> options(ByteBuffer from) {
        Map<Byte, ByteBuffer> options = new HashMap<>();
        while (from.hasRemaining()) {
            byte code = from.get();
            if (code == END) {
                break;
            }
            if (code != 0) {
                int length = from.hasRemaining() ? from.get() & 0xff : 0;
                int rest = Math.min(length, from.remaining());
                options.put(code, from.slice(from.position(), rest));
                from.position(from.position() + rest);
            }
        }
        return options;
    }

    private static int number(Map<Byte, ByteBuffer> options, byte code, int otherwise) {
        ByteBuffer value = options.get(code);
        return value == null || value.remaining() != 4 ? otherwise : value.getInt(0);
    }

    private ByteBuffer reply(ByteBuffer question, byte type, int address) {
        byte[] name = lease.hostName().getBytes(US_ASCII);
        ByteBuffer reply = ByteBuffer.allocate(OPTIONS + 64 + name.length);
        int at = question.position();
        reply.put(0, question, at, 44);
        reply.put(0, (byte) 2).put(3, (byte) 0).putInt(16, address).putInt(20, router());
        reply.position(OPTIONS - 4).putInt(COOKIE);
        reply.put(TYPE).put((byte) 1).put(type);
        option(reply, SERVER_ID, router());
        if (type == REFUSE) {
            // The address that it uses is not its own.
            reply.putInt(12, 0);
        } else {
            option(reply, (byte) 1, -1 << 32 - lease.prefix());
            option(reply, (byte) 3, router());
            option(reply, (byte) 6, Packet.number(lease.nameServer()));
            reply.put((byte) 12).put((byte) name.length).put(name);
            reply.put((byte) 26).put((byte) 2).putShort((short) lease.mtu());
        }
        if (address != 0) {
            option(reply, (byte) 51, SECONDS);
        }
        reply.put(END);
        return reply.flip().limit(Math.max(SMALLEST, reply.limit()));
    }

    private static void option(ByteBuffer reply, byte code, int value) {
        reply.put(code).put((byte) 4).putInt(value);
    }
}
