package network.mycelium.mycorrhiza.provider.market;

import java.util.Optional;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.node.resources.GrantSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Lets `deploy --grant` look up this node's requests. Thread-safe.
@Component
public final class HeldGrants implements GrantSource {
    private final Market market;

    @Activate
    public HeldGrants(@Reference Market market) {
        this.market = market;
    }

    @Override
    public Held find(String id) {
        RequestStatus status = market.find(id).or(() -> withGrant(id)).orElseThrow(() -> notHeld(id));
        if (!status.state().isOpen()) {
            throw new IllegalArgumentException(
                    "The grant %s has ended: its request is %s. Run `market request`, and pass the new ID to --grant."
                            .formatted(id, status.state().text()));
        }
        if (status.job().isPresent()) {
            throw new IllegalArgumentException(
                    "The grant %s belongs to a job. Run `market request` without --job.".formatted(id));
        }
        return new Held(
                status.id(),
                status.request().amounts().resources(),
                status.grant().map(grant -> grant.provider().toString()));
    }

    private Optional<RequestStatus> withGrant(String id) {
        return market.requests().stream()
                .filter(status ->
                        status.grant().map(Grant::id).filter(id::equals).isPresent())
                .findFirst();
    }

    private IllegalArgumentException notHeld(String id) {
        boolean isProvided = market.grants().stream()
                .anyMatch(grant -> grant.id().equals(id) || grant.request().equals(id));
        String problem = isProvided
                ? "The grant %s belongs to another member. Only the node that requested it can deploy in it."
                : "The grant %s is unknown or belongs to another member. `market requests` lists this node's IDs.";
        return new IllegalArgumentException(problem.formatted(id));
    }
}
