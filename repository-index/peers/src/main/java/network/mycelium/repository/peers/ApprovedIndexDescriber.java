package network.mycelium.repository.peers;

import java.util.List;
import java.util.Optional;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import org.osgi.service.component.annotations.Component;

/// Describes the approval of a publisher's index.
@Component
public final class ApprovedIndexDescriber implements StatementDescriber {
    @Override
    public Optional<List<String>> describe(Statement statement) {
        if (!statement.kind().equals(ApprovedIndex.KIND)) {
            return Optional.empty();
        }
        ApprovedIndex index = ApprovedIndex.parse(statement.body());
        return Optional.of(
                List.of("index " + index.sequence(), "SHA-256 " + index.index(), index.indexSize() + " bytes"));
    }
}
