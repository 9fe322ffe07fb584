package network.mycelium.telemetry.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Optional;

/// The packets of MQTT 3.1.1 that a subscriber sends.
final class Packets {
    static final int CONNACK = 0x20;
    static final int PUBLISH = 0x30;
    static final int RETAIN = 0x01;
    static final int SUBACK = 0x90;
    static final int PINGRESP = 0xd0;

    private static final int CONNECT = 0x10;
    private static final int SUBSCRIBE = 0x82;
    private static final int PINGREQ = 0xc0;
    private static final int PROTOCOL_LEVEL = 4;
    private static final int CLEAN_SESSION = 0x02;
    private static final int HAS_PASSWORD = 0x40;
    private static final int HAS_USER = 0x80;

    private Packets() {}

    /// @param user empty for an anonymous client
    static byte[] connect(String clientId, int keepAliveSeconds, String user, Optional<String> password) {
        var body = new ByteArrayOutputStream();
        string(body, "MQTT");
        body.write(PROTOCOL_LEVEL);
        body.write(CLEAN_SESSION | (user.isEmpty() ? 0 : HAS_USER) | (password.isEmpty() ? 0 : HAS_PASSWORD));
        twoBytes(body, keepAliveSeconds);
        string(body, clientId);
        if (!user.isEmpty()) {
            string(body, user);
        }
        password.ifPresent(text -> string(body, text));
        return packet(CONNECT, body);
    }

    /// With QoS 0. In a clean session a higher one adds acknowledgements, and no message survives a reconnect anyway.
    static byte[] subscribe(String filter) {
        var body = new ByteArrayOutputStream();
        twoBytes(body, 1);
        string(body, filter);
        body.write(0);
        return packet(SUBSCRIBE, body);
    }

    static byte[] ping() {
        return packet(PINGREQ, new ByteArrayOutputStream());
    }

    /// Reads the length that follows a packet's first byte.
    static int remainingLength(DataInputStream in) throws IOException {
        int length = 0;
        for (int shift = 0; shift < 28; shift += 7) {
            int next = in.readUnsignedByte();
            length |= (next & 0x7f) << shift;
            if (next < 0x80) {
                return length;
            }
        }
        throw new ProtocolException("the broker sent an invalid packet length");
    }

    private static byte[] packet(int header, ByteArrayOutputStream body) {
        var packet = new ByteArrayOutputStream();
        packet.write(header);
        int rest = body.size();
        for (; rest >= 0x80; rest >>= 7) {
            packet.write(rest | 0x80);
        }
        packet.write(rest);
        packet.writeBytes(body.toByteArray());
        return packet.toByteArray();
    }

    private static void string(ByteArrayOutputStream out, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        twoBytes(out, bytes.length);
        out.writeBytes(bytes);
    }

    private static void twoBytes(ByteArrayOutputStream out, int value) {
        out.write(value >> 8);
        out.write(value);
    }
}
