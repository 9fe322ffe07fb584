package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.testkit.conditions.Condition;

/// A closed internet of public hosts and home routers, each in network and mount namespaces of its own. Requires root,
/// iproute2, util-linux, nftables and conntrack.
///
/// The real host's network is not changed and cannot be reached, so several labs can run at once. The public addresses
/// are `11.0.0.0/24`, because go-libp2p and js-libp2p do not punch holes to the ranges for documentation. Packets to
/// other networks are dropped silently. Used by one thread.
public final class RouterLab implements AutoCloseable {
    private final Path directory;
    private final List<Namespaces> all = new ArrayList<>();
    private final List<Host> hosts = new ArrayList<>();
    private final Segment internet;
    private int homes;

    /// @param directory contains the nodes' homes; processes that use files in it are killed when this is closed
    public RouterLab(Path directory) throws IOException {
        this.directory = directory.toAbsolutePath();
        this.internet = new Segment(namespaces("echo 0 >/proc/sys/net/ipv4/ip_forward"), "11.0.0");
    }

    /// Why this host cannot run a lab, if it cannot.
    public static Optional<String> missing() {
        try (Namespaces probe = Namespaces.begin("nft list ruleset; conntrack -C")) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the router lab requires root, iproute2, nftables and conntrack: " + e.getMessage());
        }
    }

    /// Adds a host with a public address.
    public Host publicHost() throws IOException {
        return internet.plug();
    }

    /// Adds a router with a public address. Its LAN is `192.168.N.0/24`, with another `N` for each router.
    public Router router(Nat nat) throws IOException {
        return internet.router(nat).under(Condition.selected());
    }

    /// Adds a router whose LAN is a given /24 network, such as `192.168.1`. Several homes may use the same one.
    public Router router(Nat nat, String lan) throws IOException {
        return internet.router(nat, lan).under(Condition.selected());
    }

    private Namespaces namespaces(String setup) throws IOException {
        Namespaces added = Namespaces.begin(setup);
        all.add(added);
        return added;
    }

    /// Kills all processes in the lab.
    @Override
    public void close() {
        Inhabitants.end(directory, all);
        hosts.forEach(Host::closeLink);
        all.forEach(Namespaces::close);
    }

    /// A /24 network: the bridge `lan` in the namespace of its gateway, which has the address 254.
    final class Segment {
        private final Namespaces gateway;
        private final String network;
        private int used;

        Segment(Namespaces gateway, String network) throws IOException {
            this.gateway = gateway;
            this.network = network;
            gateway.run(
                    "sh",
                    "-ec",
                    "ip link add lan address 02:00:00:00:00:fe type bridge; ip addr add %s/24 dev lan; ip link set lan up"
                            .formatted(gateway()));
        }

        String gateway() {
            return network + ".254";
        }

        String nextAddress() {
            return network + "." + ++used;
        }

        Host plug() throws IOException {
            Namespaces own = namespaces("true");
            String address = nextAddress();
            gateway.run(
                    "sh",
                    "-ec",
                    "ip link add p%1$d type veth peer name eth0 netns %2$d; ip link set p%1$d master lan up"
                            .formatted(used, own.pid()));
            var host = new Host(used, address, own, gateway);
            hosts.add(host);
            assign(host, address);
            return host;
        }

        void assign(Host host, String address) throws IOException {
            host.run(
                    "sh",
                    "-ec",
                    "ip -4 addr flush dev eth0; ip addr add %s/24 dev eth0; ip link set eth0 up; ip route replace default via %s congctl cubic"
                            .formatted(address, gateway()));
        }

        Router router(Nat nat) throws IOException {
            return router(nat, "192.168." + (100 + ++homes));
        }

        Router router(Nat nat, String lan) throws IOException {
            Host device = plug();
            return new Router(nat, device, this, new Segment(device.namespaces(), lan));
        }
    }
}
