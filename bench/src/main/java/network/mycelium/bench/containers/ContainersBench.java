package network.mycelium.bench.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import network.mycelium.testkit.hosts.ContainerNetwork;

/// Standard containers on four nodes, each on a host of its own on this machine: how long until they serve, also after
/// a node died, and what the way through the address of a service costs. In turns with the same by hand.
public final class ContainersBench {
    private static final int DEATHS = Integer.getInteger("deaths", 20);
    private static final long PATIENCE = 120_000_000_000L;

    private ContainersBench() {}

    /// @param args `--json` or nothing
    public static void main(String[] args) throws Exception {
        Path work = Files.createTempDirectory("bench");
        var figures = new Figures();
        try (var network = new ContainerNetwork(work, 4)) {
            network.push("nginx");
            new Starts(figures, network).measure(work);
            new Throughput(figures, network).measure();
            new Deaths(figures, network).measure(DEATHS);
        } finally {
            figures.print(args.length > 0 && args[0].equals("--json"));
        }
    }

    static void await(Callable<Boolean> condition) throws Exception {
        long until = System.nanoTime() + PATIENCE;
        while (!condition.call()) {
            if (System.nanoTime() > until) {
                throw new IOException("Timed out after " + PATIENCE / 1_000_000_000 + " s");
            }
            Thread.sleep(5);
        }
    }
}
