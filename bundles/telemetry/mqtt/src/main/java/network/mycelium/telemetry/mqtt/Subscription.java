package network.mycelium.telemetry.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import network.mycelium.telemetry.sensor.SensorListener;
import network.mycelium.telemetry.sensor.SensorSource;

/// One MQTT 3.1.1 session that subscribes to one filter. It holds at most one payload of limited size in memory.
final class Subscription {
    private static final int SUBSCRIPTION_REFUSED = 0x80;

    private final Socket socket;
    private final TopicFilter filter;
    private final SensorListener listener;

    Subscription(Socket socket, TopicFilter filter, SensorListener listener) {
        this.socket = socket;
        this.filter = filter;
        this.listener = listener;
    }

    /// Ends only with an exception.
    void run(SensorSource source, Duration pingPeriod) throws IOException {
        logIn(source, pingPeriod);
        socket.getOutputStream().write(Packets.subscribe(filter.text));
        var in = new DataInputStream(new BufferedInputStream(new KeepAliveInput(socket, pingPeriod)));
        while (true) {
            int header = in.readUnsignedByte();
            int length = Packets.remainingLength(in);
            if ((header & ~Packets.RETAIN) == Packets.PUBLISH) {
                message(in, length, (header & Packets.RETAIN) != 0);
            } else if (header == Packets.SUBACK && length == 3) {
                in.skipNBytes(2);
                if (in.readUnsignedByte() == SUBSCRIPTION_REFUSED) {
                    throw new ProtocolException("the broker refused the subscription; check its access rules");
                }
                listener.connected();
            } else if (header != Packets.PINGRESP || length != 0) {
                throw new ProtocolException("the broker sent an unexpected packet 0x%02x".formatted(header));
            }
        }
    }

    private void logIn(SensorSource source, Duration pingPeriod) throws IOException {
        // Every broker accepts 23 letters and digits. A broker disconnects a client whose ID another one uses.
        String id = "mycelium"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), 15);
        int keepAlive = (int) Math.max(1, pingPeriod.multipliedBy(2).toSeconds());
        socket.getOutputStream().write(Packets.connect(id, keepAlive, source.setting("user"), source.secret()));
        var in = new DataInputStream(socket.getInputStream());
        if (in.readUnsignedByte() != Packets.CONNACK || in.readUnsignedByte() != 2) {
            throw new ProtocolException("the response is not MQTT; check the port, and whether it requires TLS");
        }
        int code = in.readUnsignedShort() & 0xff;
        if (code != 0) {
            throw new ProtocolException(
                    switch (code) {
                        case 1 -> "the broker does not support MQTT 3.1.1";
                        case 2 -> "the broker refused the client ID";
                        case 3 -> "the broker is unavailable";
                        case 4, 5 -> "the broker refused the login; check --user and --secret";
                        default -> "the broker refused the connection with code " + code;
                    });
        }
    }

    private void message(DataInputStream in, int length, boolean retained) throws IOException {
        int topicLength = length < 2 ? 0 : in.readUnsignedShort();
        int payloadLength = length - 2 - topicLength;
        if (payloadLength < 0) {
            throw new ProtocolException("the broker sent a message that is shorter than its topic");
        }
        String topic = new String(bytes(in, topicLength), UTF_8);
        byte[] payload = bytes(in, Math.min(payloadLength, SensorListener.MAX_PAYLOAD + 1));
        in.skipNBytes(payloadLength - payload.length);
        String device = filter.device(topic).orElse(null);
        if (device == null) {
            listener.refused(topic, "its topic does not match the filter");
        } else if (retained) {
            listener.retained(device, payload);
        } else {
            listener.received(device, payload);
        }
    }

    private static byte[] bytes(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }
}
