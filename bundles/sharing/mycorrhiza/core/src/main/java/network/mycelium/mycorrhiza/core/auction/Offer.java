package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Calendar;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferTerms;

/// A member's offer as a broker sees it.
///
/// @param status why the provider grants nothing now; the round itself applies the daily hours
/// @param inUse the part of the offered amounts that is taken until an unknown time, apart from `bookings`
/// @param bookings the grants on this offer, including matches that the provider has not yet answered
/// @param quality measured speed and reliability, from 0 to [#BEST_QUALITY]; a lower quality costs more
/// @param lastMatched of equal offers, the one that was matched least recently is used
public record Offer(
        PeerId provider,
        OfferTerms terms,
        Status status,
        Amounts inUse,
        List<Booking> bookings,
        int quality,
        Instant lastMatched) {
    /// The quality that adds no cost.
    public static final int BEST_QUALITY = 1000;

    /// Whether the provider grants capacity.
    public enum Status {
        /// It does, within its hours.
        AVAILABLE,
        /// The owner paused sharing.
        PAUSED,
        /// The node shares only when idle, and other programs use its CPUs.
        NOT_IDLE,
        /// The node shares only on mains power.
        ON_BATTERY,
        /// The node is in maintenance.
        MAINTENANCE
    }

    /// @throws IllegalArgumentException if the quality is out of range
    public Offer {
        if (quality < 0 || quality > BEST_QUALITY) {
            throw new IllegalArgumentException("Invalid quality " + quality + ": expected 0 to " + BEST_QUALITY + ".");
        }
        bookings = List.copyOf(bookings);
    }

    /// An available offer of the best quality that was never used.
    public static Offer of(PeerId provider, OfferTerms terms) {
        return new Offer(provider, terms, Status.AVAILABLE, Amounts.NONE, List.of(), BEST_QUALITY, Instant.EPOCH);
    }

    Calendar calendar(Instant now) {
        var calendar = new Calendar(terms.amounts().minus(inUse), terms.hours(), now);
        bookings.forEach(booking -> calendar.book(booking.amounts(), booking.window()));
        return calendar;
    }
}
