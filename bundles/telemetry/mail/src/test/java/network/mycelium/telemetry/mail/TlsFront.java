package network.mycelium.telemetry.mail;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Adds STARTTLS or implicit TLS to a plain mail server, because GreenMail has no STARTTLS.
final class TlsFront implements AutoCloseable {
    /// A self-signed certificate with its key.
    record Identity(SSLContext context, String pem) {
        static Identity create(Path directory, String subjectAltName) throws Exception {
            Path file = directory.resolve(subjectAltName.replace(':', '-') + ".p12");
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                    "-keystore",
                    file.toString()));
            command.addAll(List.of(
                    ("-genkeypair -alias test -keyalg EC -dname CN=test -storepass secret -ext san=" + subjectAltName)
                            .split(" ")));
            assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
            char[] password = "secret".toCharArray();
            var store = KeyStore.getInstance(file.toFile(), password);
            var keys = KeyManagerFactory.getInstance("PKIX");
            keys.init(store, password);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            String encoded = Base64.getMimeEncoder()
                    .encodeToString(store.getCertificate("test").getEncoded());
            return new Identity(context, "-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n");
        }
    }

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));

    TlsFront(Identity identity, boolean startTls, int backend) throws IOException {
        Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
                try (Socket client = listener.accept();
                        var server = new Socket(listener.getInetAddress(), backend)) {
                    if (startTls) {
                        client.getOutputStream()
                                .write(line(server.getInputStream()).getBytes(US_ASCII));
                        respond(client, "EHLO", "250-front\r\n250 STARTTLS\r\n");
                        respond(client, "STARTTLS", "220 Go ahead\r\n");
                    }
                    Socket secure = identity.context.getSocketFactory().createSocket(client, null, true);
                    Thread.startVirtualThread(() -> copy(server, secure));
                    copy(secure, server);
                } catch (IOException e) {
                    // The client reports the failed session.
                }
            }
        });
    }

    private static void respond(Socket client, String command, String response) throws IOException {
        if (!line(client.getInputStream()).startsWith(command)) {
            throw new IOException("expected " + command);
        }
        client.getOutputStream().write(response.getBytes(US_ASCII));
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = 0; next != '\n' && (next = in.read()) >= 0; ) {
            line.append((char) next);
        }
        return line.toString();
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // The session has ended.
        }
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
