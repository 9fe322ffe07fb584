package network.mycelium.containers.provider.deploy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.DiskOrder;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.containers.provider.deploy.MachineChanges.Change;
import network.mycelium.files.Sha256;
import network.mycelium.node.Fakes;

/// A [KnownMachine] with its disks, its binding and its secrets.
final class MachineNetworkFake {
    static final String KEY = "containers/web";

    final KnownMachine known;
    final Sealed sealed = new Sealed();
    final List<Located> disks = new ArrayList<>();
    final List<Deployment> signed = new ArrayList<>();
    /// Arguments of each call of `choose`.
    final List<List<Object>> chosen = new ArrayList<>();
    final MachineChanges changes;
    /// Empty while a node of an older version has the VM.
    String owner = "A";

    MachineNetworkFake(boolean isReplicated) {
        known = new KnownMachine(isReplicated);
        InstanceStates states = Fakes.of(
                InstanceStates.class,
                Map.of(
                        "copies", given -> disks,
                        "choose", Fakes.doing(chosen::add),
                        "bindings",
                                given -> owner.isEmpty()
                                        ? List.of()
                                        : List.of(new StateBinding(
                                                KEY,
                                                0,
                                                owner,
                                                isReplicated ? List.of("C") : List.of(),
                                                "",
                                                StateBinding.Start.EXISTING))));
        changes = new MachineChanges(known.director, known.directing, states, sealed);
    }

    /// Adds a disk of 2 GiB, created from the image `debian`.
    ///
    /// @return its ID
    String disk(String peer, Role role, boolean reachable) {
        String id = Sha256.of("debian".getBytes(StandardCharsets.UTF_8)).substring(0, 8) + "-00000" + disks.size();
        var copy = new StateCopy(KEY, "disk", id, 5 << 20, 2L << 30, Instant.EPOCH, StateCopy.Use.PRIMARY);
        disks.add(new Located(peer, known.places.name(peer), reachable, copy, role));
        return id;
    }

    void sign(Change change) throws Exception {
        var directive = known.directing.directive(changes.seal(change));
        known.directed.removeIf(one -> one.key().equals(KEY));
        known.directed.add(directive);
        signed.add(change.document().deployment());
        changes.signed(change);
    }

    /// As `deploy web` with these fields.
    Change deploy(Map<String, Object> fields, Optional<DiskOrder> order) throws Exception {
        Map<String, Object> all = new HashMap<>(fields);
        all.put("name", "web");
        Change change = changes.check(known.directing.changed(all, false), order);
        sign(change);
        return change;
    }
}
