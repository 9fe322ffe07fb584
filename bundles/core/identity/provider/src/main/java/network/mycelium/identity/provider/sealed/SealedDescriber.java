package network.mycelium.identity.provider.sealed;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import org.osgi.service.component.annotations.Component;

/// Describes who can read a secret or a configuration. Its content stays encrypted until it is in effect.
@Component
public final class SealedDescriber implements StatementDescriber {
    @Override
    public Optional<List<String>> describe(Statement statement) {
        if (!List.of(SealedStatements.SECRET, SealedStatements.CONFIG).contains(statement.kind())) {
            return Optional.empty();
        }
        if (statement.body().length == 0) {
            return Optional.of(List.of("remove"));
        }
        Readers readers = SealedContent.parse(statement.body()).readers();
        List<String> facts = new ArrayList<>(List.of(
                "encrypted content",
                "readers need %s access".formatted(readers.least().text())));
        readers.roles().forEach(role -> facts.add("role " + role));
        readers.labels().forEach((name, value) -> facts.add("label %s=%s".formatted(name, value)));
        return Optional.of(facts);
    }
}
