package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// A mail server on the loopback interface with one login. The module `mail` has the tests against GreenMail.
final class SmtpServer implements AutoCloseable {
    final List<String> messages = new CopyOnWriteArrayList<>();

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));
    private final String login;

    SmtpServer(String user, String password) throws IOException {
        login = "\0" + user + "\0" + password;
        Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
                try (Socket client = listener.accept()) {
                    serve(client);
                } catch (IOException | UncheckedIOException e) {
                    // The client reports the failed session.
                }
            }
        });
    }

    private void serve(Socket client) throws IOException {
        var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        respond(client, "220 test");
        for (String line; (line = in.readLine()) != null; ) {
            if (line.startsWith("EHLO")) {
                respond(client, "250-test\r\n250 AUTH PLAIN");
            } else if (line.startsWith("AUTH PLAIN ")) {
                String given = new String(Base64.getDecoder().decode(line.split(" ")[2]), UTF_8);
                respond(client, given.endsWith(login) ? "235 Accepted" : "535 Refused");
            } else if (line.equals("DATA")) {
                respond(client, "354 Go ahead");
                messages.add(in.lines().takeWhile(text -> !text.equals(".")).collect(Collectors.joining("\n")));
                respond(client, "250 Queued");
            } else {
                respond(client, "250 OK");
            }
        }
    }

    private static void respond(Socket client, String response) throws IOException {
        client.getOutputStream().write((response + "\r\n").getBytes(UTF_8));
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
