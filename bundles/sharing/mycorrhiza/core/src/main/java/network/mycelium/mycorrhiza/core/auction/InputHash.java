package network.mycelium.mycorrhiza.core.auction;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.fairness.RecentUsage;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// SHA-256 over a canonical encoding: numbers have 64 bits, and texts and collections follow their length.
final class InputHash {
    /// An input with its hash.
    record Hashed<T>(T value, String hash) {}

    private final MessageDigest digest;

    /// Collects small values, because each call of the digest is slow.
    private final ByteBuffer pending = ByteBuffer.allocate(4096);

    InputHash() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime lacks SHA-256.", e);
        }
    }

    static <T> List<Hashed<T>> sorted(Collection<T> values, Function<T, String> hash) {
        return values.stream()
                .map(value -> new Hashed<>(value, hash.apply(value)))
                .sorted(Comparator.comparing(Hashed::hash))
                .toList();
    }

    String of(RoundInput input, List<Hashed<Offer>> offers, List<Hashed<WaitingRequest>> requests) {
        text("mycelium market round 1").add(input.now());
        each(offers, offer -> text(offer.hash()));
        each(requests, request -> text(request.hash()));
        each(new TreeMap<>(input.usage()).entrySet(), entry -> {
            RecentUsage usage = entry.getValue();
            add(entry.getKey()).add(usage.used()).add(usage.given()).add(usage.asOf());
        });
        each(
                new TreeMap<>(input.groups()).entrySet(),
                entry -> add(entry.getKey()).add(entry.getValue()));
        return each(new TreeSet<>(input.keepingTurn()), this::text).finish();
    }

    String of(Offer offer) {
        List<Hashed<Booking>> bookings = sorted(offer.bookings(), this::of);
        OfferTerms terms = offer.terms();
        add(offer.provider()).add(terms.amounts()).add(terms.price().thousandths());
        add(terms.hours().from().toSecondOfDay()).add(terms.hours().to().toSecondOfDay());
        text(terms.hours().zone().getId()).add(terms.whenIdle()).add(terms.notOnBattery());
        labels(terms.labels()).text(terms.region()).add(terms.watts()).each(terms.preferredRecipients(), this::add);
        text(offer.status().name()).add(offer.inUse()).add(offer.quality()).add(offer.lastMatched());
        return each(bookings, booking -> text(booking.hash())).finish();
    }

    String of(Booking booking) {
        add(booking.holder()).add(booking.amounts());
        return add(booking.window().start()).add(booking.window().end()).finish();
    }

    String of(WaitingRequest waiting) {
        ResourceRequest request = waiting.request();
        text(waiting.id()).add(waiting.requester()).add(waiting.since());
        each(new TreeSet<>(waiting.refusedBy()), this::add);
        add(request.amounts())
                .add(request.duration().toMillis())
                .text(request.urgency().name());
        add(request.deadline().map(Instant::toEpochMilli).orElse(-1L))
                .add(request.maxPrice().thousandths());
        labels(request.labels())
                .text(request.region())
                .add(request.inputBytes())
                .add(request.countsWatts());
        each(request.accepted(), this::add).each(request.preferred(), this::add).each(request.distrusted(), this::add);
        return each(
                        request.heldInputBytes().entrySet(),
                        held -> add(held.getKey()).add(held.getValue()))
                .finish();
    }

    private InputHash labels(Map<String, String> labels) {
        return each(labels.entrySet(), label -> text(label.getKey()).text(label.getValue()));
    }

    private InputHash add(Amounts amounts) {
        add(amounts.milliCpus()).add(amounts.memoryBytes()).add(amounts.diskBytes());
        return add(amounts.gpus()).add(amounts.slots());
    }

    private InputHash add(Consumption use) {
        real(use.cpuSeconds()).real(use.memoryByteSeconds()).real(use.diskByteSeconds());
        return real(use.gpuSeconds()).real(use.slotSeconds());
    }

    private InputHash add(PeerId member) {
        return bytes(member.bytes());
    }

    private InputHash add(Instant time) {
        return add(time.toEpochMilli());
    }

    private InputHash add(boolean value) {
        return add(value ? 1 : 0);
    }

    private InputHash add(long value) {
        if (pending.remaining() < Long.BYTES) {
            flush();
        }
        pending.putLong(value);
        return this;
    }

    private InputHash real(double value) {
        return add(Double.doubleToLongBits(value));
    }

    private InputHash text(String text) {
        return bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private InputHash bytes(byte[] bytes) {
        add(bytes.length);
        if (bytes.length <= pending.remaining()) {
            pending.put(bytes);
        } else {
            flush();
            digest.update(bytes);
        }
        return this;
    }

    private <T> InputHash each(Collection<T> values, Consumer<T> encoder) {
        add(values.size());
        values.forEach(encoder);
        return this;
    }

    private void flush() {
        digest.update(pending.flip());
        pending.clear();
    }

    private String finish() {
        flush();
        return HexFormat.of().formatHex(digest.digest());
    }
}
