package network.mycelium.containers.machines.link;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// The Ethernet of one virtual machine, on which there is nobody but its node. For one thread at a time.
final class Segment {
    static final int HEADER = 14;
    /// The node's MAC address is the same on all nodes, so a VM need not learn it again when it moves.
    private static final long NODE = 0x026d_6e6f_6465L;

    private static final long ALL = 0xffff_ffff_ffffL;
    private static final short IP = 0x0800;
    private static final short ARP = 0x0806;
    private static final int UDP_HEADER = 8;

    private final Lease lease;
    private final Dhcp dhcp;
    private final GuestPresence presence = new GuestPresence();
    private final int own;
    private final Consumer<ByteBuffer> machine;
    private final Consumer<ByteBuffer> outward;

    /// @param machine takes frames for the machine
    /// @param outward takes packets that the machine sends to others; they are valid during the call
    Segment(Lease lease, Consumer<ByteBuffer> machine, Consumer<ByteBuffer> outward) {
        this.lease = lease;
        this.dhcp = new Dhcp(lease);
        this.own = Packet.number(lease.address());
        this.machine = machine;
        this.outward = outward;
    }

    private static long card(ByteBuffer frame, int at) {
        return (frame.getShort(at) & 0xffffL) << 32 | frame.getInt(at + 2) & 0xffffffffL;
    }

    private static ByteBuffer card(ByteBuffer frame, long card) {
        return frame.putShort((short) (card >> 32)).putInt((int) card);
    }

    GuestPresence presence() {
        return presence;
    }

    /// Sends an ARP request for the guest's address. Thread-safe.
    void probe() {
        ByteBuffer request = ByteBuffer.allocate(HEADER + 28);
        card(card(request, lease.hardware()), NODE).putShort(ARP);
        card(request.putLong(0x0001_0800_0604_0001L), NODE).putInt(Packet.number(lease.router()));
        card(request, 0L).putInt(own);
        machine.accept(request.flip());
    }

    /// Writes what stands before a packet to the machine.
    void head(ByteBuffer frame) {
        card(card(frame, lease.hardware()), NODE).putShort(IP);
    }

    /// @return whether the frame was for this node and right; others are dropped
    boolean take(ByteBuffer frame) {
        int at = frame.position();
        if (frame.remaining() < HEADER) {
            return false;
        }
        long to = card(frame, at);
        if (to != NODE && to != ALL) {
            return false;
        }
        short type = frame.getShort(at + 12);
        frame.position(at + HEADER);
        return type == ARP ? arp(frame) : type == IP && packet(frame, to == ALL);
    }

    /// Says that this node has each address but the machine's own.
    private boolean arp(ByteBuffer question) {
        int at = question.position();
        if (question.remaining() >= 28
                && question.getLong(at) == 0x0001_0800_0604_0002L
                && question.getInt(at + 14) == own) {
            presence.responded();
            return true;
        }
        if (question.remaining() < 28 || question.getLong(at) != 0x0001_0800_0604_0001L) {
            return false;
        }
        int wanted = question.getInt(at + 24);
        if (wanted != own) {
            long card = card(question, at + 8);
            ByteBuffer answer = ByteBuffer.allocate(HEADER + 28);
            card(card(answer, card), NODE).putShort(ARP);
            card(answer.putLong(0x0001_0800_0604_0002L), NODE).putInt(wanted);
            card(answer, card).putInt(question.getInt(at + 14));
            machine.accept(answer.flip());
        }
        return true;
    }

    private boolean packet(ByteBuffer packet, boolean all) {
        if (!Packet.whole(packet)) {
            return false;
        }
        int to = Packet.destination(packet);
        int header = Packet.header(packet);
        if (Packet.protocol(packet) == Packet.UDP
                && packet.remaining() >= header + UDP_HEADER
                && (to == -1 || to == Packet.number(lease.router()))
                && packet.getShort(packet.position() + header + 2) == Dhcp.SERVER) {
            return dhcp(packet.slice(packet.position() + header, packet.remaining() - header));
        }
        if (all || Packet.source(packet) != own || to == own || Packet.many(to)) {
            return false;
        }
        outward.accept(packet);
        return true;
    }

    private boolean dhcp(ByteBuffer datagram) {
        var answer = dhcp.answer(datagram.position(UDP_HEADER));
        if (answer.isEmpty()) {
            return false;
        }
        presence.leased(Dhcp.isFromFirmware(datagram.position(UDP_HEADER)));
        // A machine that has no address yet hears what is for all.
        int using = answer.get().getInt(12);
        int length = UDP_HEADER + answer.get().remaining();
        ByteBuffer frame = ByteBuffer.allocate(HEADER + Packet.HEADER + length);
        card(card(frame, using == 0 ? ALL : card(answer.get(), 28)), NODE).putShort(IP);
        int at = HEADER + Packet.HEADER;
        frame.putShort(at, Dhcp.SERVER)
                .putShort(at + 2, Dhcp.CLIENT)
                .putShort(at + 4, (short) length)
                .put(at + UDP_HEADER, answer.get(), 0, length - UDP_HEADER);
        Packet.address(frame, Packet.UDP, Packet.number(lease.router()), using == 0 ? -1 : using);
        machine.accept(frame.rewind());
        return true;
    }
}
