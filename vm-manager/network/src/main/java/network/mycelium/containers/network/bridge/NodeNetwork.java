package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The network of this node's containers: a bridge, and for each container a namespace with a cable to it. All
/// addresses of services are local ones as long as it is there, so that servers can be bound to them.
///
/// All that it knows is in the kernel. So what a killed process left is found again by the next one of the same node,
/// and the containers never notice.
///
/// Threading: thread-safe. A call takes some tens of milliseconds.
public final class NodeNetwork implements AutoCloseable {
    private static final Logger LOG = System.getLogger(NodeNetwork.class.getName());
    private static final Path NAMESPACES = Path.of("/run/netns");
    /// Unassigned, and fixed, so that the kernel's tracked UDP flows still arrive after a restart of the node.
    private static final int PROXY_PORT = 4;
    /// What stands at a container's cable, so that the next process knows it.
    private static final Pattern CABLE = Pattern.compile("\\\\\\s+alias mycelium (\\S+) ([0-9.]+)(?: ([0-9.]+))?");
    private static final Pattern MAC = Pattern.compile("link/ether (\\S+)");

    private final Tools tools;
    private final Names names;
    private final Rules rules;
    private final Subnet range;
    private final Map<String, Attachment> attachments = new TreeMap<>();
    /// The addresses of replicas, by those of their containers on the bridge.
    private final Map<InetAddress, InetAddress> replicas = new ConcurrentHashMap<>();

    /// The connected containers that this process has not given [Rules#FAIL_CLOSED].
    private final Set<String> failingOpen = new TreeSet<>();

    private final Cables cables;
    private final NetworkSettings settings;
    /// Guarded by this.
    private final Firewall firewall;

    private volatile List<EgressPolicy> policies = List.of();
    private volatile boolean mayLackRules;
    private int last = 1;
    private boolean removed;

    /// Makes it, or takes over what is there.
    ///
    /// @throws IOException in one line for people, if an operator's own network has these addresses, or rights or
    ///     tools lack; nothing of it is left then
    public NodeNetwork(NetworkSettings settings) throws IOException {
        this(settings, new Tools(List.of()));
    }

    NodeNetwork(NetworkSettings settings, Tools tools) throws IOException {
        this.settings = settings;
        this.tools = tools;
        names = new Names(settings.node());
        rules = new Rules(names.bridge(), names.cables(), names.machines());
        UsedSubnets around = UsedSubnets.of(tools);
        around.check(settings.services(), "services");
        around.check(settings.containers(), "containers");
        Subnet before = around.ours().stream()
                .filter(use -> use.device().equals(names.bridge())
                        && use.range().prefix() == NetworkSettings.PREFIX
                        && use.range().overlaps(settings.containers()))
                .map(UsedSubnets.Use::range)
                .findFirst()
                .orElse(null);
        range = before == null ? around.free(settings.containers(), NetworkSettings.PREFIX, names.number()) : before;
        firewall = new Firewall(tools, rules, range, settings, this::known);
        try {
            if (before == null) {
                // Of another range, or half made.
                removeBridge();
                tools.ip(
                        List.of(),
                        "link add %s address %s type bridge".formatted(names.bridge(), Names.mac(gateway())),
                        "link set %s addrgenmode none".formatted(names.bridge()));
            }
            cables = new Cables(tools, names, rules, pinMac());
            bridge();
            find();
            firewall.start(
                    attachments.values().stream().map(Attachment::address).toList());
        } catch (IOException | RuntimeException e) {
            if (before == null) {
                remove();
            }
            throw e;
        }
    }

    /// A bridge of an earlier version takes its MAC address from its ports, but containers need one that stays.
    private String pinMac() throws IOException {
        Matcher found = MAC.matcher(tools.ip("-o", "link", "show", "dev", names.bridge()));
        if (!found.find()) {
            throw new IOException("The bridge %s has no MAC address".formatted(names.bridge()));
        }
        if (!found.group(1).equals(Names.mac(gateway()))) {
            tools.ip("link", "set", names.bridge(), "address", found.group(1));
        }
        return found.group(1);
    }

    /// Does nothing to what is as it should be.
    private void bridge() throws IOException {
        String bridge = names.bridge();
        tools.ip(
                List.of(),
                "addr replace %s/%d dev %s".formatted(gateway().getHostAddress(), range.prefix(), bridge),
                "link set lo up",
                "link set %s up".formatted(bridge),
                "route replace local %s dev lo proto %d".formatted(settings.services(), UsedSubnets.PROTOCOL));
    }

