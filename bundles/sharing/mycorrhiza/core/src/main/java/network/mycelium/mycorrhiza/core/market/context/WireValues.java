package network.mycelium.mycorrhiza.core.market.context;

import com.google.protobuf.ByteString;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;
import network.mycelium.support.protobuf.StrictParser;

/// Converts between the market's records and their messages. Each reader throws [IllegalArgumentException] for a value
/// outside its limits.
public final class WireValues {
    /// The most requests, grants, or members in one list.
    public static final int MAX_LIST = 1000;

    public static final int MAX_JOB_KINDS = 64;
    public static final int MAX_RECEIPTS = 200;

    /// Far above every real duration or clock reading, and low enough that sums do not overflow.
    public static final long MAX_MILLIS = 1L << 48;

    private static final int MAX_LABELS = 32;
    private static final int MAX_PEER_BYTES = 64;
    private static final int MAX_REASON = 500;
    private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");

    public static final StrictParser<Wire.Terms> TERMS = new StrictParser<>(
                    Wire.Terms.getDescriptor(), Wire.Terms.parser())
            .limit(Wire.Terms.getDescriptor(), "labels", MAX_LABELS)
            .limit(Wire.Terms.getDescriptor(), "preferred_recipients", MAX_LIST);

    public static final StrictParser<Wire.MarketMessage> MESSAGES = new StrictParser<>(
                    Wire.MarketMessage.getDescriptor(), Wire.MarketMessage.parser())
            .limit(Wire.Announce.getDescriptor(), "decisions", MAX_LIST)
            .limit(Wire.Announce.getDescriptor(), "receipts", MAX_RECEIPTS)
            .limit(Wire.OfferState.getDescriptor(), "holdings", MAX_LIST)
            .limit(Wire.OfferState.getDescriptor(), "job_kinds", MAX_JOB_KINDS)
            .limit(Wire.OfferState.getDescriptor(), "blocked", MAX_LIST)
            .limit(Wire.Demand.getDescriptor(), "asks", MAX_LIST)
            .limit(Wire.Demand.getDescriptor(), "withdrawn", MAX_LIST)
            .limit(Wire.Demand.getDescriptor(), "waiting", MAX_LIST)
            .limit(Wire.Demand.getDescriptor(), "avoided", MAX_LIST)
            .limit(Wire.Need.getDescriptor(), "labels", MAX_LABELS)
            .limit(Wire.Need.getDescriptor(), "accepted", MAX_LIST)
            .limit(Wire.Need.getDescriptor(), "preferred", MAX_LIST)
            .limit(Wire.Need.getDescriptor(), "distrusted", MAX_LIST)
            .limit(Wire.Need.getDescriptor(), "held_input", MAX_LIST)
            .limit(Wire.Standing.getDescriptor(), "places", MAX_LIST)
            .limit(Wire.Assign.getDescriptor(), "assignments", MAX_LIST)
            .limit(Wire.Reserved.getDescriptor(), "labels", MAX_LABELS);

    private WireValues() {}

    public static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    public static String id(String id) {
        require(ID.matcher(id).matches(), "Invalid ID: expected 1 to 63 of a-z, 0-9 and -.");
        return id;
    }

    /// A job kind, or the empty text for a request without a job.
    public static String jobKind(String kind) {
        return kind.isEmpty() ? kind : new Job(kind, "").kind();
    }

    public static long millis(long millis) {
        require(millis >= 0 && millis <= MAX_MILLIS, "Invalid time: expected 0 to 2^48 ms.");
        return millis;
    }

    public static long duration(long millis) {
        require(
                millis > 0 && millis <= ResourceRequest.MAX_DURATION.toMillis(),
                "Invalid duration: expected 1 ms to 365 days.");
        return millis;
    }

    /// Makes another member's text safe to show in a terminal or a log.
    public static String reason(String text) {
        var shown = new StringBuilder();
        text.codePoints().limit(MAX_REASON).forEach(c -> shown.appendCodePoint(Character.isISOControl(c) ? ' ' : c));
        return shown.toString();
    }

    public static ByteString write(PeerId peer) {
        return ByteString.copyFrom(peer.bytes());
    }

    public static PeerId peer(ByteString bytes) {
        require(bytes.size() <= MAX_PEER_BYTES, "Invalid peer ID: expected at most 64 bytes.");
        return PeerId.parse(bytes.toByteArray());
    }

    public static List<ByteString> write(Collection<PeerId> peers) {
        return peers.stream().map(WireValues::write).toList();
    }

    public static Set<PeerId> peers(List<ByteString> bytes) {
        return bytes.stream().map(WireValues::peer).collect(Collectors.toUnmodifiableSet());
    }

    public static Wire.Capacity write(Amounts amounts) {
        return Wire.Capacity.newBuilder()
                .setMilliCpus(amounts.milliCpus())
                .setMemoryBytes(amounts.memoryBytes())
                .setDiskBytes(amounts.diskBytes())
                .setGpus(amounts.gpus())
                .setSlots(amounts.slots())
                .build();
    }

    public static Amounts read(Wire.Capacity in) {
        return new Amounts(in.getMilliCpus(), in.getMemoryBytes(), in.getDiskBytes(), in.getGpus(), in.getSlots());
    }

    public static Wire.Metered write(Consumption use) {
        return Wire.Metered.newBuilder()
                .setCpus(use.cpuSeconds())
                .setMemoryBytes(use.memoryByteSeconds())
                .setDiskBytes(use.diskByteSeconds())
                .setGpus(use.gpuSeconds())
                .setSlots(use.slotSeconds())
                .build();
    }

    public static Consumption read(Wire.Metered in) {
        return new Consumption(in.getCpus(), in.getMemoryBytes(), in.getDiskBytes(), in.getGpus(), in.getSlots());
    }

