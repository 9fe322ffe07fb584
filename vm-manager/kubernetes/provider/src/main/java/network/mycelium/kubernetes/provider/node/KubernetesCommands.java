package network.mycelium.kubernetes.provider.node;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.https.HttpsServers;
import network.mycelium.https.TokenGrant;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.kubernetes.core.api.GarbageCollector;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.provider.server.Kubeconfig;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.spores.CoordinationException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands of the API server.
@Component(service = CommandGroup.class)
public final class KubernetesCommands implements CommandGroup {
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_ROWS = 1000;

    private final ServerComponent server;
    private final HttpsServers https;
    private final NetworkIdentity identity;

    @Activate
    public KubernetesCommands(
            @Reference ServerComponent server, @Reference HttpsServers https, @Reference NetworkIdentity identity) {
        this.server = server;
        this.https = https;
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "kubernetes",
                Command.named("kubeconfig", "Create a token, and print a configuration for kubectl and Helm")
                        .details("`http token list` shows the token, and `http token revoke` revokes it.")
                        .option(
                                "--namespace NAMESPACE",
                                "Limit the token to this namespace, and create the namespace if needed")
                        .option("--read-only", "Allow no changes, and no access to Secrets, logs or containers")
                        .option(
                                "--server URL",
                                "The address by which the client reaches this node, if it is on another host")
                        .option("--name NAME", "A name for the token; by default kubernetes- and a random suffix")
                        .option(
                                "--ttl DURATION",
                                ValueType.duration(ChronoUnit.DAYS)
                                        .between("0", "3650d")
                                        .orElse("90d"),
                                "The lifetime of the token, or 0 for no expiry")
                        .example("--namespace shop --ttl 30d")
                        .localOnly()
                        .runs(this::kubeconfig),
                Command.named("status", "Show the address of the Kubernetes API and the size of its store")
                        .access(Access.READ_ONLY)
                        .answers(
                                "{listens:text?, ready:flag, writable:flag, objects:integer, bytes:integer, maxBytes:integer, "
                                        + "revision:integer, watches:integer, ignored:integer, problem:text?}")
                        .runs(_ -> Table.single(server.status())),
                Command.named("workloads", "List the Kubernetes workloads of all namespaces")
                        .access(Access.READ_ONLY)
                        .answers("[id, namespace, kind, name, ready:integer, desired:integer, created:time?]")
                        .runs(_ -> workloads()),
                Command.named("adopt", "Sign the ignored objects that came from a backup or a former operator")
                        .details("A member can replay a deleted object, so check the list of --dry-run first.")
                        .option("--dry-run", "List the objects, and sign nothing")
                        .example("--dry-run")
                        .usesKey()
                        .answers("[object, signer]")
                        .runs(this::adopt));
    }

    private Shown kubeconfig(Arguments a) throws IOException, InterruptedException {
        String namespace = a.option("--namespace", "default");
        if (!NAMESPACE.matcher(namespace).matches()) {
            throw new UsageException(
                    "Invalid namespace \"%s\": expected at most 63 lowercase letters, digits and hyphens."
                            .formatted(namespace));
        }
        String url = a.option("--server", server.url());
        if (!url.matches("https://[^/\\s@?#]+/?")) {
            throw new UsageException("Invalid server \"%s\": expected https://HOST:PORT.".formatted(url));
        }
        Network network = NetworkIdentity.needed(identity.network().orElse(null));
        server.awaitStart(START_TIMEOUT);
        boolean writes = !a.has("--read-only");
        if (writes) {
            StoreComponent storage = requireOperator("Run this command on an operator node, or add --read-only.");
            GarbageCollector.ensureNamespace(storage.writes, namespace);
        }
        String name =
                a.option("--name", "kubernetes-" + UUID.randomUUID().toString().substring(0, 8));
        var grant = new TokenGrant(
                name,
                writes ? Access.FULL : Access.READ_ONLY,
                writes,
                a.has("--namespace") ? List.of(namespace) : List.of());
        String token = https.createToken(grant, Optional.of(a.duration("--ttl")).filter(ttl -> !ttl.isZero()));
        String certificate = server.listener().certificate();
        // The generated certificate names only localhost, whichever address the client uses.
        String dnsName = Kubeconfig.dnsName(certificate);
        String serverName = dnsName.equals("localhost") || !a.has("--server") ? dnsName : "";
        var config = new Kubeconfig(network.name(), url, certificate, serverName, name, token, namespace);
        return new Shown(config.yaml(), config.json());
    }

    private StoreComponent requireOperator(String remedy) {
        StoreComponent storage = server.storage();
        if (!storage.store.isWritable()) {
            throw new IllegalStateException(
                    "This node is not an operator, so it cannot sign Kubernetes objects. " + remedy);
        }
        return storage;
    }

    private Table workloads() {
        Table table = Table.of("id", "namespace", "kind", "name", "ready", "desired", "created");
        Stream.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET)
                .flatMap(kind -> server.loaded().stream().flatMap(store -> store.list(kind, "").stream()))
                .limit(MAX_ROWS)
                .forEach(object -> {
                    ObjectKey key = ObjectKey.of(object);
                    boolean perNode = key.kind() == Kind.DAEMON_SET;
                    table.row(
                            key.toString(),
                            key.namespace(),
                            key.kind().kindName(),
                            key.name(),
                            object.number("status", perNode ? "numberReady" : "readyReplicas"),
                            perNode
                                    ? object.number("status", "desiredNumberScheduled")
                                    : object.number("spec", "replicas"),
                            Optional.of(object.text("metadata", "creationTimestamp"))
                                    .filter(time -> !time.isEmpty())
                                    .map(Instant::parse));
                });
        return table;
    }

    private Table adopt(Arguments a) throws CoordinationException {
        Table table = Table.of("object", "signer");
        requireOperator("Run this command on an operator node.")
                .repair
                .adopt(a.has("--dry-run"))
                .forEach((object, signer) -> table.row(
                        object, identity.member(signer).map(Member::name).orElse(signer.toString())));
        return table;
    }
}
