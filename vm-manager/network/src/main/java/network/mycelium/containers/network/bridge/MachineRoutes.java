package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The ways of this host and its containers to virtual machines, wherever these run: to a device from which the node
/// takes the packets.
///
/// A virtual machine has the address of its service. Those are all the host's own, so that proxies answer there; a
/// route to a single address wins over that. While the node restarts, its device is gone, and the address is
/// unreachable instead: otherwise the host itself would answer there, and end connections that are open.
///
/// Several nodes of one machine have routes to the same address, each with a metric of its own: the first that is there
/// leads to all.
///
/// Threading: thread-safe.
public final class MachineRoutes {
    /// Behind those to the devices.
    private static final long LAST = 4_000_000_000L;
    /// As many metrics there are for nodes.
    private static final int METRICS = 1 << 24;

    private final Tools tools;
    private final Names names;
    private final String device;
    private final InetAddress own;
    private final Set<String> led = new TreeSet<>();

    MachineRoutes(Tools tools, Names names, InetAddress own, int mtu) throws IOException {
        this.tools = tools;
        this.names = names;
        this.device = names.machines();
        this.own = own;
        tools.ip(
                List.of(),
                "link set %s addrgenmode none".formatted(device),
                "addr replace %s/32 dev %s".formatted(own.getHostAddress(), device),
                "link set %s mtu %d up".formatted(device, mtu));
        led.addAll(left(tools, names));
    }

    /// Addresses to which this node leads, or an ended process of it did.
    private static List<String> left(Tools tools, Names names) throws IOException {
        String routes = tools.ip("-4", "route", "show", "table", "local", "type", "unreachable");
        return routes.lines()
                .filter(line -> line.strip().endsWith(" metric " + (LAST + metric(names))))
                .map(line -> line.strip().split("\\s+")[1])
                .toList();
    }

    /// Leads nowhere any more, whether the device is there or not.
    static void remove(Tools tools, Names names) throws IOException {
        for (String address : left(tools, names)) {
            tools.ip(List.of(), "route del unreachable " + last(address, names));
        }
    }

    private static int metric(Names names) {
        return 1 + Math.floorMod(names.number(), METRICS);
    }

    /// Leads to these virtual machines from now on, and to no others.
    public synchronized void lead(Set<InetAddress> machines) throws IOException {
        Set<String> wanted = new TreeSet<>();
        machines.forEach(one -> wanted.add(one.getHostAddress()));
        List<String> commands = new ArrayList<>();
        for (String address : wanted) {
            commands.add("route replace unreachable " + last(address, names));
            commands.add("route replace %s/32 dev %s table local proto %d metric %d src %s"
                    .formatted(address, device, UsedSubnets.PROTOCOL, metric(names), own.getHostAddress()));
        }
        for (String address : led) {
            if (!wanted.contains(address)) {
                commands.add("route del unreachable " + last(address, names));
                commands.add("route flush %s/32 dev %s table local".formatted(address, device));
            }
        }
        if (!commands.isEmpty()) {
            tools.ip(List.of(), commands.toArray(String[]::new));
        }
        led.clear();
        led.addAll(wanted);
    }

    private static String last(String address, Names names) {
        return "%s/32 table local proto %d metric %d".formatted(address, UsedSubnets.PROTOCOL, LAST + metric(names));
    }
}
