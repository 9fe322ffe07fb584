package network.mycelium.spores.provider.latent;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.spores.provider.latent.KeptRecords.Found;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Whether members tell of themselves or others what cannot be.
@Component
public final class TamperCheck implements HealthCheck {
    /// After so many milliseconds without anything new it is over.
    static final long RECENT = 3_600_000;

    private final KeptRecords records;

    @Activate
    public TamperCheck(@Reference LatentSpore spore) {
        this(spore.records());
    }

    TamperCheck(KeptRecords records) {
        this.records = records;
    }

    @Override
    public String name() {
        return "latent records";
    }

    @Override
    public Finding look() {
        long since = records.clock() - RECENT;
        Map<PeerId, List<Found>> recent = records.evidence().stream()
                .filter(found -> found.at() >= since)
                .collect(Collectors.groupingBy(found -> found.evidence().against()));
        return new Finding(
                "%d stored".formatted(records.all().size()),
                recent.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(one -> problem(one.getKey(), one.getValue()))
                        .toList());
    }

    private static Problem problem(PeerId member, List<Found> found) {
        return new Problem(
                "%s sent %d invalid records in the last hour; latest: %s"
                        .formatted(
                                member,
                                found.size(),
                                found.getFirst().evidence().why()),
                "check its clock, and that no other node has a copy of its key; otherwise run" + " `network revoke`");
    }
}
