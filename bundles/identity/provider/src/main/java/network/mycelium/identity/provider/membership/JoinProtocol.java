package network.mycelium.identity.provider.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.wire.Delimited;

/// How a stranger becomes a member: it shows a ticket and its name to the node that made the ticket, and gets the
/// genesis document, the charters, its certificate and all that was said, or a refusal.
public final class JoinProtocol {
    public static final String PROTOCOL = "/mycelium/join/2.0.0";
    private static final int MAX_REQUEST = Tickets.MAX_SIZE + 1024;
    private static final int MAX_ANSWER = 64 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// What a ticket is exchanged for.
    ///
    /// @param documents all that the issuer keeps, in the order in which they can be judged
    public record Welcome(byte[] genesis, List<byte[]> documents) {}

    /// The side that made the ticket.
    public interface Issuer {
        Welcome welcome(Ticket ticket, Stream from, String name) throws IdentityException;

        Ticket read(String ticket) throws IdentityException;
    }

    private JoinProtocol() {}

    public static void answer(Stream stream, Issuer issuer) throws IOException {
        stream.timeout(TIMEOUT);
        JoinAnswer answer;
        try {
            JoinRequest request = JoinRequest.parse(Delimited.read(stream.input(), MAX_REQUEST));
            Welcome welcome = issuer.welcome(issuer.read(request.ticket()), stream, request.name());
            answer = new JoinAnswer("", welcome.genesis(), welcome.documents());
        } catch (IdentityException | IllegalArgumentException e) {
            answer = JoinAnswer.refusal(String.valueOf(e.getMessage()));
        }
        Delimited.write(stream, answer.toBytes());
        // The other side hangs up when it has read that.
        stream.input().read();
    }

    public static Welcome ask(Connection connection, String ticket, String name) throws IdentityException {
        try (Stream stream = connection.open(PROTOCOL)) {
            stream.timeout(TIMEOUT);
            Delimited.write(stream, new JoinRequest(ticket, name).toBytes());
            JoinAnswer answer = JoinAnswer.parse(Delimited.read(stream.input(), MAX_ANSWER));
            if (!answer.refused().isEmpty()) {
                throw new IdentityException(Kind.DENIED, "The ticket is refused: %s.".formatted(answer.refused()));
            }
            return new Welcome(answer.genesis(), answer.items());
        } catch (IOException | IllegalArgumentException e) {
            throw new IdentityException(
                    Kind.UNREACHABLE,
                    "%s did not respond to the ticket: %s. Try again.".formatted(connection.peer(), e.getMessage()),
                    e);
        }
    }
}