    /// Loads the rules again if another program has changed them, and adds those that Docker's firewall needs.
    ///
    /// @return whether they had changed
    public synchronized boolean restoreRules() throws IOException {
        boolean isRestored = false;
        try {
            boolean hadChanged = !removed && firewall.restore();
            isRestored = true;
            return hadChanged;
        } finally {
            mayLackRules = !isRestored;
        }
    }

    /// What the host's own firewall has dropped since [#restoreRules] saw it change.
    public synchronized Optional<Blockage> blockage() throws IOException {
        return removed ? Optional.empty() : firewall.blockage();
    }

    /// The cheap part of [#restoreRules]: it follows the host's `ip_forward`.
    public synchronized void followForwarding() throws IOException {
        if (!removed) {
            firewall.followForwarding();
        }
    }

    /// Confines these from now on, and no others. Open connections that are no longer allowed break.
    /// A container that has been confined has no network while the node's rules are missing.
    public synchronized void confine(List<EgressPolicy> all) throws IOException {
        policies = List.copyOf(all);
        if (!removed) {
            firewall.confine(all);
            for (String container : List.copyOf(failingOpen)) {
                if (isConfined(attachments.get(container).address())) {
                    cables.failClosed(container);
                    failingOpen.remove(container);
                }
            }
        }
    }

    private boolean isConfined(InetAddress source) {
        return policies.stream().anyMatch(one -> one.sources().contains(source));
    }

    /// Whether a source is to be confined, and the last [#restoreRules] failed. Does not block.
    public boolean lacksRules(InetAddress source) {
        return mayLackRules && isConfined(source);
    }

    /// Whether [#confine] keeps a source from an address that is not public. Does not block.
    public boolean forbids(InetAddress source, InetAddress destination) {
        return policies.stream().anyMatch(one -> one.forbids(source, destination));
    }

    /// Where the proxy receives the traffic of undeclared ports.
    public InetSocketAddress proxy() {
        return new InetSocketAddress(gateway(), PROXY_PORT);
    }

    /// Redirects all ports of services and replicas that have no listener to the [#proxy].
    ///
    /// @throws IOException if the kernel lacks the modules for that
    public synchronized void redirect() throws IOException {
        firewall.redirect(proxy());
    }

    /// The replica address of the container with an address on the bridge. Does not block.
    public Optional<InetAddress> replica(InetAddress container) {
        return Optional.ofNullable(replicas.get(container));
    }

    /// Whether containers reach what is outside of this machine from now on, those that run already too.
    public synchronized void outward(boolean allowed) throws IOException {
        firewall.configure(new NetworkSettings(settings.node(), settings.services(), settings.containers(), allowed));
    }

    private void find() throws IOException {
        String links = tools.ip("-o", "link", "show", "master", names.bridge());
        for (String line : links.lines().toList()) {
            Matcher cable = CABLE.matcher(line);
            if (cable.find()) {
                add(
                        cable.group(1),
                        InetAddress.ofLiteral(cable.group(2)),
                        Optional.ofNullable(cable.group(3)).map(InetAddress::ofLiteral));
                failingOpen.add(cable.group(1));
            }
        }
        if (!replicas.isEmpty()) {
            tools.ip(
                    List.of(), replicas.keySet().stream().map(cables::neighbour).toArray(String[]::new));
        }
    }

    private String known() {
        var known = new StringBuilder(rules.readdress(cables.mac()));
        attachments.values().forEach(each -> known.append(rules.know(names.cable(each.container()), each.address())));
        return known.toString();
    }

    private Attachment add(String container, InetAddress address, Optional<InetAddress> replica) {
        Path namespace = NAMESPACES.resolve(names.namespace(container));
        var attachment = new Attachment(
                container, namespace, address, replica.orElse(address), gateway(), () -> detach(container));
        attachments.put(container, attachment);
        replica.ifPresent(own -> replicas.put(address, own));
        return attachment;
    }

    /// The node's address on the bridge: containers ask for names there.
    public InetAddress gateway() {
        return range.address(1);
    }

    /// Where this node's containers have their addresses.
    public Subnet range() {
        return range;
    }

    /// What the device is called that leads to virtual machines. Somebody else makes it, and takes its packets.
    public String machines() {
        return names.machines();
    }

