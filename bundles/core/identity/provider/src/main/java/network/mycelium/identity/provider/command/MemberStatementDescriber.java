package network.mycelium.identity.provider.command;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import network.mycelium.identity.core.member.Exclusion;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.seed.SeedPlaces;
import network.mycelium.libp2p.PeerId;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Describes the statements about who belongs to the network.
@Component
public final class MemberStatementDescriber implements StatementDescriber {
    private final NetworkIdentity identity;

    @Activate
    public MemberStatementDescriber(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public Optional<List<String>> describe(Statement statement) {
        return switch (statement.kind()) {
            case Exclusion.KIND -> Optional.of(exclusion(statement));
            case MemberBody.KIND, MemberDecisions.ADMISSION -> Optional.of(certificate(statement));
            case SeedPlaces.KIND ->
                Optional.of(SeedPlaces.parse(statement.body()).places().stream()
                        .map(URI::toString)
                        .toList());
            default -> Optional.empty();
        };
    }

    private String name(String id) {
        return identity.member(PeerId.parse(id)).map(member -> member.name()).orElse(id);
    }

    private List<String> exclusion(Statement statement) {
        Exclusion exclusion = Exclusion.parse(statement.body());
        List<String> facts = new ArrayList<>();
        facts.add((exclusion.lifted() ? "include " : "exclude ") + name(statement.key()));
        if (!exclusion.reason().isEmpty()) {
            facts.add("reason: " + exclusion.reason());
        }
        if (exclusion.evidence().length > 0) {
            facts.add("%d bytes of evidence".formatted(exclusion.evidence().length));
        }
        return facts;
    }

    private List<String> certificate(Statement statement) {
        MemberBody member = MemberBody.parse(statement.key(), statement.body());
        if (member.revoked()) {
            return List.of("revoke " + name(statement.key()));
        }
        List<String> facts = new ArrayList<>();
        facts.add("admit " + member.name());
        member.firstKey()
                .filter(key -> !key.peer().equals(statement.key()))
                .ifPresent(key -> facts.add("key " + key.peer()));
        facts.add("access " + member.access().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        member.roles().forEach(role -> facts.add("role " + role));
        member.labels().forEach(label -> facts.add("label %s=%s".formatted(label.name(), label.value())));
        return facts;
    }
}
