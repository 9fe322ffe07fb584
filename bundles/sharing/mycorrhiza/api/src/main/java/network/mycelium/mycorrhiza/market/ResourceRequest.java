package network.mycelium.mycorrhiza.market;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.resources.NodeSelector;

/// The capacity that a member needs on one node, and its conditions. Start with [#of]. Every method that returns a
/// request throws [IllegalArgumentException] for a value outside its limits. A set of members has at most 1,000.
///
/// @param amounts not empty
/// @param duration how long the grant lasts at most, from 1 ms to 365 days
/// @param deadline the latest start of the grant; empty to wait without a limit
/// @param maxPrice the highest acceptable price; [Price#MAX] for any
/// @param labels at most 32, each of which the offer has with the same value
/// @param accepted the only acceptable providers; empty for all members
/// @param preferred providers that cost less
/// @param distrusted providers that are never used
/// @param region offers of other regions cost more; empty for no preference
/// @param inputBytes the size of the job's input, up to 1 PiB; bytes that a provider lacks add to its cost
/// @param heldInputBytes how many of the input bytes each member stores already
/// @param countsWatts whether the power draw of an offer adds to its cost
public record ResourceRequest(
        Amounts amounts,
        Duration duration,
        Urgency urgency,
        Optional<Instant> deadline,
        Price maxPrice,
        Map<String, String> labels,
        Set<PeerId> accepted,
        Set<PeerId> preferred,
        Set<PeerId> distrusted,
        String region,
        long inputBytes,
        Map<PeerId, Long> heldInputBytes,
        boolean countsWatts) {
    /// The longest duration of a grant.
    public static final Duration MAX_DURATION = Duration.ofDays(365);

    private static final long MAX_INPUT_BYTES = 1L << 50;
    private static final Instant MAX_DEADLINE = Instant.parse("9999-12-31T23:59:59Z");

    /// Checks the limits, and copies the collections in sorted order.
    public ResourceRequest {
        if (amounts.isEmpty()) {
            throw new IllegalArgumentException("The request is empty: request CPUs, memory, disk, GPUs or job slots.");
        }
        if (duration.compareTo(Duration.ofMillis(1)) < 0 || duration.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(
                    "Invalid duration of " + duration.toSeconds() + " s: expected 1 ms to 365 days.");
        }
        if (deadline.filter(at -> at.isBefore(Instant.EPOCH) || at.isAfter(MAX_DEADLINE))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "Invalid deadline " + deadline.orElseThrow() + ": expected a time in the years 1970 to 9999.");
        }
        Objects.requireNonNull(urgency, "urgency");
        Objects.requireNonNull(maxPrice, "maxPrice");
        labels = Checks.labels(labels);
        accepted = Checks.members("accepted members", accepted);
        preferred = Checks.members("preferred members", preferred);
        distrusted = Checks.members("distrusted members", distrusted);
        Checks.text("region", region);
        Checks.range("number of input bytes", inputBytes, MAX_INPUT_BYTES);
        heldInputBytes = Checks.holders(heldInputBytes, inputBytes);
    }

    /// Requests the amounts from any member at any price, with normal urgency.
    public static ResourceRequest of(Amounts amounts, Duration duration) {
        return new ResourceRequest(
                amounts,
                duration,
                Urgency.NORMAL,
                Optional.empty(),
                Price.MAX,
                Map.of(),
                Set.of(),
                Set.of(),
                Set.of(),
                "",
                0,
                Map.of(),
                false);
    }

    /// Checks a new request against the caller's clock.
    ///
    /// @throws IllegalArgumentException if the deadline has passed
    public void checkDeadline(Instant now) {
        if (deadline.filter(now::isAfter).isPresent()) {
            throw new IllegalArgumentException(
                    "The deadline " + deadline.orElseThrow() + " has passed. Choose a later one, or none.");
        }
    }

    /// Whether the request may use the member: it is not distrusted, and not excluded by [#accepted].
    public boolean accepts(PeerId provider) {
        return !distrusted.contains(provider) && (accepted.isEmpty() || accepted.contains(provider));
    }

    /// The labels that an offer must have.
    public NodeSelector selector() {
        return NodeSelector.ofLabels(labels);
    }

    /// A copy with this duration.
    public ResourceRequest withDuration(Duration value) {
        return with(copy -> copy.duration = value);
    }

    /// A copy with this urgency.
    public ResourceRequest withUrgency(Urgency value) {
        return with(copy -> copy.urgency = value);
    }

    /// A copy with this latest start.
    public ResourceRequest withDeadline(Instant value) {
        return with(copy -> copy.deadline = Optional.of(value));
    }

    /// A copy with this price limit.
    public ResourceRequest withMaxPrice(Price value) {
        return with(copy -> copy.maxPrice = value);
    }

    /// A copy that requires these labels.
    public ResourceRequest withLabels(Map<String, String> value) {
        return with(copy -> copy.labels = value);
    }

    /// A copy that accepts only these providers.
    public ResourceRequest withAccepted(Set<PeerId> value) {
        return with(copy -> copy.accepted = value);
    }

    /// A copy that prefers these providers.
    public ResourceRequest withPreferred(Set<PeerId> value) {
        return with(copy -> copy.preferred = value);
    }

    /// A copy that excludes these providers.
    public ResourceRequest withDistrusted(Set<PeerId> value) {
        return with(copy -> copy.distrusted = value);
    }

    /// A copy that prefers this region.
    public ResourceRequest withRegion(String value) {
        return with(copy -> copy.region = value);
    }

    /// A copy with an input of this size, of which each member stores the given bytes.
    public ResourceRequest withInput(long bytes, Map<PeerId, Long> held) {
        return with(copy -> {
            copy.inputBytes = bytes;
            copy.heldInputBytes = held;
        });
    }

    /// A copy in which power draw adds to the cost, or does not.
    public ResourceRequest withCountsWatts(boolean value) {
        return with(copy -> copy.countsWatts = value);
    }

    private ResourceRequest with(Consumer<Builder> change) {
        var copy = new Builder(this);
        change.accept(copy);
        return new ResourceRequest(
                amounts,
                copy.duration,
                copy.urgency,
                copy.deadline,
                copy.maxPrice,
                copy.labels,
                copy.accepted,
                copy.preferred,
                copy.distrusted,
                copy.region,
                copy.inputBytes,
                copy.heldInputBytes,
                copy.countsWatts);
    }

    /// The fields that a copy can change.
    private static final class Builder {
        Duration duration;
        Urgency urgency;
        Optional<Instant> deadline;
        Price maxPrice;
        Map<String, String> labels;
        Set<PeerId> accepted;
        Set<PeerId> preferred;
        Set<PeerId> distrusted;
        String region;
        long inputBytes;
        Map<PeerId, Long> heldInputBytes;
        boolean countsWatts;

        Builder(ResourceRequest request) {
            duration = request.duration;
            urgency = request.urgency;
            deadline = request.deadline;
            maxPrice = request.maxPrice;
            labels = request.labels;
            accepted = request.accepted;
            preferred = request.preferred;
            distrusted = request.distrusted;
            region = request.region;
            inputBytes = request.inputBytes;
            heldInputBytes = request.heldInputBytes;
            countsWatts = request.countsWatts;
        }
    }
}
