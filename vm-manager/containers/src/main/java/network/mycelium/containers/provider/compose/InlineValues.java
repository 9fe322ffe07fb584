package network.mycelium.containers.provider.compose;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Director;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.containers.ContainerSecrets.Kind;
import network.mycelium.containers.DeploymentChange;
import network.mycelium.containers.DeploymentRequest;
import network.mycelium.containers.Deployments;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.core.document.SecretVariables;
import network.mycelium.containers.provider.compose.translate.ValueNames;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import network.mycelium.node.command.Access;

/// The secrets and configuration values that one command takes from files and variables. It stores them just before
/// their deployment, and removes those that no deployment or rollback requires any more. For one thread.
///
/// A name starts with the namespace, as those of a tenant must. It ends in random digits, not in a hash, which would
/// let any member test guesses of a password.
public final class InlineValues implements ValueNames {
    private static final Readers READERS = new Readers(Access.STANDARD, List.of(), Map.of());

    private record Value(Kind kind, String stem, String content) {}

    private final SealedStatements sealed;
    private final Director director;
    private final Deployments deployments;
    private final Map<Value, String> names = new HashMap<>();
    private final Map<String, Value> unsigned = new HashMap<>();
    private final SecureRandom random = new SecureRandom();

    public InlineValues(SealedStatements sealed, Director director, Deployments deployments) {
        this.sealed = sealed;
        this.director = director;
        this.deployments = deployments;
    }

    /// Whether this class named a value.
    public static boolean isInline(String name) {
        return SecretVariables.GENERATED.matcher(name).matches();
    }

    @Override
    public String name(Kind kind, String purpose, byte[] content) {
        String stem = "%.49s.auto-".formatted(purpose.replaceAll("[^\\w.-]", "-"));
        return names.computeIfAbsent(
                new Value(kind, stem, HexFormat.of().formatHex(content)),
                value -> stored(kind)
                        .filter(name -> name.startsWith(stem) && hasContent(kind, name, content))
                        .findFirst()
                        .orElseGet(() -> {
                            String name = stem + HexFormat.of().toHexDigits(random.nextInt());
                            unsigned.put(name, value);
                            return name;
                        }));
    }

    private boolean hasContent(Kind kind, String name, byte[] content) {
        try {
            return Arrays.equals(sealed.read(statement(kind), name), content);
        } catch (IdentityException e) {
            throw new IllegalStateException("Cannot read the stored value %s: %s".formatted(name, e.getMessage()), e);
        }
    }

    @Override
    public boolean exists(Kind kind, String name) {
        return stored(kind).anyMatch(name::equals);
    }

    private Stream<String> stored(Kind kind) {
        return sealed.of(statement(kind)).stream().map(Statement::key);
    }

    private static String statement(Kind kind) {
        return kind == Kind.SECRET ? SealedStatements.SECRET : SealedStatements.CONFIG;
    }

    /// Signs the new values of a deployment, and then the deployment.
    public DeploymentChange apply(DeploymentRequest request) throws IOException, RefusedException, IdentityException {
        Set<String> former = usedBy(DeploymentDirectives.instance(Document.fieldsOf(request.document())));
        Set<String> added = new HashSet<>();
        DeploymentChange change;
        try {
            for (String name : namesIn(Stream.of(request.document()))) {
                Value value = unsigned.remove(name);
                if (value != null) {
                    sealed.publish(statement(value.kind()), name, HexFormat.of().parseHex(value.content()), READERS);
                    added.add(name);
                }
            }
            change = deployments.apply(request);
        } catch (IOException | RefusedException | IdentityException | RuntimeException e) {
            try {
                removeUnused(added);
            } catch (IdentityException cleanup) {
                e.addSuppressed(cleanup);
            }
            throw e;
        }
        release(former);
        return change;
    }

    /// Removes a deployment and its values.
    ///
    /// @return as [Deployments#delete]
    public Optional<String> delete(String instance) throws RefusedException, IdentityException {
        Set<String> former = usedBy(instance);
        Optional<String> pending = deployments.delete(instance);
        release(former);
        return pending;
    }

    /// A value that this command has named stays, because a deployment that it has yet to sign may use it.
    private void release(Set<String> former) throws IdentityException {
        former.removeAll(names.values());
        removeUnused(former);
    }

    private void removeUnused(Set<String> candidates) throws IdentityException {
        if (candidates.isEmpty()) {
            return;
        }
        Set<String> used = namesIn(director.directives().stream().flatMap(Directed::withRollback));
        for (Kind kind : Kind.values()) {
            for (String name : stored(kind).filter(candidates::contains).toList()) {
                if (!used.contains(name)) {
                    sealed.withdraw(statement(kind), name);
                }
            }
        }
    }

    private Set<String> usedBy(String instance) {
        return namesIn(director.directives().stream()
                .filter(directive -> directive.key().equals(DeploymentDirectives.key(instance)))
                .flatMap(Directed::withRollback));
    }

    private static Set<String> namesIn(Stream<String> documents) {
        return documents
                .flatMap(document ->
                        SecretVariables.GENERATED.matcher(document).results().map(found -> found.group()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
