package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.testkit.conditions.Condition;

/// Hosts on one switch, each with a network, mounts and `/run/netns` of its own, so that nodes on them may add bridges,
/// routes and mounts. Nothing is added to the machine's own network, not even the switch. Takes root, iproute2 and
/// util-linux.
///
/// All of it depends on processes that exit with the test's, so a failed or killed test leaves nothing behind. Files,
/// cgroups and process IDs are shared with the real host.
public final class Laboratory implements AutoCloseable {
    private final Path folder;
    private final Namespaces cable;
    private final List<Host> hosts = new ArrayList<>();

    /// @param folder contains the nodes' homes; processes that use files in it are killed when this is closed
    /// @param count of hosts; more can be added
    public Laboratory(Path folder, int count) throws IOException {
        this.folder = folder.toAbsolutePath();
        this.cable = Namespaces.begin("ip link add switch type bridge && ip link set switch up");
        try {
            for (int i = 0; i < count; i++) {
                add();
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Why this machine cannot have such hosts, if it cannot.
    public static Optional<String> missing() {
        try (Namespaces probe = Namespaces.begin("ip link add switch type bridge")) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("hosts in namespaces require root, iproute2 and util-linux: " + e.getMessage());
        }
    }

    /// Connects one more host, under the [selected conditions][Condition#selected].
    public Host add() throws IOException {
        int number = hosts.size();
        Namespaces own = Namespaces.begin("true");
        var host = new Host(number, "10.77.0." + (number + 1), own, cable);
        hosts.add(host);
        cable.run(
                "sh",
                "-ec",
                "ip link add p%1$d type veth peer name eth0 netns %2$d; ip link set p%1$d master switch up"
                        .formatted(number, own.pid()));
        host.configure();
        return host.under(Condition.selected());
    }

    public Host host(int number) {
        return hosts.get(number);
    }

    public List<Host> hosts() {
        return List.copyOf(hosts);
    }

    /// Kills all processes on the hosts, and containers elsewhere that use files below the directory.
    @Override
    public void close() throws IOException {
        var ours =
                new ArrayList<Namespaces>(hosts.stream().map(Host::namespaces).toList());
        ours.add(cable);
        Inhabitants.end(folder, ours);
        hosts.forEach(Host::closeLink);
        for (Namespaces one : ours) {
            one.close();
        }
    }
}
