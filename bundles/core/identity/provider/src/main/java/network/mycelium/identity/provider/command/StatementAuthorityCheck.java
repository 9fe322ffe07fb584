package network.mycelium.identity.provider.command;

import java.util.List;
import network.mycelium.node.health.HealthCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Reports a bundle that registers the former extension point for authority, which no node calls. This check exists
/// only while there is one.
@Component
@SuppressWarnings("deprecation")
public final class StatementAuthorityCheck implements HealthCheck {
    private final String authority;

    @Activate
    public StatementAuthorityCheck(@Reference network.mycelium.identity.StatementAuthority authority) {
        this.authority = authority.getClass().getName();
    }

    @Override
    public String name() {
        return "statement authority";
    }

    @Override
    public Finding look() {
        return new Finding(
                "refused",
                List.of(
                        new Problem(
                                "the StatementAuthority %s is not called: only the charter decides who may sign"
                                        .formatted(authority),
                                "name validators with `network charter rule KIND quorum --validators NAME,...`, and implement QuorumEngine")));
    }
}
