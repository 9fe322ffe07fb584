package network.mycelium.kubernetes.provider.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.containers.ContainerSecrets;
import network.mycelium.containers.DeploymentRequest;
import network.mycelium.containers.Deployments;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statements;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.workload.sign.NativeWrites;
import network.mycelium.node.command.Access;

/// Signs through the services of the component `containers`.
record ContainerWrites(Deployments deployments, ContainerSecrets secrets, Statements statements)
        implements NativeWrites {
    private static final Logger LOG = System.getLogger(ContainerWrites.class.getName());
    /// Any node that runs containers may get any pod.
    private static final Readers READERS = new Readers(Access.STANDARD, List.of(), Map.of());

    @Override
    public void apply(JsonObject document) throws IOException, RefusedException {
        sign(DeploymentRequest.of(document.toString()));
    }

    @Override
    public void patch(JsonObject fields) throws IOException, RefusedException {
        sign(DeploymentRequest.patch(fields.toString()));
    }

    private void sign(DeploymentRequest request) throws IOException, RefusedException {
        deployments.apply(request.withForce(true).withWarnings(warning -> LOG.log(Level.WARNING, "{0}", warning)));
    }

    @Override
    public void delete(String instance) throws RefusedException {
        deployments.delete(instance);
    }

    @Override
    public Optional<String> proposal(String instance) {
        return proposal("directive", "containers/" + instance);
    }

    /// A large value has further statements, whose keys begin with its name and a tilde.
    private Optional<String> proposal(String kind, String key) {
        return statements.proposals().stream()
                .filter(each -> each.kind().equals(kind)
                        && (each.key().equals(key) || each.key().startsWith(key + "~")))
                .findFirst()
                .map(each -> "other operators have to sign it with `mycelium network approve %s %s`"
                        .formatted(kind, each.key()));
    }

    @Override
    public Set<String> values() {
        return Set.copyOf(secrets.names(ContainerSecrets.Kind.SECRET));
    }

    @Override
    public boolean hasValue(String name, String content) {
        return secrets.matches(ContainerSecrets.Kind.SECRET, name, content.getBytes(UTF_8));
    }

    @Override
    public void putValue(String name, String content) throws IdentityException {
        secrets.put(ContainerSecrets.Kind.SECRET, name, content.getBytes(UTF_8), READERS);
    }

    @Override
    public void removeValue(String name) throws IdentityException {
        secrets.remove(ContainerSecrets.Kind.SECRET, name);
    }

    @Override
    public Optional<String> valueProposal(String name) {
        return proposal(SealedStatements.SECRET, name);
    }
}
