package network.mycelium.telemetry.mqtt;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import network.mycelium.telemetry.core.tls.CertificateAuthorities;
import network.mycelium.telemetry.sensor.SensorDriver;
import network.mycelium.telemetry.sensor.SensorListener;
import network.mycelium.telemetry.sensor.SensorSource;
import org.osgi.service.component.annotations.Component;

/// Subscribes to a broker. Its settings are `url`, `topic`, `user` and `ca`.
@Component
public final class MqttDriver implements SensorDriver {
    private static final int MAX_USER = 1024;

    private final Duration period;

    public MqttDriver() {
        this(Duration.ofSeconds(15));
    }

    /// @param period between two pings, and the timeout of each step of connecting
    MqttDriver(Duration period) {
        this.period = period;
    }

    @Override
    public String type() {
        return "mqtt";
    }

    @Override
    public void check(SensorSource source) {
        BrokerAddress broker = BrokerAddress.parse(source.setting("url"));
        var _ = new TopicFilter(source.setting("topic"));
        String user = source.setting("user");
        if (user.length() > MAX_USER || user.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "Invalid --user: expected at most %d characters, and no control characters.".formatted(MAX_USER));
        }
        if (!source.setting("ca").isEmpty()) {
            if (!broker.tls()) {
                throw new IllegalArgumentException("The option --ca-file requires a broker with tls://.");
            }
            try {
                CertificateAuthorities.sockets(source.setting("ca"));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("Invalid --ca-file: " + e.getMessage(), e);
            }
        }
    }

    @Override
    public void read(SensorSource source, SensorListener listener) throws IOException, InterruptedException {
        BrokerAddress broker = BrokerAddress.parse(source.setting("url"));
        var filter = new TopicFilter(source.setting("topic"));
        // Only the plain socket is closed, because closing TLS waits for a broker that may be gone.
        try (var plain = new Socket()) {
            plain.connect(new InetSocketAddress(broker.host(), broker.port()), (int) period.toMillis());
            plain.setSoTimeout((int) period.toMillis());
            Socket socket = broker.tls() ? secure(plain, broker, source.setting("ca")) : plain;
            new Subscription(socket, filter, listener).run(source, period);
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new IOException(broker + ": " + reason(e), e);
        }
    }

    private static Socket secure(Socket plain, BrokerAddress broker, String authorities) throws IOException {
        var socket = (SSLSocket)
                CertificateAuthorities.sockets(authorities).createSocket(plain, broker.host(), broker.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private static String reason(IOException failure) {
        return switch (failure) {
            case UnknownHostException _ -> "the host is unknown";
            case SocketTimeoutException _ -> "the broker does not respond";
            case EOFException _ -> "the broker closed the connection";
            case SSLException e
            when e.getCause() instanceof CertificateException cause ->
                "the broker's certificate is not trusted; check the host name and --ca-file: " + cause.getMessage();
            case SSLException e -> "TLS failed: " + e.getMessage();
            default -> failure.getMessage();
        };
    }
}
