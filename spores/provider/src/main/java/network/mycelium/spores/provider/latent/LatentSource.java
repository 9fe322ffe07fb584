package network.mycelium.spores.provider.latent;

import java.time.Duration;
import java.util.List;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.spores.core.latent.LatentRecord;
import network.mycelium.spores.core.latent.SignedRecord;
import network.mycelium.spores.provider.command.SporeSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The latent spore as a source of facts: what members tell of themselves.
@Component
public final class LatentSource implements SporeSource {
    private final LatentSpore spore;
    private final NetworkIdentity identity;

    @Activate
    public LatentSource(@Reference LatentSpore spore, @Reference NetworkIdentity identity) {
        this.spore = spore;
        this.identity = identity;
    }

    @Override
    public Kind kind() {
        return Kind.LATENT;
    }

    @Override
    public State state() {
        List<SignedRecord> all = spore.records().all();
        long heard = all.stream()
                .filter(one -> spore.living().contains(one.author()))
                .count();
        return new State("records of %d members, %d of them alive".formatted(all.size(), heard), spore.age());
    }

    /// @param name of a node, or its peer id
    @Override
    public List<Statement> about(String name) {
        return identity.members().stream()
                .filter(member ->
                        member.name().equals(name) || member.peer().toString().equals(name))
                .map(Member::peer)
                .flatMap(peer -> spore.records().get(peer).stream())
                .map(one -> new Statement(text(one), spore.age().orElse(Duration.ZERO)))
                .toList();
    }

    private String text(SignedRecord signed) {
        LatentRecord record = signed.record();
        return "%s; at %s; health %d %%; reserved: CPU %d %%, memory %d %%, disk %d %%; %d services"
                .formatted(
                        spore.living().contains(signed.author()) ? "alive" : "unreachable",
                        record.locations().isEmpty()
                                ? "no address"
                                : record.locations().getFirst(),
                        record.health(),
                        record.usage().processors(),
                        record.usage().memory(),
                        record.usage().disk(),
                        record.offers().size());
    }
}
