package network.mycelium.containers.provider.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.identity.SealedStatements.CONFIG;
import static network.mycelium.identity.SealedStatements.SECRET;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.core.document.SecretVariables;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Json;

/// Stores the variables of containers as secrets, because every member can read a deployment. Callers read and change
/// a deployment with its variables, and seal it last. Thread-safe.
public record SealedVariables(DeploymentDirectives directing, SealedStatements store) {
    private static final Logger LOG = System.getLogger(SealedVariables.class.getName());
    private static final Readers READERS = new Readers(Access.STANDARD, List.of(), Map.of());
    /// A hash in a secret's name would let any member test guesses of its content.
    private static final SecureRandom RANDOM = new SecureRandom();

    /// @param document as it is to be signed
    /// @param added the variables of its secrets that are not stored yet, by their names
    public record Sealing(Document document, Map<String, Map<String, String>> added) {}

    /// @throws IllegalStateException if this node cannot read the variables
    public Document opened(Document document) {
        return opened(new Sealing(document, Map.of()));
    }

    public Document opened(Sealing sealing) {
        Deployment deployment = sealing.document().deployment();
        return VariableProjections.opened(sealing.document(), secret -> {
            try {
                return sealing.added().containsKey(secret) ? sealing.added().get(secret) : read(secret);
            } catch (IdentityException e) {
                throw new IllegalStateException(
                        "The variables of %s cannot be read. %s Deploy it from a file that has them under environment."
                                .formatted(deployment.instance(), e.getMessage()),
                        e);
            }
        });
    }

    /// With its variables if this node can read them, and else as it is signed.
    public Document shown(Document document) {
        Map<String, Map<String, String>> variables = new HashMap<>();
        for (String secret : VariableProjections.secrets(document.deployment()).values()) {
            Optional<Map<String, String>> found = find(secret);
            if (found.isEmpty()) {
                return document;
            }
            variables.put(secret, found.get());
        }
        return VariableProjections.opened(document, variables::get);
    }

    private Optional<Map<String, String>> find(String secret) {
        try {
            return Optional.of(read(secret));
        } catch (IdentityException e) {
            LOG.log(Level.DEBUG, "{0}", e.getMessage());
            return Optional.empty();
        }
    }

    private Map<String, String> read(String secret) throws IdentityException {
        Map<String, String> variables = new TreeMap<>();
        try {
            Document.fieldsOf(new String(store.read(SECRET, secret), UTF_8))
                    .forEach((name, value) -> variables.put(name, String.valueOf(value)));
        } catch (IllegalArgumentException _) {
            // The parser's message could quote the secret.
            throw new IdentityException(
                    IdentityException.Kind.INVALID, "The secret %s is not a JSON object.".formatted(secret));
        }
        return variables;
    }

    /// Signs nothing. Unchanged variables keep their secret, so that no container is replaced for them.
    public Sealing seal(Document wanted) {
        Document open = opened(wanted);
        Optional<Deployment> before = Optional.ofNullable(
                        directing.all().get(open.deployment().instance()))
                .map(directive -> directing.standing(directive).deployment());
        // The containers of an earlier release stay as they are: sealing would replace them, and run a job again.
        if (before.filter(old -> old.container().equals(open.deployment().container()))
                .isPresent()) {
            return new Sealing(directing.changed(open.fields(), true), Map.of());
        }
        Map<String, String> present = before.map(VariableProjections::secrets).orElse(Map.of());
        Map<String, Map<String, String>> added = new TreeMap<>();
        Document sealed = VariableProjections.sealed(open, (container, variables) -> {
            String secret = present.get(container);
            if (secret == null || !find(secret).equals(Optional.of(variables))) {
                secret = VariableProjections.stem(open.deployment())
                        + HexFormat.of().toHexDigits(RANDOM.nextInt());
                added.put(secret, variables);
            }
            return secret;
        });
        return new Sealing(directing.changed(sealed.fields(), true), added);
    }

    /// An export only names the value of a file, or of a variable that looks secret, and `undeploy` removes that value.
    public void requireValues(Deployment deployment) {
        require(SECRET, deployment.secrets());
        require(CONFIG, deployment.config());
    }

    private void require(String kind, List<Deployment.Given> values) {
        for (Deployment.Given given : values) {
            if (SecretVariables.GENERATED.matcher(given.name()).matches()
                    && store.of(kind).stream().map(Statement::key).noneMatch(given.name()::equals)) {
                throw new IllegalStateException(
                        "The value %s was removed with its deployment. Store it again with `container %s set %1$s`."
                                .formatted(given.name(), kind.equals(SECRET) ? "secret" : "config"));
            }
        }
    }

    /// Signs the new secrets. Called just before their deployment is signed.
    ///
    /// @param spare gets their names, for [#release] in case the deployment is refused
    public void publish(Sealing sealing, Set<String> spare) throws IdentityException {
        for (var secret : sealing.added().entrySet()) {
            spare.add(secret.getKey());
            store.publish(SECRET, secret.getKey(), Json.write(secret.getValue()).getBytes(UTF_8), READERS);
        }
    }

    /// The generated secrets of a deployment, and of the one that its rollback restores.
    public static Set<String> usedBy(Directive directive) {
        return Directed.withRollback(directive)
                .map(text -> VariableProjections.secrets(Document.parse(text).deployment()))
                .flatMap(secrets -> secrets.values().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// The generated secrets that a change of a deployment may leave unused.
    public Set<String> usedBy(String instance) {
        Directive directive = directing.all().get(instance);
        return directive == null ? new TreeSet<>() : usedBy(directive);
    }

    /// Withdraws those of these secrets that no deployment uses. One that stays does no harm, so a failure is logged.
    public void release(Set<String> secrets) {
        Set<String> unused = stored().filter(secrets::contains).collect(Collectors.toCollection(TreeSet::new));
        if (unused.isEmpty()) {
            return;
        }
        directing.all().values().forEach(directive -> unused.removeAll(usedBy(directive)));
        for (String secret : unused) {
            try {
                store.withdraw(SECRET, secret);
            } catch (IdentityException e) {
                LOG.log(Level.WARNING, "The unused secret {0} was not removed: {1}", secret, e.getMessage());
            }
        }
    }

    /// Withdraws all secrets of a deployment that was removed, also those that a rollback has left.
    public void releaseAll(Deployment removed) {
        String stem = VariableProjections.stem(removed);
        release(stored().filter(name -> name.startsWith(stem) && VariableProjections.isGenerated(name))
                .collect(Collectors.toSet()));
    }

    private Stream<String> stored() {
        return store.of(SECRET).stream().map(Statement::key);
    }
}
