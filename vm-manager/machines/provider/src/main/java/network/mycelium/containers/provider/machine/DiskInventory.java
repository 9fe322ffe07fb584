package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateHolder;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.machines.disk.Disk;
import network.mycelium.containers.machines.disk.DiskSet;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.node.health.HealthCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Reports this node's VM disks to the director. Thread-safe.
@Component(
        service = {DiskInventory.class, StateHolder.class, HealthCheck.class},
        immediate = true)
public final class DiskInventory implements StateHolder, HealthCheck {
    /// The kind of [StateCopy] that a VM disk is.
    public static final String KIND = "disk";

    private static final Logger LOG = System.getLogger(DiskInventory.class.getName());
    /// Sizes and times change all the time, and each report is stored on every node.
    private static final Duration REFRESH = Duration.ofMinutes(1);

    private final NodeDisks disks;
    private final Endophytes endophytes;
    private final Thread thread = Thread.ofVirtual().name("vm-disks").unstarted(this::run);
    /// By VM name. Of the one thread that scans.
    private final Map<String, List<StateCopy>> scanned = new HashMap<>();

    private final Map<String, Set<String>> images = new ConcurrentHashMap<>();
    private volatile List<StateCopy> copies = List.of();
    private volatile Map<String, String> unreadable = Map.of();
    private volatile boolean listed;

    @Activate
    public DiskInventory(@Reference NodeDisks disks, @Reference Endophytes endophytes) {
        this.disks = disks;
        this.endophytes = endophytes;
    }

    @Activate
    public void activate() {
        scan();
        thread.start();
    }

    private void run() {
        try {
            while (true) {
                disks.awaitChange(REFRESH);
                scan();
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "The disk inventory stops");
        }
    }

    /// A VM whose directory cannot be read keeps its last report.
    private void scan() {
        Map<String, String> problems = new TreeMap<>();
        try {
            List<String> machines = disks.store().machines();
            scanned.keySet().retainAll(machines);
            images.keySet().retainAll(machines);
            for (String machine : machines) {
                try {
                    scanned.put(machine, copies(machine));
                } catch (IOException e) {
                    problems.put(machine, e.toString());
                }
            }
        } catch (IOException e) {
            problems.put("all VMs", e.toString());
        }
        copies = scanned.values().stream().flatMap(List::stream).toList();
        unreadable = problems;
        if (problems.isEmpty()) {
            listed = true;
        }
    }

    private List<StateCopy> copies(String machine) throws IOException {
        String key = MachineEngine.key(disks.deployment(machine));
        Optional<StoredDisk> primary = disks.store().primary(machine);
        List<StateCopy> all = new ArrayList<>();
        List<StoredDisk> stored = disks.store().all(machine);
        images.put(machine, stored.stream().map(StoredDisk::image).collect(Collectors.toSet()));
        for (StoredDisk disk : stored) {
            if (disk.state() != StoredDisk.State.INCOMPLETE) {
                Disk.Size size = DiskSet.size(disk.folder());
                boolean isPrimary =
                        primary.filter(one -> one.id().equals(disk.id())).isPresent();
                all.add(new StateCopy(
                        key,
                        KIND,
                        disk.id(),
                        size.written(),
                        size.capacity(),
                        DiskSet.modified(disk.folder()).truncatedTo(ChronoUnit.SECONDS),
                        isPrimary ? StateCopy.Use.PRIMARY : StateCopy.Use.RETAINED));
            }
        }
        return all;
    }

    /// The images without which this node's disks cannot be read, each with its digest.
    public Set<String> images() {
        return images.values().stream()
                .flatMap(Set::stream)
                .filter(image -> image.contains("@"))
                .collect(Collectors.toSet());
    }

    @Override
    public String component() {
        return Directed.COMPONENT;
    }

    @Override
    public List<StateCopy> copies() {
        return copies;
    }

    @Override
    public boolean isListed() {
        return listed;
    }

    @Override
    public boolean isStateful(Directive directive) {
        return machine(directive).isPresent();
    }

    @Override
    public boolean isReplicated(Directive directive) {
        return machine(directive).filter(Machine::ramBackup).isPresent();
    }

    private static Optional<Machine> machine(Directive directive) {
        try {
            return Directed.document(directive)
                    .flatMap(text -> Document.parse(text).deployment().machine());
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "{0} cannot be read: {1}", directive.key(), e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public boolean canMove(String instance) {
        return endophytes.canMove(instance);
    }

    @Override
    public String progress(String instance) {
        return endophytes.progress(instance);
    }

    @Override
    public String name() {
        return "vm-disks";
    }

    @Override
    public Finding look() {
        return new Finding(
                "%d on this node".formatted(copies.size()),
                unreadable.entrySet().stream()
                        .map(each -> new Problem(
                                "the disks of %s cannot be read: %s".formatted(each.getKey(), each.getValue()),
                                "check the files in state/containers/machines"))
                        .toList());
    }

    @Deactivate
    public void deactivate() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }
}
