package network.mycelium.itests;

import static network.mycelium.itests.FederatedNetworks.awaitBridges;
import static network.mycelium.itests.FederatedNetworks.imported;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.mycelium.itests.FederatedNetworks.Member;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.TestNetwork;

/// Measures an imported service beside the same service between two members, bridge failover, and revocation.
public final class FederationBench {
    private static final int RUNS = Integer.getInteger("runs", 3);
    private static final int SECONDS = Integer.getInteger("seconds", 2);
    private static final int WARM_UP = 3;
    private static final String MEMBERS = "members";
    private static final int ZEROS = 19;
    private static final int ECHO = 7;

    private final FederatedNetworks networks;
    private final Metric onBridges = new Metric("import, client and replica on bridges", "MiB/s");
    private final Metric besideBridges = new Metric("import, both behind their bridges", "MiB/s");
    private final Metric failover = new Metric("bridge freezes: until a connection works", "s");
    private final Metric revocation = new Metric("revoke: until an open stream is reset", "s");

    private FederationBench(FederatedNetworks networks) {
        this.networks = networks;
    }

    /// @param args an empty directory, then `--json` or nothing
    public static void main(String[] args) throws Exception {
        try (var networks = new FederatedNetworks(Path.of(args[0]))) {
            var bench = new FederationBench(networks);
            bench.measure();
            Metric.print(
                    List.of(bench.onBridges, bench.besideBridges, bench.failover, bench.revocation),
                    List.of(args).contains("--json"));
        }
    }

    private void measure() throws Exception {
        Member acme = networks.acme;
        String local = FederatedNetworks.deploy(
                acme,
                "load",
                "founder",
                "nc -ll -p 19 -e dd if=/dev/zero bs=128k status=none & exec nc -ll -p 7 -e cat",
                "'ports':[7,19]");
        networks.agree("--export", "service/load");
        compare(onBridges, networks.bob, local);

        acme.ok("network", "promote", "second", "bridge");
        acme.ok("federation", "update", "bob");
        for (int run = 0; run < RUNS; run++) {
            failOver();
        }

        acme.ok("network", "demote", "founder", "bridge");
        awaitBridges(acme, "second");
        compare(besideBridges, networks.bobSecond, local);
        for (int run = 0; run < RUNS; run++) {
            revoke();
        }
    }

    /// The first rounds compile the nodes' code, and the two downloads take turns at being first.
    private void compare(Metric metric, Member client, String local) throws IOException {
        String address = imported(client, "load");
        for (int run = -WARM_UP; run < 2 * RUNS; run++) {
            boolean federatedFirst = run % 2 == 0;
            double first = federatedFirst ? download(client, address) : download(networks.acmeSecond, local);
            double second = federatedFirst ? download(networks.acmeSecond, local) : download(client, address);
            if (run >= 0) {
                metric.ours(federatedFirst ? first : second);
                metric.peer(MEMBERS, federatedFirst ? second : first);
            }
        }
    }

    private static double download(Member client, String address) throws IOException {
        try (Socket socket = client.connect(address, ZEROS)) {
            byte[] buffer = new byte[256 << 10];
            long bytes = 0;
            long start = System.nanoTime();
            while (System.nanoTime() - start < TimeUnit.SECONDS.toNanos(SECONDS)) {
                int count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    throw new IOException("The download ended after %d bytes".formatted(bytes));
                }
                bytes += count;
            }
            return bytes / (double) (1 << 20) / since(start);
        }
    }

    private static double since(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    private Socket echoing(String address) throws IOException {
        Socket socket = networks.bobSecond.connect(address, ECHO);
        socket.getOutputStream().write('x');
        if (socket.getInputStream().read() != 'x') {
            throw new IOException("The service did not echo");
        }
        return socket;
    }

    private void failOver() throws Exception {
        String address = imported(networks.bobSecond, "load");
        networks.freezeSecondBridge(() -> echoing(address));
        long start = System.nanoTime();
        try {
            echoing(address).close();
            failover.ours(since(start));
        } finally {
            networks.acmeSecond.node().resume();
        }
        TestNetwork.awaitAlive(networks.acme.node(), "second");
    }

    /// The operator's node is not the bridge, so the time includes the statement's way there.
    private void revoke() throws IOException {
        try (Socket open = echoing(imported(networks.bobSecond, "load"))) {
            long start = System.nanoTime();
            networks.acme.ok("federation", "revoke", "bob");
            try {
                throw new IOException(
                        "Expected a reset, and read " + open.getInputStream().read());
            } catch (SocketException reset) {
                revocation.ours(since(start));
            }
        }
        networks.bob.ok("federation", "revoke", "acme");
        await().until(() -> TestNetwork.rows(networks.bobSecond.node(), "federation", "services")
                .isEmpty());
        networks.agree("--export", "service/load");
    }
}
