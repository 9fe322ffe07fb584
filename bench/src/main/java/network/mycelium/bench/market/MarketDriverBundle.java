package network.mycelium.bench.market;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.GrantExecutor;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/// The only class of the bundle that [MarketBench] loads into each node. It runs `sleep` in grants, and times calls of
/// the market's API.
public final class MarketDriverBundle implements BundleActivator, GrantExecutor, CommandGroup {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private volatile BundleContext context;

    @Override
    public void start(BundleContext started) {
        context = started;
        started.registerService(GrantExecutor.class, this, null);
        started.registerService(CommandGroup.class, this, null);
    }

    @Override
    public void stop(BundleContext stopped) {
        // The framework unregisters the services.
    }

    @Override
    public String kind() {
        return "sleep";
    }

    @Override
    public String run(Grant grant, Job job, List<String> gpus) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sleep", job.input()).start();
        try {
            if (process.waitFor() != 0) {
                throw new IOException("sleep exited with " + process.exitValue());
            }
            return "";
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "timed",
                Command.named("jobs", "Run jobs, and show the seconds until the last one has ended")
                        .argument("SECONDS...", "The duration of each job")
                        .runs(a -> Double.toString(jobs(a.all("SECONDS")))),
                Command.named("grant", "Request a CPU, and show the milliseconds until it is granted")
                        .runs(_ -> Double.toString(grant())));
    }

    private Market market() {
        return context.getService(context.getServiceReference(Market.class));
    }

    private double jobs(List<String> durations) throws MarketException, InterruptedException {
        Market market = market();
        ResourceRequest slot = ResourceRequest.of(Amounts.NONE.withSlots(1), Duration.ofSeconds(10));
        List<String> ids = new ArrayList<>();
        long begin = System.nanoTime();
        for (String seconds : durations) {
            ids.add(market.request(slot, new Job(kind(), seconds)).id());
        }
        for (String id : ids) {
            RequestStatus status = market.awaitEnd(id, TIMEOUT);
            if (status.state() != RequestStatus.State.COMPLETED) {
                throw new IllegalStateException("A job did not complete: " + status.reason());
            }
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    private double grant() throws MarketException, InterruptedException {
        Market market = market();
        long begin = System.nanoTime();
        String id =
                market.request(ResourceRequest.of(Amounts.of(1, 0), TIMEOUT)).id();
        market.awaitGrant(id, TIMEOUT);
        double millis = (System.nanoTime() - begin) / 1e6;
        market.cancel(id);
        return millis;
    }
}
