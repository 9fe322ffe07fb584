package network.mycelium.mycorrhiza.provider.market;

import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.provider.market.host.OwnerConditions;
import network.mycelium.node.command.Sizes;

/// The parsed [MarketConfig].
///
/// @param terms the offer that the settings define
/// @param problem why the settings' offer is invalid; empty if it is valid or missing
record MarketSettings(
        Optional<OfferTerms> terms,
        String problem,
        OwnerConditions.IdleRule idle,
        boolean broker,
        boolean groupByInviter,
        double minTrust) {
    static MarketSettings of(MarketConfig config, ZoneId zone) {
        Optional<OfferTerms> terms = Optional.empty();
        String problem = "";
        try {
            terms = terms(config, zone);
        } catch (IllegalArgumentException e) {
            problem = e.getMessage();
        }
        var idle = new OwnerConditions.IdleRule(config.idle_cpus(), Duration.ofSeconds(config.idle_seconds()));
        return new MarketSettings(terms, problem, idle, config.broker(), config.group_by_inviter(), config.min_trust());
    }

    private static Optional<OfferTerms> terms(MarketConfig config, ZoneId zone) {
        Amounts amounts = Amounts.of(config.share_cpus(), 0)
                .withMemoryBytes(Sizes.parse(config.share_memory()))
                .withDiskBytes(Sizes.parse(config.share_disk()))
                .withGpus(config.share_gpus())
                .withSlots(config.share_slots());
        if (amounts.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> labels = new HashMap<>();
        for (String label : config.share_labels()) {
            String[] parts = label.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("Invalid label \"%s\": expected NAME=VALUE.".formatted(label));
            }
            labels.put(parts[0].strip(), parts[1].strip());
        }
        return Optional.of(OfferTerms.of(amounts)
                .withPrice(Price.of(config.share_price()))
                .withHours(DailyHours.parse(config.share_hours(), zone))
                .withWhenIdle(config.share_when_idle())
                .withNotOnBattery(config.share_not_on_battery())
                .withLabels(labels)
                .withRegion(config.share_region()));
    }
}
