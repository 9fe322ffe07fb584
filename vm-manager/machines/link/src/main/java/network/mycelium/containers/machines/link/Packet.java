package network.mycelium.containers.machines.link;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// What stands in packets of IPv4 (RFC 791), and the error that answers large ones (RFC 1191). A packet is what a
/// buffer has between its position and its limit.
final class Packet {
    static final int HEADER = 20;
    static final int LARGEST = 65_535;
    static final byte UDP = 17;
    private static final byte TCP = 6;
    private static final int ACK = 0x10;
    private static final byte ICMP = 1;
    /// The one question of ICMP that an error may answer.
    private static final byte ECHO = 8;
    /// Its type, and its code.
    private static final short TOO_LARGE = 0x0304;

    private static final byte HOPS = 64;
    /// How much of a packet its error has, so that all fits into the smallest that everybody takes.
    private static final int QUOTED = 540;

    private Packet() {}

    static int number(InetAddress address) {
        return ByteBuffer.wrap(address.getAddress()).getInt();
    }

    static InetAddress address(int number) {
        try {
            return InetAddress.getByAddress(
                    ByteBuffer.allocate(4).putInt(number).array());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("An IPv4 address has four bytes", e);
        }
    }

    /// Whether it is whole; what follows it is cut off then.
    static boolean whole(ByteBuffer packet) {
        int at = packet.position();
        if (packet.remaining() < HEADER || packet.get(at) >> 4 != 4) {
            return false;
        }
        int length = packet.getShort(at + 2) & 0xffff;
        if (header(packet) < HEADER || length < header(packet) || length > packet.remaining()) {
            return false;
        }
        packet.limit(at + length);
        return true;
    }

    static int header(ByteBuffer packet) {
        return (packet.get(packet.position()) & 15) * 4;
    }

    static byte protocol(ByteBuffer packet) {
        return packet.get(packet.position() + 9);
    }

    static int source(ByteBuffer packet) {
        return packet.getInt(packet.position() + 12);
    }

    static int destination(ByteBuffer packet) {
        return packet.getInt(packet.position() + 16);
    }

    /// Whether it is a whole TCP segment with an acknowledgement, which cannot open a connection.
    static boolean continuesTcp(ByteBuffer packet) {
        int flags = header(packet) + 13;
        return protocol(packet) == TCP
                && (packet.getShort(packet.position() + 6) & 0x3fff) == 0
                && flags < packet.remaining()
                && (packet.get(packet.position() + flags) & ACK) != 0;
    }

    /// Whether it is for many: nobody takes such packets on behalf of others.
    static boolean many(int address) {
        return address >>> 28 >= 14;
    }

    /// Counts one more node that it passes.
    ///
    /// @return whether the packet may be forwarded
    static boolean hop(ByteBuffer packet) {
        int at = packet.position();
        int hops = packet.get(at + 8) & 0xff;
        if (hops <= 1) {
            return false;
        }
        packet.put(at + 8, (byte) (hops - 1));
        packet.putShort(at + 10, (short) 0);
        packet.putShort(at + 10, sum(packet, at, header(packet), 0));
        return true;
    }

    /// The checksum of the internet protocols (RFC 1071).
    ///
    /// @param begin what was added up before
    static short sum(ByteBuffer bytes, int from, int length, long begin) {
        long sum = begin;
        for (int i = 0; i + 1 < length; i += 2) {
            sum += bytes.getShort(from + i) & 0xffff;
        }
        if (length % 2 == 1) {
            sum += (bytes.get(from + length - 1) & 0xff) << 8;
        }
        while (sum >>> 16 != 0) {
            sum = (sum & 0xffff) + (sum >>> 16);
        }
        return (short) ~sum;
    }

    /// Writes a header before the content of a packet.
    ///
    /// @param packet with room for the header at its position
    static ByteBuffer address(ByteBuffer packet, byte protocol, int from, int to) {
        int at = packet.position();
        packet.putInt(at, 0x45 << 24 | packet.remaining());
        packet.putInt(at + 4, 0);
        packet.putInt(at + 8, HOPS << 24 | protocol << 16);
        packet.putInt(at + 12, from);
        packet.putInt(at + 16, to);
        packet.putShort(at + 10, sum(packet, at, HEADER, 0));
        return packet;
    }

    /// Tells who sent a packet how large it may be.
    ///
    /// @return empty if no error may answer it: it is one itself, or a later part of a packet
    static Optional<ByteBuffer> tooLarge(ByteBuffer packet, int most) {
        int at = packet.position();
        boolean later = (packet.getShort(at + 6) & 0x1fff) != 0;
        boolean error = protocol(packet) == ICMP
                && (packet.remaining() <= header(packet) || packet.get(at + header(packet)) != ECHO);
        if (later || error || many(destination(packet))) {
            return Optional.empty();
        }
        int quoted = Math.min(packet.remaining(), QUOTED);
        ByteBuffer answer = ByteBuffer.allocate(HEADER + 8 + quoted);
        answer.putShort(HEADER, TOO_LARGE).putInt(HEADER + 4, most).put(HEADER + 8, packet, at, quoted);
        answer.putShort(HEADER + 2, sum(answer, HEADER, 8 + quoted, 0));
        return Optional.of(address(answer, ICMP, destination(packet), source(packet)));
    }
}
