package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.containers.machines.link.GuestLink;
import network.mycelium.containers.machines.link.Lease;
import network.mycelium.containers.machines.link.Overlay;
import network.mycelium.containers.machines.link.Route;
import network.mycelium.containers.machines.link.Tun;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.network.bridge.MachineRoutes;
import network.mycelium.containers.network.bridge.NetworkSettings;
import network.mycelium.containers.network.bridge.NodeNetwork;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.directory.StableDirectory;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The network of virtual machines on this node. It is there while the network has machines: any node may have clients
/// of theirs. Nodes tell each other in the service directory which machines they run, and by which address their own
/// programs speak with these. Thread-safe.
@Component(service = MachineNetwork.class)
public final class MachineNetwork {
    private static final Logger LOG = System.getLogger(MachineNetwork.class.getName());
    /// The service that a node with an address among virtual machines offers.
    private static final String NODES = "machine-nodes";

    private static final String ADDRESS = "address";
    private static final String TOKEN = "token";
    private static final String UID = "uid";
    private static final String HYPERVISOR = "hypervisor";
    private static final int MTU = 1500;

    /// A VM on this node's network.
    public record Connected(InetAddress address, String namespace) {}

    private record Open(InetAddress own, Overlay overlay, MachineRoutes routes, Registration told) {}

    private final Engine engine;
    private final Host host;
    private final Directory directory;

    /// Null while the network has no machine. Changed with the lock of this.
    private volatile Open open;

    /// The VMs that are connected here, or about to be. Guarded by this, as what follows.
    private final List<Connected> plugs = new ArrayList<>();

    private Set<InetAddress> machines = Set.of();
    private volatile Map<InetAddress, Route> ways = Map.of();

    /// Where VMs went from this node, until the service directory knows it too.
    private final Map<InetAddress, Route> forwarded = new ConcurrentHashMap<>();

    @Activate
    public MachineNetwork(@Reference Engine engine, @Reference Host host, @Reference StableDirectory directory) {
        this.engine = engine;
        this.host = host;
        this.directory = directory;
    }

    /// A machine that is connected here.
    final class Plug implements AutoCloseable {
        private final Connected vm;
        private final GuestLink link;
        private final Map<String, String> runs;
        private Registration told;

        private Plug(Connected vm, GuestLink link, Map<String, String> runs) {
            this.vm = vm;
            this.link = link;
            this.runs = runs;
        }

        GuestLink link() {
            return link;
        }

        /// The machine runs here from now on: all nodes are told.
        synchronized void tell() {
            if (told == null) {
                told = directory.register(new Service(service(vm.address()), Overlay.PROTOCOL, runs));
            }
        }

        /// Sends the VM's packets to its new node, beginning with those that arrived during its last pause.
        void forward(String node) {
            Open now = open;
            if (now != null) {
                forwarded.put(vm.address(), new Route.Node(node));
                now.overlay().disconnect(link);
            }
        }

        @Override
        public synchronized void close() throws IOException {
            if (told != null) {
                told.close();
            }
            link.close();
            unplugged(vm);
        }
    }

    /// Whether another node runs this machine now.
    boolean runsElsewhere(InetAddress machine) {
        return others(service(machine)).stream().anyMatch(there -> number(there, TOKEN) > 0);
    }

    /// The accelerator and machine type of a running VM, such as `kvm/pc-i440fx-7.2`. Older nodes report none.
    public Optional<String> hypervisor(String address) {
        return directory.find(service(InetAddress.ofLiteral(address))).stream()
                .max(Comparator.comparingLong(there -> number(there, TOKEN)))
                .map(there -> there.service().attributes().get(HYPERVISOR));
    }

    /// What is told by who runs the machine with that address.
    public static String service(InetAddress machine) {
        return "machine-" + machine.getHostAddress();
    }

    /// What a machine is told of its network.
    ///
    /// @param card the address of its network card
    Lease lease(String card, InetAddress address, String hostName) {
        NetworkSettings settings = engine.network();
        InetAddress router = settings.router();
        return new Lease(card, address, settings.services().prefix(), router, router, hostName, MTU);
    }

    /// Connects a VM once its firewall rules are in force. It counts as [#connected] before, so that they stay.
    ///
    /// @param socket where its QEMU listens, now or later
    /// @param token of two nodes that say that they run it, the one with the greater token does
    Plug connect(Path socket, Lease lease, long token, WantedVm how, Description description) throws IOException {
        var vm = new Connected(lease.address(), how.deployment().namespace());
        Map<String, String> runs = Map.of(
                TOKEN,
                Long.toString(token),
                UID,
                how.deployment().uid(),
                HYPERVISOR,
                description.accelerator() + "/" + description.machine());
        synchronized (this) {
            plugs.add(vm);
        }
        try {
            how.admission().require();
            return new Plug(vm, link(socket, lease), runs);
        } catch (IOException | RuntimeException e) {
            unplugged(vm);
            throw e;
        }
    }

    private synchronized GuestLink link(Path socket, Lease lease) throws IOException {
        open();
        GuestLink link = open.overlay().connect(socket, lease);
        forwarded.remove(lease.address());
        return link;
    }

