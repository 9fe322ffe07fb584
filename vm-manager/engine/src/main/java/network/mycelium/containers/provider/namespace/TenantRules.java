package network.mycelium.containers.provider.namespace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Resources;
import network.mycelium.containers.core.ServiceClass;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.namespace.Quota.Resource;

/// What a tenant may not deploy.
public final class TenantRules {
    private TenantRules() {}

    /// Why a deployment may not mount one of its volumes: it belongs to a tenant other than its own.
    public static Optional<String> foreignVolume(Deployment deployment, Predicate<String> isTenant) {
        return deployment.volumes().stream()
                .filter(volume -> !volume.namespace(deployment).equals(deployment.namespace())
                        && isTenant.test(volume.namespace(deployment)))
                .map(volume ->
                        "volumes: %s belongs to the tenant %s".formatted(volume.source(), volume.namespace(deployment)))
                .findFirst();
    }

    /// Each begins with the field to change.
    public static List<String> violations(Deployment deployment, Quota quota) {
        List<Resources> containers = QuotaLedger.containers(deployment).toList();
        boolean isVm = deployment.machine().isPresent();
        List<String> found = new ArrayList<>();
        if (deployment.volumes().stream().anyMatch(volume -> volume.kind() == Volume.Kind.HOST)) {
            found.add("volumes: a tenant cannot mount host paths");
        }
        if (deployment.volumes().stream()
                .anyMatch(volume -> !volume.namespace(deployment).equals(deployment.namespace()))) {
            found.add("volumes: a tenant can mount only the volumes of its own namespace");
        }
        if (containers.stream().anyMatch(each -> !each.devices().isEmpty())) {
            found.add("resources.devices: a tenant cannot use devices");
        }
        if (!deployment.security().capabilities().isEmpty()) {
            found.add("security.capabilities: a tenant cannot add capabilities");
        }
        if (Stream.of("memlock", "nice", "rtprio")
                .anyMatch(deployment.pod().sandbox().ulimits()::containsKey)) {
            found.add("ulimits: a tenant cannot set memlock, nice or rtprio");
        }
        if (!deployment.security().seccomp()) {
            found.add("security.seccomp: a tenant cannot disable seccomp");
        }
        if (!deployment.pod().sandbox().appArmor()) {
            found.add("security.appArmor: a tenant cannot disable AppArmor");
        }
        if (!isVm && !deployment.security().userNamespace()) {
            found.add("security.userNamespace: a tenant requires a user namespace");
        }
        if (deployment.serviceClass() == ServiceClass.CRITICAL_INFRASTRUCTURE) {
            found.add("class: a tenant cannot use critical-infrastructure");
        }
        if (!deployment.driver().isBuiltIn()) {
            found.add("driver: a tenant cannot use the task driver of another bundle");
        }
        if (deployment.replicas() == Deployment.EVERYWHERE && !quota.limits().isEmpty()) {
            found.add("replicas: a quota requires a number");
        }
        if (quota.limits().containsKey(Resource.MEMORY)
                && containers.stream().anyMatch(each -> each.memoryMiB() == 0)) {
            found.add("resources.memoryMiB: a memory quota requires a limit for each container");
        }
        if (quota.limits().containsKey(Resource.CPUS)
                && !isVm
                && containers.stream().anyMatch(each -> each.processors() == 0)) {
            found.add("resources.processors: a CPU quota requires a limit for each container, such as --cpus 0.5");
        }
        if (quota.limits().containsKey(Resource.VOLUMES)
                && isVm
                && deployment.machine().get().diskGiB() == 0) {
            found.add("machine.diskGiB: a volume quota requires a disk size");
        }
        return found;
    }
}
