package network.mycelium.ipfs.swarm;

import java.util.List;
import java.util.Optional;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import org.osgi.service.component.annotations.Component;

/// Describes a publication for the operators who sign it.
@Component
public final class PublicationDescriber implements StatementDescriber {
    @Override
    public Optional<List<String>> describe(Statement statement) {
        if (!statement.kind().equals(PublicationMarks.KIND)) {
            return Optional.empty();
        }
        String path = Publication.parse(statement.key()).path();
        return Optional.of(List.of(
                statement.body().length == 0
                        ? path + " is no longer served outside the network"
                        : path + " becomes readable for everyone on the public IPFS network"));
    }
}
