package quickstart;

import java.time.Duration;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// Requests a CPU and 256 MiB for two hours, and waits for the grant.
final class RequestComputingPower {
    private RequestComputingPower() {}

    static String run(Market market) throws MarketException, InterruptedException {
        String id = market.request(ResourceRequest.of(Amounts.of(1, 256), Duration.ofHours(2)))
                .id();
        try {
            Grant grant = market.awaitGrant(id, Duration.ofMinutes(1));
            return "%s has %s until %s.".formatted(id, grant.amounts(), grant.until());
        } catch (MarketException | InterruptedException e) {
            // A request stays in line after its caller has stopped waiting.
            market.cancel(id);
            throw e;
        }
    }
}