    private synchronized void unplugged(Connected vm) {
        plugs.remove(vm);
    }

    /// Leads to these machines, wherever they run, and to no others. To be called whenever something may have changed.
    ///
    /// @throws IOException in one line for people, if this node cannot reach them
    public synchronized void look(Set<InetAddress> directed) throws IOException {
        // A withdrawn VM stays reachable until it has stopped. Otherwise its health checks would fail and restart it.
        Set<InetAddress> wanted = new HashSet<>(directed);
        plugs.forEach(vm -> wanted.add(vm.address()));
        if (wanted.isEmpty()) {
            if (open != null) {
                // Their addresses may be those of containers from now on.
                open.routes().lead(wanted);
            }
            close();
            return;
        }
        if (open != null && plugs.isEmpty() && isTaken(open.own())) {
            close();
        }
        open();
        Map<InetAddress, Route> now = new HashMap<>();
        for (Instance node : others(NODES)) {
            address(node)
                    .ifPresent(own -> now.put(own, new Route.Node(node.node().toString())));
        }
        for (InetAddress machine : wanted) {
            now.put(machine, way(machine));
        }
        ways = Map.copyOf(now);
        forwarded.keySet().removeIf(machine -> !Route.NOWHERE.equals(now.get(machine)));
        if (!wanted.equals(machines)) {
            open.routes().lead(wanted);
            machines = Set.copyOf(wanted);
        }
    }

    public synchronized List<Connected> connected() {
        return List.copyOf(plugs);
    }

    private Route route(InetAddress address) {
        Route known = ways.getOrDefault(address, Route.LOCAL);
        return known instanceof Route.Nowhere ? forwarded.getOrDefault(address, known) : known;
    }

    private Route way(InetAddress machine) {
        return others(service(machine)).stream()
                .max(Comparator.comparingLong(there -> number(there, TOKEN)))
                .map(there -> (Route) new Route.Node(there.node().toString()))
                .orElse(Route.NOWHERE);
    }

    private static long number(Instance instance, String attribute) {
        String text = instance.service().attributes().getOrDefault(attribute, "");
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    private List<Instance> others(String service) {
        return directory.find(service).stream()
                .filter(instance -> !instance.node().equals(host.id()))
                .toList();
    }

    private static Optional<InetAddress> address(Instance node) {
        String text = node.service().attributes().getOrDefault(ADDRESS, "");
        try {
            InetAddress address = InetAddress.ofLiteral(text);
            return NetworkSettings.NODES.contains(address) ? Optional.of(address) : Optional.empty();
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "{0} announces no address: {1}", node.node(), text);
            return Optional.empty();
        }
    }

    /// Two may have taken it at once: then the one of the lower id keeps it.
    private boolean isTaken(InetAddress own) {
        return others(NODES).stream()
                .anyMatch(node -> node.node().compareTo(host.id()) < 0
                        && address(node).filter(own::equals).isPresent());
    }

    private void open() throws IOException {
        if (open != null) {
            return;
        }
        InetAddress own = choose();
        NodeNetwork network = network();
        Tun tun = Tun.open(network.machines());
        boolean done = false;
        try {
            MachineRoutes routes = network.machines(own, MTU);
            Overlay overlay = Overlay.start(tun, own, this::route, this::stream);
            // The firewall of another node lets only responses reach that node's address.
            overlay.forbid((source, to) -> !NetworkSettings.NODES.contains(to) && network.forbids(source, to));
            overlay.cutOff(network::lacksRules);
            Registration told =
                    directory.register(new Service(NODES, Overlay.PROTOCOL, Map.of(ADDRESS, own.getHostAddress())));
            open = new Open(own, overlay, routes, told);
            done = true;
        } finally {
            if (!done) {
                tun.close();
            }
        }
    }

    private NodeNetwork network() throws IOException {
        try {
            return engine.parts().network();
        } catch (UnfitException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The wait for the network was interrupted", e);
        }
    }

    /// The same each time, unless another node has it.
    private InetAddress choose() {
        Set<InetAddress> taken = new HashSet<>();
        others(NODES).forEach(node -> address(node).ifPresent(taken::add));
        int count = (int) NetworkSettings.NODES.size() - 2;
        int begin = host.id().toString().hashCode();
        for (int i = 0; i < count; i++) {
            InetAddress next = NetworkSettings.NODES.address(1 + Math.floorMod(begin + i, count));
            if (!taken.contains(next)) {
                return next;
            }
        }
        throw new IllegalStateException("The VM network has no free node address");
    }

    private OutputStream stream(String node) throws IOException {
        return host.open(PeerId.parse(node), Overlay.PROTOCOL).output();
    }

    /// Takes packets from another node, until it has no more.
    void receive(InputStream packets) throws IOException {
        Overlay.receive(packets, () -> {
            Open now = open;
            return now == null ? null : now.overlay();
        });
    }

    @Deactivate
    public synchronized void close() {
        if (open != null) {
            open.told().close();
            open.overlay().close();
            open = null;
            machines = Set.of();
            ways = Map.of();
            forwarded.clear();
        }
    }
}
