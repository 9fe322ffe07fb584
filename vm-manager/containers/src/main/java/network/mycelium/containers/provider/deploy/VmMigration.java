package network.mycelium.containers.provider.deploy;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.StateBinding;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.deploy.DiskOrders.Signing;
import network.mycelium.containers.provider.deploy.SnapshotOrders.Asking;
import network.mycelium.containers.runtime.RuntimeFault;

/// Live-migrates a VM. Its node replicates it to the target and hands it over; this starts that and follows it.
///
/// @param excludes whether a directive rules out the node with a peer id
/// @param out receives progress; null for none
public record VmMigration(
        MachineChanges changes,
        ReplicaLocator places,
        BiPredicate<Directive, String> excludes,
        Asking asking,
        Signing signing,
        PrintStream out) {
    /// To copy the memory and the disk.
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /// For the director to place the VM on the target.
    private static final Duration PLACEMENT = Duration.ofSeconds(30);

    /// In the refusal of a target that the VM's node does not take for available.
    private static final String UNAVAILABLE = "is unreachable, in maintenance, or not selected";

    private static final Duration POLL = Duration.ofMillis(250);

    /// @param to a node's name or peer ID; empty: its standby, or the node with the fewest workloads
    /// @return the name of the node where it runs now
    public String move(String instance, String to) throws Exception {
        Document document = ReplicatedDisks.refuse(changes.directing().machine(instance), "live migration");
        Optional<String> named = to.isEmpty() ? Optional.empty() : Optional.of(peer(to));
        StateBinding binding = binding(instance);
        String from = binding.owner();
        if (!Boolean.TRUE.equals(status(from, instance).get("runs"))) {
            throw new IllegalStateException("%s is not running. See `vm list`.".formatted(instance));
        }
        String target = named.orElseGet(() -> target(binding, instance));
        if (target.equals(from)) {
            throw new IllegalArgumentException("%s runs on %s already.".formatted(instance, to));
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        if (!document.deployment().hasOwnFence()) {
            tell("an older version deployed it, so it is suspended once for an update");
            signing.sign(changes.check(document, Optional.empty()));
            while (!Boolean.TRUE.equals(status(from, instance).get("movable"))) {
                pause(deadline, instance, "it has not resumed");
            }
        }
        begin(from, instance, target);
        await(instance, from, target, deadline);
        return places.name(target);
    }

    /// The VM's node may learn later than this one that the target is back, as from maintenance.
    private void begin(String from, String instance, String target) throws InterruptedException {
        long deadline = System.nanoTime() + PLACEMENT.toNanos();
        while (true) {
            try {
                order(from, instance, target);
                return;
            } catch (IllegalStateException e) {
                if (!e.getMessage().contains(UNAVAILABLE)
                        || !isAvailable(instance, target)
                        || System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
            Thread.sleep(POLL);
        }
    }

    private boolean isAvailable(String instance, String target) {
        return !excludes.test(changes.directing().named(instance), target)
                && changes.director().liveNodes().stream()
                        .anyMatch(node ->
                                node.peer().equals(target) && node.maintenance().isEmpty());
    }

    /// @param target empty cancels the migration
    private void order(String from, String instance, String target) throws InterruptedException {
        try {
            asking.order(from, instance, "move", target);
        } catch (RuntimeFault | IOException e) {
            throw new IllegalStateException(
                    "%s stays on %s: %s.".formatted(instance, places.name(from), e.getMessage()), e);
        }
    }

    private boolean isPlaced(String instance, String node) {
        return changes.director().placement(changes.directing().named(instance)).contains(node);
    }

    private StateBinding binding(String instance) {
        return changes.states().bindings(DeploymentDirectives.key(instance)).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "%s has not started yet, or its node runs an older version.".formatted(instance)));
    }

    private String peer(String to) {
        NodeReport target = changes.director().liveNodes().stream()
                .filter(node -> node.name().equals(to) || node.peer().equals(to))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no node %s now; there are: %s."
                        .formatted(
                                to,
                                String.join(
                                        ", ",
                                        changes.director().liveNodes().stream()
                                                .map(NodeReport::name)
                                                .toList()))));
        if (target.maintenance().isPresent()) {
            throw new IllegalArgumentException("%s is in maintenance; end that first.".formatted(to));
        }
        return target.peer();
    }

    private String target(StateBinding binding, String instance) {
        return changes.director().liveNodes().stream()
                .filter(node -> node.maintenance().isEmpty() && !node.peer().equals(binding.owner()))
                .filter(node -> unfit(node, instance).isEmpty())
                .min(Comparator.comparing(
                                (NodeReport node) -> !binding.standbys().contains(node.peer()))
                        .thenComparingInt(node -> node.components().size()))
                .map(NodeReport::peer)
                .orElseThrow(() -> new IllegalStateException("No other node can take %s now.".formatted(instance)));
    }

    /// Why a node has lately refused the VM.
    private static Optional<String> unfit(NodeReport node, String instance) {
        return node.components().stream()
                .filter(one -> one.component().equals(DeploymentDirectives.key(instance))
                        && one.state().equals("UNFIT"))
                .map(one -> one.problem())
                .findFirst();
    }

    /// What a node reports of the VM; empty if it does not respond.
    private Map<?, ?> status(String node, String instance) throws InterruptedException {
        try {
            return asking.order(node, instance, "copy") instanceof Map<?, ?> status ? status : Map.of();
        } catch (RuntimeFault | IOException e) {
            tell("%s does not respond: %s".formatted(places.name(node), e.getMessage()));
            return Map.of();
        }
    }

    private void await(String instance, String from, String target, long deadline) throws InterruptedException {
        String said = "";
        long placedBy = System.nanoTime() + PLACEMENT.toNanos();
        while (true) {
            StateBinding binding = binding(instance);
            if (binding.owner().equals(target)) {
                Map<?, ?> status = status(target, instance);
                if (Boolean.TRUE.equals(status.get("runs")) && Boolean.TRUE.equals(status.get("settled"))) {
                    return;
                }
            } else if (!binding.owner().equals(from)) {
                throw new IllegalStateException(
                        "%s failed over to %s during its migration.".formatted(instance, places.name(binding.owner())));
            } else {
                Map<?, ?> status = status(from, instance);
                if ("".equals(status.get("target")) && Boolean.TRUE.equals(status.get("owner"))) {
                    String why = changes.director().liveNodes().stream()
                            .filter(node -> node.peer().equals(target))
                            .flatMap(node -> unfit(node, instance).stream())
                            .map(problem -> "cannot run it: " + problem)
                            .findFirst()
                            .orElse("became unreachable, or cannot run it");
                    throw new IllegalStateException(
                            "%s stays on %s: %s %s.".formatted(instance, places.name(from), places.name(target), why));
                }
                if (isPlaced(instance, target)) {
                    placedBy = System.nanoTime() + PLACEMENT.toNanos();
                } else if (System.nanoTime() - placedBy > 0) {
                    order(from, instance, "");
                    throw new IllegalStateException("%s stays on %s: %s has no capacity for it."
                            .formatted(instance, places.name(from), places.name(target)));
                }
                String state = status.get("state") instanceof String text ? text : "being prepared";
                if (!state.equals(said) && Boolean.TRUE.equals(status.get("owner"))) {
                    tell("its standby: " + state);
                    said = state;
                }
            }
            pause(deadline, instance, "its standby: " + said);
        }
    }

    private static void pause(long deadline, String instance, String state) throws InterruptedException {
        if (System.nanoTime() - deadline > 0) {
            throw new IllegalStateException(
                    "%s has not moved after %d minutes (%s). The migration continues; `vm list` shows it."
                            .formatted(instance, TIMEOUT.toMinutes(), state));
        }
        Thread.sleep(POLL);
    }

    private void tell(String what) {
        if (out != null) {
            out.println("  " + what);
            out.flush();
        }
    }
}
