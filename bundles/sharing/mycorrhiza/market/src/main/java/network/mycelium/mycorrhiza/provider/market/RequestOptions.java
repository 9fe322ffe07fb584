package network.mycelium.mycorrhiza.provider.market;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Durations;
import network.mycelium.node.command.UsageException;

/// Reads the options of `market request`.
final class RequestOptions {
    private RequestOptions() {}

    static ResourceRequest parse(MarketCommandGroup group, Arguments a) {
        if (a.has("--data-on") != a.has("--data-size")) {
            throw new UsageException("The options --data-size and --data-on require each other.");
        }
        long data = a.has("--data-size") ? a.size("--data-size") : 0;
        ResourceRequest request = ResourceRequest.of(MarketCommandGroup.amounts(a), a.duration("--for"))
                .withUrgency(a.get("--urgency", Urgency.class))
                .withMaxPrice(a.has("--max-price") ? Price.of(a.decimal("--max-price")) : Price.MAX)
                .withLabels(a.pairs("--label"))
                .withAccepted(group.members(a, "--accept"))
                .withPreferred(group.members(a, "--prefer"))
                .withDistrusted(group.members(a, "--avoid"))
                .withRegion(a.option("--region", ""))
                .withInput(
                        data, group.members(a, "--data-on").stream().collect(Collectors.toMap(peer -> peer, _ -> data)))
                .withCountsWatts(a.has("--low-power"));
        return a.has("--deadline") ? request.withDeadline(deadline(group.market(), a.text("--deadline"))) : request;
    }

    private static Instant deadline(NodeMarket market, String text) {
        try {
            return text.contains(":")
                    ? Instant.parse(text)
                    : market.clock.instant().plus(Durations.parse(text, ChronoUnit.SECONDS));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new UsageException(
                    "Invalid --deadline \"%s\": expected a delay such as 30m, or a time such as 2030-01-31T18:00:00Z."
                            .formatted(text),
                    e);
        }
    }
}
