package network.mycelium.mycorrhiza.core.market;

import com.google.protobuf.ByteString;
import java.time.Instant;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.calendar.Hours;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.mycorrhiza.market.OfferTerms;

/// An offer's terms with the provider's signature.
record SignedTerms(PeerId provider, OfferTerms terms, ByteString envelope) {
    private static final String DOMAIN = "mycelium-market-offer";
    private static final int MAX_BYTES = 128 << 10;

    static SignedTerms sign(OfferTerms terms, Envelopes envelopes) {
        byte[] envelope =
                envelopes.seal(DOMAIN, new byte[0], WireValues.write(terms).toByteArray());
        return new SignedTerms(envelopes.self(), terms, ByteString.copyFrom(envelope));
    }

    /// @throws IllegalArgumentException if the signature or the terms are invalid
    static SignedTerms verify(ByteString envelope, Envelopes envelopes) {
        WireValues.require(envelope.size() <= MAX_BYTES, "The offer's terms exceed 128 KiB.");
        Envelopes.Opened opened = envelopes.open(DOMAIN, envelope.toByteArray());
        return new SignedTerms(opened.signer(), WireValues.read(WireValues.TERMS.parse(opened.payload())), envelope);
    }

    /// The terms with their daily hours by a clock that the provider's clock is ahead of.
    OfferTerms shifted(int minutesAhead) {
        DailyHours hours = terms.hours();
        if (minutesAhead == 0 || hours.isAlways()) {
            return terms;
        }
        return terms.withHours(new DailyHours(
                hours.from().minusMinutes(minutesAhead), hours.to().minusMinutes(minutesAhead), hours.zone()));
    }

    /// Why the offer takes no request at a time of the provider's clock; empty if it does.
    String unavailable(Offer.Status status, Instant now) {
        return switch (status) {
            case AVAILABLE -> Hours.isOpen(terms.hours(), now) ? "" : "outside its hours";
            case PAUSED -> "paused";
            case NOT_IDLE -> "not idle";
            case ON_BATTERY -> "on battery";
            case MAINTENANCE -> "in maintenance";
        };
    }
}
