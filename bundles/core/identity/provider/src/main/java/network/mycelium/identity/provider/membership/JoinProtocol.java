package network.mycelium.identity.provider.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;

/// How a stranger becomes a member: it shows a ticket and its name to the node that made the ticket, and gets the
/// genesis document, the charters, its certificate and all that was said, or a refusal.
public final class JoinProtocol {
    public static final String PROTOCOL = "/mycelium/join/2.0.0";
    private static final int MAX_REQUEST = Tickets.MAX_SIZE + 1024;
    private static final int MAX_ANSWER = 64 << 20;
    /// For each read of a stranger's request.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /// For each read and write of the answer, which the issuer signs and stores first, perhaps after its first sync.
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(2);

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

    /// @param received called when the request has arrived
    /// @param refused called if the ticket is not accepted
    static void answer(Stream stream, Issuer issuer, Runnable received, Runnable refused) throws IOException {
        stream.timeout(TIMEOUT);
        JoinAnswer answer;
        try {
            JoinRequest request = JoinRequest.parse(Delimited.read(stream.input(), MAX_REQUEST));
            received.run();
            Welcome welcome = issuer.welcome(issuer.read(request.ticket()), stream, request.name());
            stream.timeout(ANSWER_TIMEOUT);
            answer = new JoinAnswer("", welcome.genesis(), welcome.documents());
        } catch (IdentityException | IllegalArgumentException e) {
            refused.run();
            answer = JoinAnswer.refusal(String.valueOf(e.getMessage()));
        }
        Delimited.write(stream, answer.toBytes());
        // The other side hangs up when it has read that.
        stream.input().read();
    }

    public static Welcome ask(Connection connection, String ticket, String name) throws IdentityException {
        try (Stream stream = connection.open(PROTOCOL)) {
            stream.timeout(ANSWER_TIMEOUT);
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
