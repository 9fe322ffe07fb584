package network.mycelium.containers.provider.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Discovery;
import network.mycelium.containers.core.address.PublishedPorts;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;

/// Gives a deployment addresses and published ports that no other has.
///
/// @param deployed gives all present deployments
/// @param nodes gives the size of the network
record DeploymentAddresses(ServiceAddresses range, Supplier<List<Deployment>> deployed, IntSupplier nodes) {
    private static final int MOST_REPLICAS = 1000;

    /// The address of a new service.
    String choose(Deployment deployment) {
        return range.choose(deployment.key(), taken());
    }

    /// The address that a deployment has, or would get.
    String of(String instance) {
        return deployed.get().stream()
                .filter(each -> each.instance().equals(instance))
                .map(Deployment::address)
                .findFirst()
                .orElseGet(() -> range.choose(
                        instance.contains(".") ? instance : instance + "." + Deployment.DEFAULT_NAMESPACE, taken()));
    }

    /// The document with an address for each replica.
    ///
    /// @param before the deployment that it replaces
    /// @throws IllegalArgumentException if it conflicts with that or with another deployment
    Document assign(Document document, Optional<Deployment> before) {
        Deployment deployment = document.deployment();
        before.filter(old ->
                        old.discovery().isService() != deployment.discovery().isService())
                .ifPresent(old -> {
                    throw new IllegalArgumentException("%s is the name of a %s. Choose another name, or undeploy it."
                            .formatted(old.instance(), old.discovery().isService() ? "service" : "deployment"));
                });
        if (deployment.publishes()) {
            PublishedPorts.check(deployment, deployed.get());
        }
        List<String> blocks = before.map(old -> old.discovery().addressBlocks()).orElse(List.of());
        // The numbers of stateless replicas reach twice their count while they move. The network may also grow.
        int count = deployment.replicas() == Deployment.EVERYWHERE ? nodes.getAsInt() : deployment.replicas();
        int replicas = deployment.replication().stateful() ? count : Math.min(2 * count, MOST_REPLICAS);
        if (replicas / ServiceAddresses.BLOCK > blocks.size()) {
            List<String> taken = taken();
            taken.add(deployment.address());
            blocks = range.grown(deployment.key(), blocks, replicas, taken);
        }
        return blocks.equals(deployment.discovery().addressBlocks())
                ? document
                : document.with(Discovery.ADDRESS_BLOCKS, blocks.isEmpty() ? null : blocks);
    }

    private List<String> taken() {
        List<String> taken = new ArrayList<>();
        for (Deployment each : deployed.get()) {
            taken.add(each.address());
            taken.addAll(each.discovery().addressBlocks());
        }
        return taken;
    }
}
