package network.mycelium.containers.provider.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive.State;
import network.mycelium.component.Director;
import network.mycelium.component.Director.Candidate;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.DiskOrder;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.core.Machine.Assigned;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.machine.DiskInventory;
import network.mycelium.containers.provider.machine.MachineSpecs;
import network.mycelium.containers.provider.machine.StoredDisk;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.node.command.Access;

/// Checks a change of a VM against its disk, and seals its user data. Documents of containers pass unchanged
/// if [VolumeChanges] accepts them. Thread-safe.
public record MachineChanges(
        Director director, DeploymentDirectives directing, InstanceStates states, SealedStatements sealed) {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String SECRET = "userdata_";
    private static final String USER_DATA = "userData";
    private static final String USER_DATA_SECRET = "userDataSecret";

    /// A document that may be signed.
    ///
    /// @param before what is deployed now
    /// @param userData in clear text
    /// @param notes what the operator should know
    public record Change(Document document, Optional<Deployment> before, String userData, List<String> notes) {}

    private static String random(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /// @param disk its ID; empty for a new disk
    public static Optional<DiskOrder> order(Optional<String> disk) {
        return Optional.of(new DiskOrder(disk, random(4)));
    }

    /// The disks of a VM on all nodes; of all VMs if the name is empty.
    public List<Located> disks(String instance) {
        return states.copies().stream()
                .filter(each -> each.copy().kind().equals(DiskInventory.KIND))
                .filter(each -> instance.isEmpty() || each.copy().key().equals(DeploymentDirectives.key(instance)))
                .toList();
    }

    public Optional<Located> current(String instance) {
        return disks(instance).stream()
                .filter(each -> each.role() == Role.CURRENT)
                .findFirst();
    }

    /// Changes nothing in the network.
    ///
    /// @param order the operator's decision on the disk, if there is one
    /// @throws IllegalArgumentException if the change would lose the disk or cannot be carried out
    public Change check(Document asked, Optional<DiskOrder> order) throws IOException {
        Optional<Deployment> before = Optional.ofNullable(
                        directing.all().get(asked.deployment().instance()))
                .map(directive -> directing.standing(directive).deployment());
        Document wanted = withOneArchitecture(asked, before, order);
        Deployment deployment = wanted.deployment();
        Optional<Machine> old = before.flatMap(Deployment::machine);
        if (deployment.machine().isEmpty()) {
            if (order.isPresent()) {
                throw new IllegalArgumentException(
                        "--new-disk is for VMs, and %s is a container.".formatted(deployment.instance()));
            }
            new VolumeChanges(director, states).check(deployment, before, directing.directive(wanted));
            return new Change(wanted, before, "", List.of());
        }
        Machine machine = deployment.machine().get();
        List<String> notes = new ArrayList<>();
        new ReplicatedDisks(states).check(deployment, before, current(deployment.instance()), order.isPresent());
        boolean isReplicated = deployment.hasReplicatedVolume();
        if (isReplicated) {
            new VolumeChanges(director, states).check(deployment, before, directing.directive(wanted));
        }
        Optional<DiskOrder> decided = order.isPresent() || isReplicated ? order : checkDisk(deployment, before, notes);
        if (order.isPresent()) {
            current(deployment.instance())
                    .ifPresent(disk -> notes.add(
                            "Disk %s is retained on %s.".formatted(disk.copy().name(), disk.node())));
        }
        var specs = new MachineSpecs(sealed);
        Map<String, Object> fields = machineFields(wanted);
        String userData = fields.containsKey(USER_DATA) ? machine.userData() : specs.userData(machine);
        boolean isSameData = old.isPresent() && specs.userData(old.get()).equals(userData);
        if (old.isPresent() && !machine.keys().containsAll(old.get().keys())) {
            notes.add("cloud-init only adds SSH keys. Delete the removed key from authorized_keys in the guest.");
        }
        var hardware = HardwareChoice.of(director.nodes(), deployment);
        String cpuModel = hardware.cpuModel(machine, old, notes);
        hardware.replicationCost(deployment).ifPresent(notes::add);
        if (old.isPresent() && decided.isEmpty()) {
            HardwareChoice.checkDataDisks(machine, old.get(), notes);
        }
        if (!isReplicated && old.isPresent() && !old.get().assigned().ownFence() && isOnOldNode(deployment)) {
            return onOldNode(wanted, before, decided, notes);
        }
        String secret = old.filter(_ -> isSameData).map(Machine::userDataSecret).orElse("");
        fields.keySet().removeAll(List.of(USER_DATA, USER_DATA_SECRET));
        if (!userData.isEmpty()) {
            fields.put(USER_DATA_SECRET, secret.isEmpty() ? SECRET + random(8) : secret);
        }
        Map<String, Object> assigned = new LinkedHashMap<>();
        assigned.put("ownFence", true);
        assigned.put(
                "diskOrder",
                decided.map(DiskOrder::text)
                        .orElse(old.map(one -> one.assigned().diskOrder()).orElse("")));
        assigned.put(
                "cloudInit",
                old.filter(one -> isSameData && one.keys().equals(machine.keys()))
                        .map(one -> one.assigned().cloudInit())
                        .orElseGet(() -> random(4)));
        if (!cpuModel.isEmpty()) {
            assigned.put("cpuModel", cpuModel);
        }
        Document changed = wanted.with("machine", fields).with(Assigned.FIELD, assigned);
        return new Change(directing.changed(changed.fields(), true), before, userData, notes);
    }

    /// The image of a VM may have several architectures, but its disk has one.
    private Document withOneArchitecture(Document wanted, Optional<Deployment> before, Optional<DiskOrder> order) {
        Deployment deployment = wanted.deployment();
        if (deployment.machine().isEmpty()
                || deployment.placement().imageArchitectures().isEmpty()) {
            return wanted;
        }
        boolean keepsDisk = order.isEmpty() || order.get().disk().isPresent();
        Optional<Deployment> old = before.filter(
                one -> keepsDisk && one.machine().isPresent() && one.image().equals(deployment.image()));
        Optional<String> diskPeer = current(deployment.instance())
                .filter(disk -> keepsDisk && StoredDisk.isOf(disk.copy().name(), deployment.image()))
                .map(Located::peer);
        String architecture = new ArchitectureChoice(director.nodes()).ofVm(deployment, old, diskPeer);
        return wanted.with(Document.IMAGE_ARCHITECTURES, List.of(architecture));
    }

    private static Map<String, Object> machineFields(Document document) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (document.fields().get("machine") instanceof Map<?, ?> map) {
            map.forEach((name, value) -> fields.put(String.valueOf(name), value));
        }
        return fields;
    }

    /// A node of an older version records no binding, and would ignore the new fields.
    private boolean isOnOldNode(Deployment deployment) {
        return states.bindings(DeploymentDirectives.key(deployment.instance())).isEmpty();
    }

    private static Change onOldNode(
            Document wanted, Optional<Deployment> before, Optional<DiskOrder> order, List<String> notes) {
        String instance = wanted.deployment().instance();
        if (order.isPresent()) {
            throw new IllegalArgumentException(
                    "The node with the disk of %s runs an older version. Upgrade it first.".formatted(instance));
        }
        if (!wanted.deployment().machine().orElseThrow().userData().isEmpty()) {
            notes.add("The user data of %s is not sealed, because its node runs an older version.".formatted(instance));
        }
        return new Change(wanted, before, "", notes);
    }

    /// @return an order for a new disk, if the disk of an undeployed VM of that name is of another image
    private Optional<DiskOrder> checkDisk(Deployment wanted, Optional<Deployment> before, List<String> notes) {
        String instance = wanted.instance();
        Optional<Located> current = current(instance);
        int size = wanted.machine().orElseThrow().diskGiB();
        Optional<Deployment> old = before.filter(one -> one.machine().isPresent());
        if (old.isPresent() && !old.get().image().equals(wanted.image())) {
            throw new IllegalArgumentException(
                    ("The disk of %s was created from %s, not from %s. To start it from a new disk, run"
                                    + " `deploy %1$s --vm IMAGE --new-disk`; its present disk is retained.")
                            .formatted(instance, old.get().image(), wanted.image()));
        }
        if (old.isEmpty() && current.isPresent()) {
            Located disk = current.get();
            if (!StoredDisk.isOf(disk.copy().name(), wanted.image())) {
                notes.add("%s starts from a new disk. The disk %s of an earlier %1$s is retained on %s."
                        .formatted(instance, disk.copy().name(), disk.node()));
                return order(Optional.empty());
            }
            notes.add("%s continues with the disk %s of an earlier %1$s, on %s. `vm reset %1$s` gives it a new disk."
                    .formatted(instance, disk.copy().name(), disk.node()));
        }
        int oldSize = old.map(one -> one.machine().orElseThrow().diskGiB()).orElse(0);
        long capacity = Math.max(
                (long) oldSize << 30,
                current.map(disk -> disk.copy().capacity()).orElse(0L));
        if (size != oldSize && (size > 0 || oldSize > 0) && (long) size << 30 < capacity) {
            throw new IllegalArgumentException(
                    "The disk of %s has %d MiB and cannot shrink. Use --disk %d or more, or add --new-disk."
                            .formatted(instance, capacity >> 20, Math.ceilDiv(capacity, 1L << 30)));
        }
        return Optional.empty();
    }

    /// Publishes the user data for the nodes that may run the VM. Called before the document is signed.
    public Document seal(Change change) throws IdentityException {
        Deployment deployment = change.document().deployment();
        String name = secret(Optional.of(deployment));
        var readers = new Readers(
                Access.STANDARD,
                deployment.placement().roles(),
                deployment.placement().labels());
        if (!name.isEmpty()
                && !(isPublished(name)
                        && sealed.readers(SealedStatements.SECRET, name).equals(readers))) {
            sealed.publish(SealedStatements.SECRET, name, change.userData().getBytes(StandardCharsets.UTF_8), readers);
        }
        return change.document();
    }

    private static String secret(Optional<Deployment> deployment) {
        return deployment
                .flatMap(Deployment::machine)
                .map(Machine::userDataSecret)
                .orElse("");
    }

    private boolean isPublished(String secret) {
        return sealed.of(SealedStatements.SECRET).stream()
                .anyMatch(statement -> statement.key().equals(secret));
    }

    /// Withdraws the user data of a former deployment, unless a directive still uses it.
    public void release(Optional<Deployment> former) throws IdentityException {
        String name = secret(former);
        if (!name.isEmpty()
                && isPublished(name)
                && directing.all().values().stream()
                        .map(directive -> secret(Optional.of(
                                DeploymentDirectives.document(directive).deployment())))
                        .noneMatch(name::equals)) {
            sealed.withdraw(SealedStatements.SECRET, name);
        }
    }

    /// Finishes a change whose document is in effect. A new disk gets another node if the old disk's node is gone.
    public void signed(Change change) throws IdentityException, RefusedException {
        release(change.before());
        Deployment deployment = change.document().deployment();
        String order = orderOf(Optional.of(deployment));
        boolean isNewDisk = !order.isEmpty()
                && !order.equals(orderOf(change.before()))
                && DiskOrder.parse(order).disk().isEmpty();
        String key = DeploymentDirectives.key(deployment.instance());
        if (isNewDisk
                && states.bindings(key).stream().anyMatch(binding -> binding.start() == Start.EXISTING)
                && current(deployment.instance()).filter(Located::reachable).isEmpty()) {
            states.choose(key, 0, freeNode(change.document()), true);
        }
    }

    private static String orderOf(Optional<Deployment> deployment) {
        return deployment
                .flatMap(Deployment::machine)
                .map(machine -> machine.assigned().diskOrder())
                .orElse("");
    }

    /// The node that the director would choose for a VM without a disk.
    private String freeNode(Document document) throws RefusedException {
        return director.explain(directing.directive(document).with(State.of(State.Kind.NONE))).stream()
                .filter(Candidate::chosen)
                .map(Candidate::peer)
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        "No node can run %s now. Run `vm reset %1$s` when one can."
                                .formatted(document.deployment().instance()),
                        null));
    }
}
