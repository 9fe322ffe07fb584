package network.mycelium.containers.provider;

import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.containers.images.registry.Login;
import network.mycelium.containers.images.registry.RegistryPolicy;
import network.mycelium.containers.images.registry.RegistryRoutes;
import network.mycelium.containers.images.registry.RegistrySettings;
import network.mycelium.containers.provider.namespace.Egress;
import network.mycelium.containers.provider.namespace.Quota;

/// Which registries this node contacts and how, by its current settings. Thread-safe.
record RegistryAccess(Supplier<ContainersConfig> config) {
    private static final System.Logger LOG = System.getLogger(RegistryAccess.class.getName());

    RegistrySettings settings(Logins logins) {
        return new RegistrySettings(
                (registry, problems) -> login(logins, registry, problems),
                this::isPlain,
                RegistrySettings.USUAL.patience(),
                this::isAllowed,
                this::routes);
    }

    /// The name of a tenant's image must not lead the node to where the tenant's containers cannot connect.
    RegistryPolicy of(String tenant, Quota quota) {
        return new RegistryPolicy(
                this::isNamed,
                address -> Egress.isOpen(quota, address, isOfHost(address)),
                ("is closed to the tenant %1$s, since it is not on the public internet;"
                                + " an operator can open it with `container namespace set %1$s --egress ADDRESS`")
                        .formatted(tenant));
    }

    private static boolean isOfHost(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            LOG.log(Level.WARNING, "The addresses of this host cannot be read: {0}", e.getMessage());
            return true;
        }
    }

    private boolean isNamed(String registry) {
        return List.of(config.get().allowed_registries()).contains(registry)
                || isPlain(registry)
                || routes().mirrors().stream().anyMatch(mirror -> mirror.host().equals(registry));
    }

    private Optional<Login> login(Logins logins, String registry, Consumer<String> problems) {
        Consumer<String> logged =
                problems.andThen(problem -> LOG.log(Level.WARNING, "Credentials for {0}: {1}", registry, problem));
        return new CredentialHelpers(List.of(config.get().registry_helpers()), "docker-credential-")
                .of(registry, logged)
                .or(() -> logins.of(registry, logged));
    }

    private boolean isPlain(String registry) {
        return List.of(config.get().plain_registries()).contains(registry);
    }

    private RegistryRoutes routes() {
        ContainersConfig now = config.get();
        return RegistryRoutes.of(
                List.of(now.registry_mirrors()),
                now.registry_proxy(),
                List.of(now.registry_ca_files()),
                System.getenv());
    }

    private boolean isAllowed(String registry) {
        List<String> allowed = List.of(config.get().allowed_registries());
        return allowed.isEmpty() || allowed.contains(registry);
    }
}