    public static List<Wire.Label> write(Map<String, String> labels) {
        return labels.entrySet().stream()
                .map(label -> Wire.Label.newBuilder()
                        .setName(label.getKey())
                        .setValue(label.getValue())
                        .build())
                .toList();
    }

    public static Map<String, String> labels(List<Wire.Label> in) {
        Map<String, String> labels = new HashMap<>();
        in.forEach(label -> labels.put(label.getName(), label.getValue()));
        return labels;
    }

    public static Wire.RequestUrgency write(Urgency urgency) {
        return Wire.RequestUrgency.valueOf("REQUEST_URGENCY_" + urgency.name());
    }

    public static Urgency read(Wire.RequestUrgency urgency) {
        return switch (urgency) {
            case REQUEST_URGENCY_LOW -> Urgency.LOW;
            case REQUEST_URGENCY_NORMAL, UNRECOGNIZED -> Urgency.NORMAL;
            case REQUEST_URGENCY_HIGH -> Urgency.HIGH;
            case REQUEST_URGENCY_CRITICAL -> Urgency.CRITICAL;
        };
    }

    public static Wire.Availability write(Offer.Status status) {
        return Wire.Availability.valueOf("AVAILABILITY_" + status.name());
    }

    public static Offer.Status read(Wire.Availability availability) {
        return switch (availability) {
            case AVAILABILITY_AVAILABLE -> Offer.Status.AVAILABLE;
            case AVAILABILITY_PAUSED, UNRECOGNIZED -> Offer.Status.PAUSED;
            case AVAILABILITY_NOT_IDLE -> Offer.Status.NOT_IDLE;
            case AVAILABILITY_ON_BATTERY -> Offer.Status.ON_BATTERY;
            case AVAILABILITY_MAINTENANCE -> Offer.Status.MAINTENANCE;
        };
    }

    public static Wire.Holding write(Booking booking, Instant now) {
        return Wire.Holding.newBuilder()
                .setHolder(write(booking.holder()))
                .setAmounts(write(booking.amounts()))
                .setRemaining(Math.max(0, booking.window().end().toEpochMilli() - now.toEpochMilli()))
                .build();
    }

    public static Booking read(Wire.Holding in, Instant now) {
        var window = new Window(now, now.plusMillis(millis(in.getRemaining())));
        return new Booking(peer(in.getHolder()), read(in.getAmounts()), window);
    }

    public static Wire.Terms write(OfferTerms terms) {
        return Wire.Terms.newBuilder()
                .setAmounts(write(terms.amounts()))
                .setPrice((int) terms.price().thousandths())
                .setFromMinute(terms.hours().from().toSecondOfDay() / 60)
                .setToMinute(terms.hours().to().toSecondOfDay() / 60)
                .setZone(terms.hours().zone().getId())
                .setWhenIdle(terms.whenIdle())
                .setNotOnBattery(terms.notOnBattery())
                .addAllLabels(write(terms.labels()))
                .setRegion(terms.region())
                .setWatts(terms.watts())
                .addAllPreferredRecipients(write(terms.preferredRecipients()))
                .build();
    }

    public static OfferTerms read(Wire.Terms in) {
        return new OfferTerms(
                read(in.getAmounts()),
                new Price(in.getPrice()),
                hours(in),
                in.getWhenIdle(),
                in.getNotOnBattery(),
                labels(in.getLabelsList()),
                in.getRegion(),
                in.getWatts(),
                peers(in.getPreferredRecipientsList()));
    }

    private static DailyHours hours(Wire.Terms in) {
        try {
            return new DailyHours(
                    LocalTime.ofSecondOfDay(in.getFromMinute() * 60L),
                    LocalTime.ofSecondOfDay(in.getToMinute() * 60L),
                    ZoneId.of(in.getZone()));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("Invalid hours: " + reason(e.getMessage()), e);
        }
    }

    /// @param now the time from which the deadline counts
    public static Wire.Need write(ResourceRequest request, Instant now) {
        Wire.Need.Builder need = Wire.Need.newBuilder()
                .setAmounts(write(request.amounts()))
                .setDuration(request.duration().toMillis())
                .setUrgency(write(request.urgency()))
                .setMaxPrice((int) request.maxPrice().thousandths())
                .addAllLabels(write(request.labels()))
                .addAllAccepted(write(request.accepted()))
                .addAllPreferred(write(request.preferred()))
                .addAllDistrusted(write(request.distrusted()))
                .setRegion(request.region())
                .setInputBytes(request.inputBytes())
                .setCountsWatts(request.countsWatts());
        request.deadline().ifPresent(at -> need.setDeadline(at.toEpochMilli() - now.toEpochMilli()));
        request.heldInputBytes()
                .forEach((member, size) -> need.addHeldInput(
                        Wire.HeldInput.newBuilder().setMember(write(member)).setSize(size)));
        return need.build();
    }

    public static ResourceRequest read(Wire.Need in, Instant now) {
        Map<PeerId, Long> held = new HashMap<>();
        in.getHeldInputList().forEach(input -> held.put(peer(input.getMember()), input.getSize()));
        return new ResourceRequest(
                read(in.getAmounts()),
                Duration.ofMillis(duration(in.getDuration())),
                read(in.getUrgency()),
                in.hasDeadline() ? Optional.of(now.plusMillis(in.getDeadline())) : Optional.empty(),
                new Price(in.getMaxPrice()),
                labels(in.getLabelsList()),
                peers(in.getAcceptedList()),
                peers(in.getPreferredList()),
                peers(in.getDistrustedList()),
                in.getRegion(),
                in.getInputBytes(),
                held,
                in.getCountsWatts());
    }
}
