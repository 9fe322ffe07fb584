package network.mycelium.identity.provider.membership;

import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.provider.seed.SignedSeed;
import network.mycelium.libp2p.Envelopes;

/// A ticket as somebody brings it: alone, in the text of a seed spore, or with one.
///
/// @param ticket with the addresses that the seed spore knows of its issuer
/// @param text for the issuer
public record ShownTicket(Ticket ticket, String text) {
    /// @throws IdentityException INVALID if there is none, or ticket or seed spore is damaged, forged or
    ///     another network's
    public static ShownTicket read(Envelopes envelopes, String text) throws IdentityException {
        SeedText lines;
        try {
            lines = SeedText.parse(text);
        } catch (IllegalArgumentException e) {
            // Says what a ticket looks like.
            return new ShownTicket(Tickets.read(envelopes, text.strip()), text.strip());
        }
        String shown = lines.ticket()
                .orElseThrow(() -> new IdentityException(
                        Kind.INVALID,
                        "That seed spore contains no ticket. Ask an operator for one (`network invite`), and"
                                + " give both."));
        Ticket ticket = Tickets.read(envelopes, shown);
        if (lines.envelope().isPresent()) {
            SignedSeed seed = SignedSeed.open(envelopes, lines.envelope().get()).of(ticket.network());
            ticket = ticket.at(seed.addresses(ticket.issuer()));
        }
        return new ShownTicket(ticket, shown);
    }
}
