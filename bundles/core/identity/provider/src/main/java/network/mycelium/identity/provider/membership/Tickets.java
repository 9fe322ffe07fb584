package network.mycelium.identity.provider.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.JoinRelay;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.presence.AnnouncedAddresses;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.wire.ProtoWriter;

/// The tickets that this node gave out and how often each may still be used, in a file. Thread-safe.
public final class Tickets {
    static final int MAX_SIZE = 8 * 1024;
    private static final String PREFIX = "mycelium2-";
    private static final String DOMAIN = "mycelium-ticket";
    private static final byte[] TYPE = {};
    private static final int MAX_TICKETS = 1000;

    private final Path file;
    private final Envelopes envelopes;
    /// Uses that are left, by ticket.
    private final Map<String, Left> left = new LinkedHashMap<>();

    private record Left(int uses, long expires) {}

    public Tickets(Path file, Envelopes envelopes) throws IOException {
        this.file = file;
        this.envelopes = envelopes;
        if (Files.exists(file)) {
            // Bytes that are no text void their lines alone.
            new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().forEach(this::read);
        }
    }

    /// A damaged line voids that ticket alone.
    private void read(String line) {
        String[] parts = line.split(" ");
        try {
            if (parts.length == 3) {
                left.put(parts[0], new Left(Integer.parseInt(parts[1]), Long.parseLong(parts[2])));
            }
        } catch (NumberFormatException e) {
            System.getLogger(Tickets.class.getName())
                    .log(System.Logger.Level.WARNING, "a line of {0} is dropped: {1}", file, e.getMessage());
        }
    }

    /// @param name of the network
    public synchronized String make(
            String name,
            Hash network,
            Pin tip,
            List<Multiaddr> addresses,
            Instant now,
            Duration life,
            int uses,
            CertificateTerms terms)
            throws IdentityException {
        forgetExpired(now);
        if (left.size() >= MAX_TICKETS) {
            throw new IdentityException(
                    Kind.STATE,
                    "There are %d unused tickets. Wait until some expire, or stop the node and delete %s."
                            .formatted(MAX_TICKETS, file));
        }
        Instant expires = now.plus(life);
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        String id = HexFormat.of().formatHex(random);
        List<Multiaddr> told = AnnouncedAddresses.limit(addresses, Ticket.MAX_ADDRESSES);
        byte[] pass = told.stream().anyMatch(Multiaddr::isRelayed) ? relayPass(network, expires) : new byte[0];
        var ticket = new Ticket(name, network, tip, id, envelopes.self(), told, expires, terms, pass);
        left.put(id, new Left(uses, expires.toEpochMilli()));
        save();
        return PREFIX
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(envelopes.seal(DOMAIN, TYPE, ticket.toBytes()));
    }

    private byte[] relayPass(Hash network, Instant expires) {
        var pass = new ProtoWriter().bytes(1, network.bytes()).varint(2, expires.toEpochMilli());
        return envelopes.seal(JoinRelay.PASS_DOMAIN, TYPE, pass.toBytes());
    }

    /// Reads a ticket of any issuer.
    ///
    /// @throws IdentityException INVALID if it is damaged or forged
    public static Ticket read(Envelopes envelopes, String text) throws IdentityException {
        if (text.startsWith("mycelium1-")) {
            throw new IdentityException(
                    Kind.INVALID,
                    "That ticket is of format 1 and names no charter. Run `network upgrade` on the founder, then `network invite`.");
        }
        if (!text.startsWith(PREFIX) || text.length() > MAX_SIZE) {
            throw new IdentityException(
                    Kind.INVALID,
                    "Invalid ticket: expected it to begin with %s. Check that it was copied completely."
                            .formatted(PREFIX));
        }
        try {
            var opened = envelopes.open(DOMAIN, Base64.getUrlDecoder().decode(text.substring(PREFIX.length())));
            return Ticket.parse(opened.payload(), opened.signer());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(
                    Kind.INVALID,
                    "The ticket is damaged or forged: %s. Check that it was copied completely."
                            .formatted(e.getMessage()),
                    e);
        }
    }

    /// @throws IdentityException DENIED if it is not this node's, or has expired
    public void check(Ticket ticket, Hash network, Instant now) throws IdentityException {
        if (!ticket.issuer().equals(envelopes.self()) || !ticket.network().equals(network)) {
            throw new IdentityException(Kind.DENIED, "The ticket was issued by another node or for another network");
        }
        if (ticket.expires().isBefore(now)) {
            throw new IdentityException(
                    Kind.DENIED, "The ticket expired at %s; ask for a new one".formatted(ticket.expires()));
        }
    }

    /// @throws IdentityException DENIED if it is used up
    public synchronized void checkUses(Ticket ticket) throws IdentityException {
        Left uses = left.get(ticket.id());
        if (uses == null || uses.uses <= 0) {
            throw new IdentityException(Kind.DENIED, "The ticket is used up; ask for a new one");
        }
    }

    /// Takes one use of a ticket that this node made.
    ///
    /// @throws IdentityException DENIED as by [#check] and [#checkUses]
    public synchronized void use(Ticket ticket, Hash network, Instant now) throws IdentityException {
        check(ticket, network, now);
        checkUses(ticket);
        Left uses = left.get(ticket.id());
        left.put(ticket.id(), new Left(uses.uses - 1, uses.expires));
        save();
    }

    private void forgetExpired(Instant now) {
        left.values().removeIf(each -> each.uses <= 0 || each.expires < now.toEpochMilli());
    }

    private void save() throws IdentityException {
        var lines = new StringBuilder();
        left.forEach((id, each) -> lines.append(id)
                .append(' ')
                .append(each.uses)
                .append(' ')
                .append(each.expires)
                .append('\n'));
        try {
            AtomicFiles.writePrivate(file, lines.toString().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new IdentityException(Kind.STORAGE, "The tickets cannot be stored in %s: %s".formatted(file, e), e);
        }
    }
}
