package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.mycelium.testkit.conditions.Condition;

/// One host of a [Laboratory] or a [RouterLab].
public final class Host {
    /// All hosts share the real host's cgroups, so only those named like a directory of this host's nodes count.
    private static final String TRACES = """
            ls /run/netns | sed 's/^/namespace /'
            ls /sys/class/net | sed 's/^/interface /'
            for node in /run/mycelium/*; do
              [ -d "$node" ] || continue
              find /sys/fs/cgroup -type d -path "*mycelium-${node##*/}/*" | sed 's/^/group /'
              ls "$node/runc" 2>/dev/null | sed 's/^/state /'
            done
            """;

    /// Linux's default congestion control, which fills a router's queue. The real host may use another.
    private static final String CUBIC = """
            for family in -4 -6; do
              ip $family route show proto kernel dev eth0 | sed 's/ linkdown//' \
                | while read -r route; do ip $family route replace $route dev eth0 congctl cubic; done
            done
            """;

    private final int number;
    private final Namespaces cable;
    private final Set<String> unreachable = ConcurrentHashMap.newKeySet();
    private volatile Namespaces own;
    private volatile String address;
    private volatile Optional<SlowLink> link = Optional.empty();
    private volatile Optional<Host> router = Optional.empty();

    Host(int number, String address, Namespaces own, Namespaces cable) {
        this.address = address;
        this.number = number;
        this.own = own;
        this.cable = cable;
    }

    Namespaces namespaces() {
        return own;
    }

    /// Applies the conditions of a network to its own cable: the slow link of [Condition#HOME] or [Condition#THIN],
    /// without a NAT, and [Condition#V6]. A link that is slow already stays as it is.
    public Host under(Set<Condition> conditions) throws IOException {
        boolean thin = conditions.contains(Condition.THIN);
        if (link.isEmpty() && (thin || conditions.contains(Condition.HOME))) {
            run("ip", "link", "set", "eth0", "mtu", Integer.toString(SlowLink.MTU));
            link = Optional.of(new SlowLink(cable, "p" + number, thin ? 1_000_000 : 5_000_000));
        }
        if (conditions.contains(Condition.V6)) {
            address = "fd77::" + (number + 1);
            run("sh", "-ec", "ip -4 addr flush dev eth0; ip addr replace %s/64 dev eth0 nodad".formatted(address));
        }
        if (link.isPresent()) {
            run("sh", "-ec", CUBIC);
        }
        return this;
    }

    /// Configures the interface of a laboratory's host.
    void configure() throws IOException {
        String add = address.contains(":") ? "%s/64 dev eth0 nodad" : "%s/24 dev eth0";
        run(
                "sh",
                "-ec",
                "ip addr flush dev eth0 scope global; ip link set eth0 up; ip addr add %s; ip route replace %s dev eth0"
                        .formatted(add.formatted(address), "224.0.0.0/4"));
        if (link.isPresent()) {
            run("sh", "-ec", CUBIC);
        }
        for (String peer : unreachable) {
            drop(peer);
        }
    }

    /// Discards what its kernel knows: mounts, interfaces and firewall rules. Its processes have to have ended.
    void reboot() throws IOException {
        try (Namespaces previous = own) {
            own = Namespaces.begin("true");
            // A node checks by this ID whether files that it did not sync have outlasted a power cut.
            own.run("sh", "-ec", """
                    cat /proc/sys/kernel/random/uuid >/run/netns/.boot
                    mount --bind /run/netns/.boot /proc/sys/kernel/random/boot_id
                    rm /run/netns/.boot""");
            previous.run("ip", "link", "set", "eth0", "netns", Long.toString(own.pid()));
        }
        configure();
    }

    /// Gives a laboratory's host another address in its subnet, as a DHCP server may. Two calls restore the first one.
    public void changeAddress() throws IOException {
        String prefix = address.replaceFirst("\\d+$", "");
        address = prefix + (address.equals(prefix + (number + 1)) ? number + 101 : number + 1);
        configure();
    }

    /// Silently loses all packets from this host to another one on its switch, until [#restoreLinks].
    public void dropPacketsTo(Host peer) throws IOException {
        unreachable.add(peer.address);
        drop(peer.address);
    }

    /// No interface has this hardware address. Unlike a firewall rule, the entry survives `nft flush ruleset`.
    private void drop(String peer) throws IOException {
        run("ip", "neigh", "replace", peer, "lladdr", "02:00:00:00:00:01", "dev", "eth0", "nud", "permanent");
    }

    /// Ends [#dropPacketsTo].
    public void restoreLinks() throws IOException {
        unreachable.clear();
        run("ip", "neigh", "flush", "dev", "eth0", "nud", "permanent");
    }

    void placeBehind(Host device) {
        router = Optional.of(device);
    }

    /// The bytes that have crossed its slow uplink, or that of its router, with all headers.
    ///
    /// @throws IllegalStateException if it has none
    public long uploaded() {
        return link.map(SlowLink::uploaded)
                .or(() -> router.map(Host::uploaded))
                .orElseThrow(() -> new IllegalStateException(address + " has no slow link"));
    }

    /// Stops the threads of its slow link.
    void closeLink() {
        try {
            if (link.isPresent()) {
                link.get().close();
                link = Optional.empty();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Its address, by which the other hosts reach it.
    public String address() {
        return address;
    }

    /// What a command begins with that runs on it. The process that is started becomes the command, so signals reach
    /// it.
    public List<String> prefix() {
        return own.prefix();
    }

    /// Runs a command on it, for a minute at most.
    ///
    /// @return what it printed
    /// @throws IOException with what it printed, if it failed
    public String run(String... words) throws IOException {
        return own.run(words);
    }

    /// The resources that containers use on a host: network namespaces, interfaces, mounts, cgroups, runc state,
    /// and processes in its network. After the last container, the list is as it was before the first.
    public List<String> traces() throws IOException {
        Stream<String> processes = processes().stream()
                .map(process -> "process " + process.info().commandLine().orElse("that ended"));
        Stream<String> mounts = own.addedMounts().stream().map(path -> "mount " + path);
        return Stream.concat(run("sh", "-c", TRACES).lines(), Stream.concat(mounts, processes))
                .sorted()
                .toList();
    }

    /// Those in its network or among its mounts; containers have their own.
    public List<ProcessHandle> processes() {
        return Inhabitants.in(List.of(own)).toList();
    }

    /// Connects it, or pulls its cable.
    public void connect(boolean connected) throws IOException {
        cable.run("ip", "link", "set", "p" + number, connected ? "up" : "down");
    }

    /// A thread whose sockets are on this host. Only its own: virtual threads and pools that it uses are not there.
    public Thread thread(Runnable task) {
        return own.thread(task);
    }

    /// Does something whose sockets are on this host, and waits for it.
    ///
    /// @throws IOException also for whatever else the task threw
    public <T> T call(Callable<T> task) throws IOException {
        return own.call(task);
    }
}
