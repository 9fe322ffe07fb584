package network.mycelium.containers.provider.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateBinding;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.deploy.MachineChanges;
import network.mycelium.containers.provider.deploy.ReplicaLocator;
import network.mycelium.containers.provider.machine.MachineSpecs;
import network.mycelium.node.command.Table;

/// The table of `vm list`. It names a node only if the VM serves there, and a standby only if its disk is complete.
record MachineList(
        MachineChanges changes,
        ReplicaLocator places,
        Function<Deployment, Optional<ServiceView>> services,
        Function<String, Optional<String>> hypervisors) {
    Table table() {
        Table table = Table.of(
                "machine", "address", "memory", "processors", "image", "node", "backup", "status", "cpu", "hypervisor");
        for (Directive directive : changes.directing().all().values()) {
            Deployment deployment = DeploymentDirectives.document(directive).deployment();
            if (deployment.machine().isPresent()) {
                Optional<String> node = services.apply(deployment).stream()
                        .flatMap(view -> view.replicas().stream())
                        .filter(Replica::serving)
                        .map(replica -> places.name(replica.node()))
                        .findFirst();
                Optional<String> standby = changes.disks(deployment.instance()).stream()
                        .filter(disk -> deployment.hasCopy() && disk.role() == Role.STANDBY && disk.reachable())
                        .map(Located::node)
                        .findFirst();
                table.row(
                        deployment.instance(),
                        deployment.address(),
                        deployment.resources().memoryMiB() << 20,
                        MachineSpecs.processors(deployment),
                        deployment.image(),
                        node,
                        standby,
                        node.isPresent()
                                ? running(directive, deployment.hasCopy() && standby.isEmpty())
                                : waiting(directive),
                        deployment.machine().map(Machine::cpuModel).filter(model -> !model.isEmpty()),
                        hypervisors.apply(deployment.address()));
            }
        }
        return table;
    }

    private String running(Directive directive, boolean isUnprotected) {
        return changes.states().bindings(directive.key()).stream()
                .filter(StateBinding::isMoving)
                .map(binding -> "migrating to " + places.name(binding.target()))
                .findFirst()
                .orElse(isUnprotected ? "running without a standby" : "running");
    }

    private String waiting(Directive directive) {
        if (directive.count() == 0) {
            return "stopped";
        }
        Stream<String> reported = changes.director().liveNodes().stream()
                .flatMap(node -> node.components().stream()
                        .filter(one -> one.component().equals(directive.key())
                                && !one.problem().isEmpty())
                        .map(one -> node.name() + ": " + one.problem()));
        List<String> reasons = Stream.concat(changes.director().shortfall(directive).stream(), reported)
                .toList();
        return reasons.isEmpty() ? "starting" : "waiting: " + String.join("; ", reasons);
    }
}
