package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferStatus;

/// A member's offer as it last announced it to this broker.
///
/// @param minutesAhead by how much the provider's clock is ahead of the broker's
/// @param speed in thousandths of the reference
record KnownOffer(
        SignedTerms signed,
        Offer.Status status,
        Amounts inUse,
        List<Booking> bookings,
        int minutesAhead,
        int speed,
        Set<String> jobKinds,
        Set<PeerId> blocked) {
    /// Speeds in the same step count as equal, so that measuring noise does not send all work to one provider.
    private static final int QUALITY_STEP = 100;

    /// A grant that is past its end holds its capacity until the provider announces otherwise.
    private static final long OVERDUE = 1_000;

    static KnownOffer read(SignedTerms signed, Wire.OfferState state, Instant now) {
        List<Booking> bookings = state.getHoldingsList().stream()
                .map(holding -> WireValues.read(holding, now))
                .toList();
        long ahead = Math.round((WireValues.millis(state.getClock()) - now.toEpochMilli()) / 60_000.0);
        var offer = new KnownOffer(
                signed,
                WireValues.read(state.getAvailability()),
                WireValues.read(state.getInUse()),
                bookings,
                (int) (ahead % Duration.ofDays(1).toMinutes()),
                Math.clamp(state.getSpeed(), 0, Provider.MAX_SPEED),
                state.getJobKindsList().stream().map(WireValues::jobKind).collect(Collectors.toUnmodifiableSet()),
                WireValues.peers(state.getBlockedList()));
        WireValues.require(offer.taken().fitsIn(signed.terms().amounts()), "The offer's grants exceed its amounts.");
        return offer;
    }

    boolean runs(String jobKind) {
        return jobKind.isEmpty() || jobKinds.contains(jobKind);
    }

    /// @param unanswered the assignments on which the provider has not yet decided
    Offer forRound(Instant now, List<Booking> unanswered, Instant lastMatched) {
        List<Booking> all = new ArrayList<>();
        bookings.forEach(booking -> all.add(from(now, booking)));
        Amounts free = free();
        for (Booking booking : unanswered) {
            Amounts part = booking.amounts().min(free);
            all.add(from(now, new Booking(booking.holder(), part, booking.window())));
            free = free.minus(part);
        }
        int quality = Math.min(Offer.BEST_QUALITY, (speed + QUALITY_STEP / 2) / QUALITY_STEP * QUALITY_STEP);
        return new Offer(signed.provider(), signed.shifted(minutesAhead), status, inUse, all, quality, lastMatched);
    }

    OfferStatus view(Instant now) {
        String unavailable = signed.unavailable(status, now.plus(Duration.ofMinutes(minutesAhead)));
        return new OfferStatus(signed.provider(), signed.terms(), free(), unavailable, speed / 1000.0, jobKinds);
    }

    private Amounts taken() {
        return bookings.stream().map(Booking::amounts).reduce(inUse, Amounts::plus);
    }

    private Amounts free() {
        return signed.terms().amounts().minus(taken());
    }

    private static Booking from(Instant now, Booking booking) {
        Instant end = booking.window().end();
        return new Booking(
                booking.holder(), booking.amounts(), new Window(now, end.isAfter(now) ? end : now.plusMillis(OVERDUE)));
    }
}
