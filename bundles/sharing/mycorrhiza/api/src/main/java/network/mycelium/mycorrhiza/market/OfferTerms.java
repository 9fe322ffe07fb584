package network.mycelium.mycorrhiza.market;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import network.mycelium.libp2p.PeerId;

/// What an owner shares, and on which conditions. Start with [#of]. Every method that returns terms throws
/// [IllegalArgumentException] for a value outside its limits. A label or region has at most 128 characters.
///
/// @param amounts the most that all grants together may use; not empty
/// @param whenIdle share only while other programs use little CPU time
/// @param notOnBattery share only on mains power
/// @param labels at most 32, which requests can require
/// @param region where the node is; empty if unknown
/// @param watts the power that the whole offer draws in use, up to 1,000,000; 0 if unknown
/// @param preferredRecipients at most 1,000 members whose requests cost less on this offer
public record OfferTerms(
        Amounts amounts,
        Price price,
        DailyHours hours,
        boolean whenIdle,
        boolean notOnBattery,
        Map<String, String> labels,
        String region,
        int watts,
        Set<PeerId> preferredRecipients) {
    private static final int MAX_WATTS = 1_000_000;

    /// Checks the limits, and copies the collections in sorted order.
    public OfferTerms {
        if (amounts.isEmpty()) {
            throw new IllegalArgumentException("The offer is empty: share CPUs, memory, disk, GPUs or job slots.");
        }
        Objects.requireNonNull(price, "price");
        Objects.requireNonNull(hours, "hours");
        labels = Checks.labels(labels);
        Checks.text("region", region);
        Checks.range("number of watts", watts, MAX_WATTS);
        preferredRecipients = Checks.members("preferred recipients", preferredRecipients);
    }

    /// Shares the amounts at all times and at the default price.
    public static OfferTerms of(Amounts amounts) {
        return new OfferTerms(amounts, Price.DEFAULT, DailyHours.ALWAYS, false, false, Map.of(), "", 0, Set.of());
    }

    /// A copy with these amounts.
    public OfferTerms withAmounts(Amounts value) {
        return new OfferTerms(value, price, hours, whenIdle, notOnBattery, labels, region, watts, preferredRecipients);
    }

    /// A copy with this price.
    public OfferTerms withPrice(Price value) {
        return new OfferTerms(
                amounts, value, hours, whenIdle, notOnBattery, labels, region, watts, preferredRecipients);
    }

    /// A copy with these hours.
    public OfferTerms withHours(DailyHours value) {
        return new OfferTerms(
                amounts, price, value, whenIdle, notOnBattery, labels, region, watts, preferredRecipients);
    }

    /// A copy that shares only while the node is idle, or regardless of that.
    public OfferTerms withWhenIdle(boolean value) {
        return new OfferTerms(amounts, price, hours, value, notOnBattery, labels, region, watts, preferredRecipients);
    }

    /// A copy that shares only on mains power, or regardless of that.
    public OfferTerms withNotOnBattery(boolean value) {
        return new OfferTerms(amounts, price, hours, whenIdle, value, labels, region, watts, preferredRecipients);
    }

    /// A copy with these labels.
    public OfferTerms withLabels(Map<String, String> value) {
        return new OfferTerms(amounts, price, hours, whenIdle, notOnBattery, value, region, watts, preferredRecipients);
    }

    /// A copy with this region.
    public OfferTerms withRegion(String value) {
        return new OfferTerms(amounts, price, hours, whenIdle, notOnBattery, labels, value, watts, preferredRecipients);
    }

    /// A copy with this power draw.
    public OfferTerms withWatts(int value) {
        return new OfferTerms(
                amounts, price, hours, whenIdle, notOnBattery, labels, region, value, preferredRecipients);
    }

    /// A copy that prefers these members.
    public OfferTerms withPreferredRecipients(Set<PeerId> value) {
        return new OfferTerms(amounts, price, hours, whenIdle, notOnBattery, labels, region, watts, value);
    }
}
