package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.command.SnapshotOrders.Asking;
import network.mycelium.containers.runtime.RuntimeFault;

/// Moves a virtual machine to another node while it runs: it goes on where its copy is. One that has none gets one for
/// that time.
///
/// @param out told how far it is; null to tell nothing
record Migration(
        Director director, Directing directing, Places places, Asking asking, Signing signing, PrintStream out) {
    /// To copy the memory and the disk.
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private static final Duration BETWEEN = Duration.ofMillis(250);
    /// Of the node that it was moved to, among all that the deployment prefers.
    private static final int WEIGHT = 100;

    /// Has the network run it so from now on.
    interface Signing {
        void sign(Directive directive) throws Exception;
    }

    /// What a node says of a machine.
    ///
    /// @param settled whether the node has the fence of its deployment
    /// @param copy how far its copy is; empty if it has none
    /// @param backup who has it
    private record Standing(String node, boolean settled, String copy, String backup) {}

    /// @param to a node's name or peer id; empty: where its copy is, or where the network finds room
    /// @return the name of the node where it runs now
    String move(String instance, String to) throws Exception {
        Document before = directing.standing(directing.named(instance));
        Deployment deployment = before.deployment();
        if (deployment.machine().isEmpty()) {
            throw new IllegalArgumentException(
                    "%s is no virtual machine; `vm list` shows those that there are.".formatted(instance));
        }
        // First what no time can mend.
        Optional<String> target = to.isEmpty() ? Optional.empty() : Optional.of(peer(to));
        String from = running(instance)
                .map(Standing::node)
                .orElseThrow(() -> new IllegalStateException(
                        "%s does not run now; `container services %s` tells more.".formatted(instance, instance)));
        if (target.filter(from::equals).isPresent()) {
            throw new IllegalArgumentException("%s runs on %s already.".formatted(instance, to));
        }
        if (!deployment.hasCopy()
                || target.filter(node -> !places.nodes(instance).contains(node)).isPresent()) {
            signing.sign(directing.directive(changed(before, true, pair(from, target))));
        }
        String now = from;
        try {
            now = await(instance, from, target);
            return places.name(now);
        } finally {
            Directive present = directing.all().get(instance);
            // Somebody may have changed it meanwhile, or taken it back.
            if (!deployment.hasCopy() && present != null) {
                signing.sign(directing.directive(changed(directing.standing(present), false, Map.of(now, WEIGHT))));
            }
        }
    }

    private String peer(String to) {
        List<NodeReport> living =
                director.nodes().stream().filter(NodeReport::alive).toList();
        return living.stream()
                .filter(node -> node.name().equals(to) || node.peer().equals(to))
                .map(NodeReport::peer)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no node %s now; there are: %s."
                        .formatted(
                                to,
                                String.join(
                                        ", ",
                                        living.stream().map(NodeReport::name).toList()))));
    }

    /// The node that it leaves is the second of the two, also while a third is still heard to have it.
    private static Map<String, Integer> pair(String from, Optional<String> target) {
        return target.map(to -> Map.of(to, WEIGHT, from, WEIGHT / 2)).orElse(Map.of());
    }

    /// The same machine, with a copy or without.
    ///
    /// @param nodes how much it had better run on each, by peer id; empty: as before
    private static Document changed(Document before, boolean copy, Map<String, Integer> nodes) {
        Map<String, Object> machine = fields(before.fields().get("machine"));
        machine.put("ramBackup", copy);
        Document changed = before.with("machine", machine);
        if (nodes.isEmpty()) {
            return changed;
        }
        Map<String, Object> placement = fields(before.fields().get("placement"));
        List<Object> prefer = new ArrayList<>();
        before.deployment().placement().prefer().stream()
                // Another node was where it was moved to before.
                .filter(each -> each.members().contains("="))
                .forEach(each -> prefer.add(Map.of("members", each.members(), "weight", each.weight())));
        new TreeMap<>(nodes).forEach((node, weight) -> prefer.add(Map.of("members", node, "weight", weight)));
        placement.put("prefer", prefer);
        return changed.with("placement", placement);
    }

    private static Map<String, Object> fields(Object object) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (object instanceof Map<?, ?> map) {
            map.forEach((name, value) -> fields.put(String.valueOf(name), value));
        }
        return fields;
    }

    /// Where it runs, by what the nodes themselves say.
    private Optional<Standing> running(String instance) throws InterruptedException {
        for (String node : places.nodes(instance)) {
            try {
                if (asking.order(node, instance, "copy") instanceof Map<?, ?> told
                        && Boolean.TRUE.equals(told.get("runs"))) {
                    return Optional.of(new Standing(
                            node,
                            Boolean.TRUE.equals(told.get("settled")),
                            told.get("state") instanceof String state ? state : "",
                            told.get("backup") instanceof String backup ? backup : ""));
                }
            } catch (RuntimeFault | IOException e) {
                tell("%s does not answer: %s".formatted(places.name(node), e.getMessage()));
            }
        }
        return Optional.empty();
    }

    private void tell(String what) {
        if (out != null) {
            out.println("  " + what);
            out.flush();
        }
    }

    /// A copy may not be ready any more when its machine hears this. It is soon again.
    private void goOn(String node, String instance) throws InterruptedException {
        try {
            asking.order(node, instance, "migrate");
        } catch (RuntimeFault | IOException e) {
            tell("it is still on %s: %s".formatted(places.name(node), e.getMessage()));
        }
    }

    private String await(String instance, String from, Optional<String> target) throws Exception {
        long begun = System.nanoTime();
        String said = "";
        while (System.nanoTime() - begun < LONGEST.toNanos()) {
            Optional<Standing> standing = running(instance);
            if (standing.isPresent()) {
                Standing now = standing.get();
                boolean isThere =
                        target.map(now.node()::equals).orElse(!now.node().equals(from));
                if (isThere && now.settled()) {
                    return now.node();
                }
                String copy = now.copy().isEmpty()
                        ? "it has no copy yet"
                        : "its copy on %s: %s".formatted(places.name(now.backup()), now.copy());
                if (!isThere && !copy.equals(said)) {
                    tell(copy);
                    said = copy;
                }
                if (!isThere
                        && now.copy().equals("protected")
                        && target.map(now.backup()::equals).orElse(true)) {
                    goOn(now.node(), instance);
                }
            }
            LockSupport.parkNanos(BETWEEN.toNanos());
            if (Thread.interrupted()) {
                throw new InterruptedException("Nobody waits any more.");
            }
        }
        throw new IllegalStateException("%s has not moved after %d minutes: %s. `ram status` on its node tells more."
                .formatted(instance, LONGEST.toMinutes(), said));
    }
}
