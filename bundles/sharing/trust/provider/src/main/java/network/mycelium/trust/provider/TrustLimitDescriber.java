package network.mycelium.trust.provider;

import java.util.List;
import java.util.Optional;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import org.osgi.service.component.annotations.Component;

/// Describes limits of trust.
@Component
public final class TrustLimitDescriber implements StatementDescriber {
    @Override
    public Optional<List<String>> describe(Statement statement) {
        if (!statement.kind().equals(TrustLimit.KIND)) {
            return Optional.empty();
        }
        TrustLimit limit = TrustLimit.read(statement.body())
                .orElseThrow(() -> new IllegalArgumentException("expected a number from 0 to 1"));
        return Optional.of(List.of("trust at most " + limit.most(), "reason: " + limit.reason()));
    }
}
