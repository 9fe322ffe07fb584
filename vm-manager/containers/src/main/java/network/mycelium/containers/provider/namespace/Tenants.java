package network.mycelium.containers.provider.namespace;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The namespaces that have a `namespace` statement. All other namespaces have no quota and no isolation. Thread-safe.
@Component(service = Tenants.class)
public final class Tenants {
    public static final String KIND = "namespace";

    private static final Logger LOG = System.getLogger(Tenants.class.getName());

    private final Statements statements;

    @Activate
    public Tenants(@Reference Statements statements) {
        this.statements = statements;
    }

    /// The names of all tenants, sorted.
    public Set<String> names() {
        return statements.of(KIND).stream()
                .filter(statement -> statement.body().length > 0)
                .map(Statement::key)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// The quota of each tenant.
    public Map<String, Quota> all() {
        return statements.of(KIND).stream()
                .filter(statement -> statement.body().length > 0)
                .collect(Collectors.toMap(Statement::key, Tenants::read));
    }

    /// For each tenant, the other namespaces that may connect to it.
    public Map<String, Set<String>> allowed() {
        return all().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> Set.copyOf(one.getValue().allowed())));
    }

    /// Empty if the namespace is not a tenant. A malformed statement permits no replicas.
    public Optional<Quota> quota(String namespace) {
        return statements
                .find(KIND, namespace)
                .filter(statement -> statement.body().length > 0)
                .map(Tenants::read);
    }

    private static Quota read(Statement statement) {
        try {
            return Quota.parse(statement.body());
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "The namespace {0} is malformed: {1}", statement.key(), e.getMessage());
            return new Quota(Map.of(Quota.Resource.REPLICAS, 0L), Quota.DEFAULT_VOLUME_SIZE, List.of());
        }
    }

    /// Calls the listener after each change of a tenant. The listener must not block.
    ///
    /// @return closing it ends the calls
    public AutoCloseable listen(Runnable listener) {
        return statements.listen(statement -> {
            if (statement.kind().equals(KIND)) {
                listener.run();
            }
        });
    }
}