    /// Takes that device into use.
    ///
    /// @param own address of this node, of [NetworkSettings#NODES]; no other node has it
    /// @param mtu the largest packet that virtual machines take
    /// @throws IOException in one line for people, if an operator's own network has these addresses
    public MachineRoutes machines(InetAddress own, int mtu) throws IOException {
        UsedSubnets.of(tools).check(NetworkSettings.NODES, "nodes among virtual machines");
        return new MachineRoutes(tools, names, own, mtu);
    }

    /// Containers that have a place now, those found from an earlier process included, by their ids.
    public synchronized Map<String, Attachment> attachments() {
        return Map.copyOf(attachments);
    }

    /// Clears what an earlier process left, but for the containers that still run.
    public void retain(Set<String> containers) {
        attachments().values().stream()
                .filter(each -> !containers.contains(each.container()))
                .forEach(Attachment::close);
    }

    /// Makes a place for a container that is to be started. If it had one, that one is removed.
    ///
    /// @throws IOException in one line for people; nothing of it is left then
    public Attachment attach(String container) throws IOException {
        return attach(container, Optional.empty());
    }

    /// As [#attach(String)].
    ///
    /// @param replica the address of its replica, which is then the only one on its interface
    public Attachment attach(String container, Optional<InetAddress> replica) throws IOException {
        detach(container);
        Attachment attachment = reserve(container, replica);
        try {
            cables.connect(attachment, range);
            synchronized (this) {
                failingOpen.add(container);
            }
            return attachment;
        } catch (IOException | RuntimeException e) {
            // Nothing is under way any more: what was made is seen, and removed.
            detach(container);
            throw e;
        }
    }

    /// The next free address after the last one: so one that was given back is not another's at once.
    private synchronized Attachment reserve(String container, Optional<InetAddress> replica) throws IOException {
        int count = (int) range.size() - 3;
        for (int i = 0; i < count; i++) {
            last = last + 1 > count + 1 ? 2 : last + 1;
            InetAddress address = range.address(last);
            if (attachments.values().stream().noneMatch(each -> each.address().equals(address))) {
                return add(container, address, replica);
            }
        }
        throw new IOException("This node has %d containers: there is no address left".formatted(count));
    }

    private void detach(String container) {
        Attachment attachment;
        synchronized (this) {
            attachment = attachments.get(container);
            failingOpen.remove(container);
        }
        if (attachment == null) {
            return;
        }
        String cable = names.cable(container);
        quietly(() -> tools.nft(rules.forget(cable, attachment.address())));
        quietly(() -> tools.ip("link", "del", cable));
        quietly(() -> tools.ip("netns", "del", names.namespace(container)));
        synchronized (this) {
            attachments.remove(container);
            replicas.remove(attachment.address());
        }
    }

    /// Removes all of it, whether containers still have places or not. Without this call it stays, for the next
    /// process.
    @Override
    public void close() {
        remove();
    }

    /// In few steps, however many containers there are: a node that ends has little time.
    private void remove() {
        synchronized (this) {
            removed = true;
        }
        List<String> places = new ArrayList<>();
        synchronized (this) {
            for (String container : attachments.keySet()) {
                places.add("link del " + names.cable(container));
                places.add("netns del " + names.namespace(container));
            }
            attachments.clear();
            replicas.clear();
        }
        if (!places.isEmpty()) {
            quietly(() -> tools.ip(List.of("-force"), places.toArray(String[]::new)));
        }
        quietly(() -> tools.ip("link", "del", names.machines()));
        quietly(() -> MachineRoutes.remove(tools, names));
        removeBridge();
        quietly(this::leave);
        // Last, because they guard the forwarding.
        quietly(firewall::remove);
    }

    /// The last node on a machine takes back what all need.
    private void leave() throws IOException {
        if (UsedSubnets.of(tools).ours().isEmpty()) {
            quietly(firewall::leaveHost);
            tools.ip(
                    List.of(),
                    "route del local %s dev lo proto %d".formatted(settings.services(), UsedSubnets.PROTOCOL));
        }
    }

    private void removeBridge() {
        quietly(() -> tools.ip("link", "del", names.bridge()));
    }

    /// A step that changes the machine.
    private interface Step {
        void take() throws IOException;
    }

    /// For what may be gone already.
    private static void quietly(Step step) {
        try {
            step.take();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Nothing to remove: {0}", e.getMessage());
        }
    }
}
