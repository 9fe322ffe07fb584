package network.mycelium.containers.provider.namespace;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The namespaces that have a `namespace` statement. All other namespaces have no quota and no isolation. Thread-safe.
///
/// Statements arrive in any order, so a tenant's deployment has the field [Document#TENANT]. A namespace with such a
/// deployment is awaited while this node has neither its statement nor a later removal. It is then isolated like a
/// tenant to which nothing was opened, and starts no replica.
@Component(service = Tenants.class)
public final class Tenants {
    public static final String KIND = "namespace";

    private static final Logger LOG = System.getLogger(Tenants.class.getName());

    private final Statements statements;
    private final Director director;

    @Activate
    public Tenants(@Reference Statements statements, @Reference Director director) {
        this.director = director;
        this.statements = statements;
    }

    /// The names of the tenants whose statements this node has, sorted.
    public Set<String> names() {
        return statements.of(KIND).stream()
                .filter(statement -> statement.body().length > 0)
                .map(Statement::key)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// The quota of each tenant.
    public Map<String, Quota> all() {
        // In this order, a statement that arrives meanwhile is not missed.
        Map<String, Quota> all = new HashMap<>();
        awaited().forEach(namespace -> all.put(namespace, Quota.UNLIMITED));
        statements.of(KIND).stream()
                .filter(statement -> statement.body().length > 0)
                .forEach(statement -> all.put(statement.key(), read(statement)));
        return all;
    }

    /// The namespaces whose statements have yet to arrive, sorted.
    public Set<String> awaited() {
        return marked().map(Tenants::namespace)
                .distinct()
                .filter(this::isAwaited)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public boolean isAwaited(String namespace) {
        Optional<Statement> known = statements.find(KIND, namespace);
        return !isTenant(known) && since(namespace, known).isPresent();
    }

    /// The value of [Document#TENANT] for a deployment that is signed now; empty if the namespace is not a tenant.
    public OptionalLong since(String namespace) {
        return since(namespace, statements.find(KIND, namespace));
    }

    private OptionalLong since(String namespace, Optional<Statement> known) {
        // Sequence numbers begin again with each charter.
        long issued = known.map(statement -> statement.issued().toEpochMilli()).orElse(0L);
        return isTenant(known)
                ? OptionalLong.of(issued)
                : marked().filter(directive -> namespace(directive).equals(namespace))
                        .mapToLong(Tenants::mark)
                        .filter(mark -> mark > issued)
                        .max();
    }

    private static boolean isTenant(Optional<Statement> known) {
        return known.filter(statement -> statement.body().length > 0).isPresent();
    }

    /// The directives that may have the field. Most have not, and need not be parsed.
    private Stream<Directive> marked() {
        return director.directives().stream()
                .filter(directive -> !namespace(directive).equals(Deployment.DEFAULT_NAMESPACE))
                .filter(directive -> Directed.document(directive)
                        .filter(text -> text.contains(Document.TENANT))
                        .isPresent());
    }

    private static String namespace(Directive directive) {
        return Deployment.namespaceOf(directive.instance());
    }

    private static long mark(Directive directive) {
        try {
            Map<String, Object> fields =
                    Document.fieldsOf(Directed.document(directive).orElseThrow());
            return fields.get(Document.TENANT) instanceof Long since ? since : 0;
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "{0} cannot be read, so it does not run: {1}", directive.key(), e.getMessage());
            return 0;
        }
    }

    /// For each tenant, the other namespaces that may connect to it.
    public Map<String, Set<String>> allowed() {
        return all().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> Set.copyOf(one.getValue().allowed())));
    }

    /// Empty if the namespace is not a tenant. A malformed statement permits no replicas.
    public Optional<Quota> quota(String namespace) {
        Optional<Statement> known = statements.find(KIND, namespace);
        if (isTenant(known)) {
            return known.map(Tenants::read);
        }
        return since(namespace, known).isPresent() ? Optional.of(Quota.UNLIMITED) : Optional.empty();
    }

    private static Quota read(Statement statement) {
        try {
            return Quota.parse(statement.body());
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "The namespace {0} is malformed: {1}", statement.key(), e.getMessage());
            return new Quota(Map.of(Quota.Resource.REPLICAS, 0L), Quota.DEFAULT_VOLUME_SIZE, List.of());
        }
    }
}
