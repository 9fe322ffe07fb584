package network.mycelium.containers.provider.deploy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.Architectures;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;

/// Decides from the nodes' reports to which architectures a deployment is restricted.
record ArchitectureChoice(List<NodeReport> nodes) {
    /// Earlier versions recorded no architecture, and ran VMs on this one alone.
    private static final String LEGACY_VM = "amd64";

    /// The architectures that the selector names; empty for no restriction.
    ///
    /// A node of an earlier version takes a selector with architectures for one that excludes it.
    /// So while such a node
    /// could run the deployment, the selector names none, and each node refuses what it cannot run.
    ///
    /// @param usable those on which the deployment can run
    /// @param wasRestricted whether its present selector names any
    List<String> selected(List<String> usable, boolean wasRestricted) {
        if (usable.containsAll(Architectures.SUPPORTED)) {
            return List.of();
        }
        boolean excludesAny = false;
        boolean hasUnknown = false;
        for (NodeReport node : nodes) {
            String architecture = Architectures.of(node);
            boolean isLabelled = node.status().containsKey(Architectures.LABEL);
            if (node.status().isEmpty() && node.components().isEmpty()) {
                hasUnknown = true;
            } else if (!architecture.isEmpty() && !usable.contains(architecture)) {
                excludesAny = true;
            } else if (!isLabelled) {
                return List.of();
            }
        }
        // An unreachable member may run an earlier version.
        return hasUnknown && !excludesAny && !wasRestricted ? List.of() : usable;
    }

    /// The one architecture of a VM: that of its disk, or else the one that most nodes have.
    ///
    /// @param old the VM whose disk it keeps
    /// @param diskPeer the node with the disk of an undeployed VM, with which it continues
    String ofVm(Deployment wanted, Optional<Deployment> old, Optional<String> diskPeer) {
        if (old.isPresent()) {
            return ofVm(old.get());
        }
        List<String> usable = wanted.placement().usableArchitectures();
        return nodes.stream()
                .filter(node -> diskPeer.equals(Optional.of(node.peer())))
                .map(Architectures::of)
                .filter(usable::contains)
                .findFirst()
                .or(() -> usable.stream().max(Comparator.comparingLong(this::count)))
                .orElse(LEGACY_VM);
    }

    /// The architecture of a VM that is deployed, or about to be.
    static String ofVm(Deployment deployed) {
        return deployed.placement().imageArchitectures().stream().findFirst().orElse(LEGACY_VM);
    }

    private long count(String architecture) {
        return nodes.stream()
                .filter(node -> Architectures.of(node).equals(architecture))
                .count();
    }
}
