package network.mycelium.containers.provider.admission;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.component.Architectures;
import network.mycelium.containers.core.Companion;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Requests;
import network.mycelium.containers.core.Resources;
import network.mycelium.containers.core.document.Document;
import network.mycelium.node.resources.GrantSource;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.ResourceAmounts;

/// Checks before signing that this node holds a deployment's grant, and that the deployment's limits fit in it.
final class GrantAdmission {
    /// The smallest limits that a container runtime accepts.
    private static final long MIN_MEMORY_MIB = 4;

    private static final long MIN_MILLI_CPUS = 10;

    private final Supplier<Optional<GrantSource>> market;

    GrantAdmission(Supplier<Optional<GrantSource>> market) {
        this.market = market;
    }

    /// Names the grant by its request, which outlasts a provider. A missing limit becomes an equal share of the grant.
    Map<String, Object> withDefaults(Map<String, Object> fields) {
        if (!(fields.get("placement") instanceof Map<?, ?> given) || given.get("grant") == null) {
            return fields;
        }
        Deployment deployment = Document.of(fields).deployment();
        if (!usesGrant(deployment)) {
            return fields;
        }
        GrantSource.Held held = find(deployment);
        Map<Object, Object> placement = new LinkedHashMap<>(given);
        placement.put("grant", held.id());
        Map<Object, Object> limits =
                new LinkedHashMap<>(fields.get("resources") instanceof Map<?, ?> set ? set : Map.of());
        ResourceAmounts amounts = ResourceAmounts.of(held.amounts());
        long memoryMiB = (amounts.memoryBytes() >> 20) / replicas(deployment);
        long milliCpus = amounts.milliCpus() / replicas(deployment);
        limits.putIfAbsent("memoryMiB", Math.max(MIN_MEMORY_MIB, memoryMiB));
        limits.putIfAbsent("processors", Math.max(MIN_MILLI_CPUS, milliCpus) / 1000.0);
        Map<String, Object> all = new LinkedHashMap<>(fields);
        all.put("placement", placement);
        all.put("resources", limits);
        return all;
    }

    /// @param others all other deployments; a later one replaces an earlier one of the same name
    /// @throws IllegalArgumentException if the grant is not usable, or too small
    void check(Deployment deployment, Supplier<Stream<Deployment>> others) {
        if (deployment.placement().labels().containsKey(Grants.LABEL)) {
            throw new IllegalArgumentException(
                    "The label %s is reserved. Use --grant, or the field placement.grant.".formatted(Grants.LABEL));
        }
        if (deployment.placement().labels().containsKey(Architectures.LABEL)) {
            throw new IllegalArgumentException(
                    "The label %s is reserved. Use --arch, or the field placement.architectures."
                            .formatted(Architectures.LABEL));
        }
        if (!usesGrant(deployment)) {
            return;
        }
        GrantSource.Held held = find(deployment);
        if (!Stream.concat(
                        Stream.of(deployment.resources()),
                        deployment.pod().companions().stream().map(Companion::resources))
                .allMatch(GrantAdmission::reservesItsLimits)) {
            throw new IllegalArgumentException(
                    "In a grant, each container requires a CPU limit and a memory limit, and reserves both in full.");
        }
        Map<String, Deployment> inside = new TreeMap<>();
        Stream.concat(others.get(), Stream.of(deployment)).forEach(each -> inside.put(each.instance(), each));
        inside.values()
                .removeIf(each -> !usesGrant(each)
                        || !each.placement()
                                .grant()
                                .equals(deployment.placement().grant()));
        ResourceAmounts needed = inside.values().stream()
                .map(each -> each.reserved().times(replicas(each)))
                .reduce(ResourceAmounts.NONE, ResourceAmounts::plus);
        needed.toMap().forEach((resource, amount) -> {
            long granted = held.amounts().getOrDefault(resource, 0L);
            if (amount > granted) {
                throw new IllegalArgumentException(
                        ("The grant %s is too small for %s: it has %s, and the replicas need %s."
                                        + " Lower their limits, or request more.")
                                .formatted(
                                        held.id(),
                                        String.join(" and ", inside.keySet()),
                                        text(resource, granted),
                                        text(resource, amount)));
            }
        });
    }

    /// A deployment without replicas uses nothing, so it can be stopped after its grant has ended.
    private static boolean usesGrant(Deployment deployment) {
        return deployment.placement().grant().isPresent() && deployment.replicas() != 0;
    }

    /// A grant is on one node, so `all` is one replica.
    private static int replicas(Deployment deployment) {
        return Math.max(1, deployment.replicas());
    }

    private static boolean reservesItsLimits(Resources limits) {
        return limits.memoryMiB() > 0
                && limits.processors() > 0
                && limits.requests().equals(new Requests(limits.memoryMiB(), limits.processors()));
    }

    private GrantSource.Held find(Deployment deployment) {
        String id = deployment.placement().grant().orElseThrow();
        return market.get()
                .orElseThrow(() ->
                        new IllegalArgumentException(("The grant %s is unknown: the market does not run on this node."
                                        + " Deploy from the node that requested it.")
                                .formatted(id)))
                .find(id);
    }

    private static String text(Resource resource, long amount) {
        return switch (resource) {
            case MEMORY -> (amount >> 20) + " MiB of memory";
            case DISK -> (amount >> 20) + " MiB of disk";
            case PROCESSORS ->
                BigDecimal.valueOf(amount, 3).stripTrailingZeros().toPlainString()
                        + (amount == 1000 ? " CPU" : " CPUs");
            case GPUS -> amount + (amount == 1 ? " GPU" : " GPUs");
        };
    }
}
