package network.mycelium.containers.provider.namespace;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.containers.core.Companion;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Resources;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.namespace.Quota.Resource;
import network.mycelium.node.resources.ResourceAmounts;

/// Divides the quota of one namespace among its deployments. This is a pure function of what is signed, so all nodes
/// permit the same replicas, also when concurrent writers have signed more than the quota.
public final class QuotaLedger {
    private final Quota quota;
    private final Map<Resource, Long> used = new HashMap<>();
    private final Set<String> sharedVolumes = new HashSet<>();
    private final Map<String, Grant> grants = new TreeMap<>();

    /// @param replicas how many of a deployment's replicas may run
    /// @param reason why no more may; empty if these are all
    public record Grant(int replicas, String reason) {}

    /// @param deployments in the order of their signing; the last ones get what is left
    public QuotaLedger(Quota quota, List<Deployment> deployments) {
        this.quota = quota;
        deployments.forEach(each -> grants.put(each.key(), admit(each)));
    }

    private Grant admit(Deployment deployment) {
        List<String> violations = TenantRules.violations(deployment, quota);
        if (deployment.replicas() != 0 && !violations.isEmpty()) {
            return new Grant(0, String.join("; ", violations));
        }
        if (deployment.replicas() == Deployment.EVERYWHERE) {
            return new Grant(Integer.MAX_VALUE, "");
        }
        for (int replicas = 0; replicas < deployment.replicas(); replicas++) {
            Map<Resource, Long> cost = cost(deployment);
            for (Resource resource : Resource.values()) {
                long limit = quota.limits().getOrDefault(resource, Long.MAX_VALUE);
                if (cost.get(resource) > limit - used(resource)) {
                    return new Grant(
                            replicas,
                            "the %s quota of the namespace %s permits %d of %d replicas: each needs %s, and %s of %s are in use"
                                    .formatted(
                                            resource.label(),
                                            deployment.namespace(),
                                            replicas,
                                            deployment.replicas(),
                                            resource.show(cost.get(resource)),
                                            resource.show(used(resource)),
                                            resource.show(limit)));
                }
            }
            cost.forEach((resource, amount) -> used.merge(resource, amount, Long::sum));
            deployment.volumes().stream().filter(Volume::shared).forEach(volume -> sharedVolumes.add(volume.source()));
        }
        return new Grant(deployment.replicas(), "");
    }

    /// The cost of one more replica. The standby of a VM doubles it.
    private Map<Resource, Long> cost(Deployment deployment) {
        long copies = deployment.hasCopy() ? 2 : 1;
        long volumes = deployment.volumes().stream()
                .filter(volume -> volume.kind() == Volume.Kind.LOCAL
                        || (volume.kind() == Volume.Kind.NETWORK && !volume.readOnly()))
                .filter(volume -> !volume.shared() || !sharedVolumes.contains(volume.source()))
                .map(Volume::source)
                .distinct()
                .count();
        long replicated = deployment.volumes().stream()
                .filter(volume -> volume.mirroring().isPresent())
                .collect(Collectors.toMap(
                        Volume::source, volume -> volume.mirroring().get(), (first, _) -> first))
                .values()
                .stream()
                .mapToLong(one -> one.bytes() * one.wanted())
                .sum();
        long disk = deployment
                .machine()
                .filter(_ -> replicated == 0)
                .map(vm -> (long) vm.diskGiB() << 30)
                .orElse(0L);
        ResourceAmounts limits = deployment.limits();
        long cpus = limits.milliCpus();
        return Map.of(
                Resource.MEMORY,
                copies * limits.memoryBytes(),
                Resource.CPUS,
                copies * (cpus == 0 && deployment.machine().isPresent() ? 1000 : cpus),
                Resource.REPLICAS,
                1L,
                Resource.VOLUMES,
                volumes * quota.volumeSize() + replicated + copies * disk);
    }

    static Stream<Resources> containers(Deployment deployment) {
        return Stream.concat(
                Stream.of(deployment.resources()),
                deployment.pod().companions().stream().map(Companion::resources));
    }

    /// What the permitted replicas use.
    public long used(Resource resource) {
        return used.getOrDefault(resource, 0L);
    }

    /// Empty for a deployment that this ledger does not list.
    public Optional<Grant> grant(Deployment deployment) {
        return Optional.ofNullable(grants.get(deployment.key()));
    }

    /// A line for each deployment that may not run all its replicas.
    public List<String> problems() {
        return grants.entrySet().stream()
                .filter(each -> !each.getValue().reason().isEmpty())
                .map(each -> each.getKey() + ": " + each.getValue().reason())
                .toList();
    }

    /// Whether a deployment needs no more of any resource than another one.
    public static boolean isWithin(Quota quota, Deployment smaller, Deployment larger) {
        var unlimited = new Quota(Map.of(), quota.volumeSize(), List.of());
        var less = new QuotaLedger(unlimited, List.of(smaller));
        var more = new QuotaLedger(unlimited, List.of(larger));
        return Stream.of(Resource.values()).allMatch(resource -> less.used(resource) <= more.used(resource));
    }
}
