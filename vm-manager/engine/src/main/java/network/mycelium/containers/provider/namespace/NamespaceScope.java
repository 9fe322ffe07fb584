package network.mycelium.containers.provider.namespace;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.ReplicaSetup.Projection;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.support.json.Fields;

/// The namespaces that one call of a command is limited to. The HTTP API sets the option for a token with namespaces,
/// and refuses such a token every command that does not declare it.
///
/// @param namespaces empty for no limit
public record NamespaceScope(List<String> namespaces) {
    private static final String OPTION = "--within";

    /// A command that declares the option must apply it to everything that it reads or changes.
    public static CommandBuilder declare(CommandBuilder command) {
        return command.option(OPTION + " NAMESPACE,...", "Limit the command to these namespaces");
    }

    public static NamespaceScope of(Arguments a) {
        return new NamespaceScope(a.list(OPTION, ""));
    }

    public boolean isLimited() {
        return !namespaces.isEmpty();
    }

    public boolean includes(String namespace) {
        return !isLimited() || namespaces.contains(namespace);
    }

    /// @param name `NAME` or `NAME.NAMESPACE`, optionally followed by `/REPLICA` and `+SIDECAR`
    public boolean includesDeployment(String name) {
        return includes(Deployment.namespaceOf(name.split("[/+]", 2)[0]));
    }

    /// @throws IllegalArgumentException unless it [includes][#includesDeployment] the deployment
    public void require(String name) {
        if (!includesDeployment(name)) {
            throw new IllegalArgumentException("%s is outside of the permitted namespaces (%s). Name it NAME.NAMESPACE."
                    .formatted(Fields.shown(name), String.join(", ", namespaces)));
        }
    }

    /// Checks a change that a limited caller requests. Secrets belong to the whole network, so the caller may only add
    /// those that are named after the namespace.
    ///
    /// @param before the deployment that it replaces
    /// @throws IllegalArgumentException if it reaches beyond the namespaces
    public void require(Deployment wanted, Optional<Deployment> before, Tenants tenants) {
        if (!isLimited()) {
            return;
        }
        require(wanted.instance());
        if (tenants.quota(wanted.namespace()).isEmpty()) {
            throw new IllegalArgumentException(
                    "The namespace %s is not a tenant. An operator must run `container namespace set %s`."
                            .formatted(wanted.namespace(), wanted.namespace()));
        }
        wanted.dependsOn().forEach(dependency -> require(dependency.instance()));
        requireOwn("secrets", wanted, before, each -> names(each.secrets()));
        requireOwn(
                "setup.projections",
                wanted,
                before,
                each -> each.setup().projections().stream()
                        .map(Projection::secret)
                        .toList());
        requireOwn("config", wanted, before, each -> names(each.config()));
        List<String> known = before.stream().flatMap(NamespaceScope::published).toList();
        if (!published(wanted).allMatch(known::contains)) {
            throw new IllegalArgumentException("ports: only an operator can publish a port on the nodes.");
        }
    }

    /// `deploy` stores a variable that looks secret as `auto.NAMESPACE.…`.
    private static boolean isOwn(String value, String namespace) {
        return value.replaceFirst("^auto\\.", "").startsWith(namespace + ".");
    }

    /// As [#require(String)], and the deployment must exist. So a limited caller can neither name a container by its
    /// ID, nor get an error that lists the deployments of others.
    public void requireAmong(String name, Collection<String> deployments) {
        require(name);
        if (isLimited() && !deployments.contains(name.split("[/+]", 2)[0])) {
            throw new IllegalArgumentException(
                    "There is no deployment %s. See `container services`.".formatted(Fields.shown(name)));
        }
    }

    private static Stream<String> published(Deployment deployment) {
        return deployment.ports().stream().filter(Port::isPublished).map(Port::publication);
    }

    private static void requireOwn(
            String field, Deployment wanted, Optional<Deployment> before, Function<Deployment, List<String>> values) {
        List<String> known = before.map(values).orElse(List.of());
        for (String value : values.apply(wanted)) {
            if (!known.contains(value) && !isOwn(value, wanted.namespace())) {
                throw new IllegalArgumentException(
                        "%s: only an operator can add %s, because its name does not begin with \"%s.\"."
                                .formatted(field, value, wanted.namespace()));
            }
        }
    }

    private static List<String> names(List<Deployment.Given> values) {
        return values.stream().map(Deployment.Given::name).toList();
    }
}
