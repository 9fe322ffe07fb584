package network.mycelium.node.provider;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import network.mycelium.node.command.NodeControl;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// Ends the node by ending its framework; the launcher does the rest.
@Component
public final class NodeEnd implements NodeControl {
    /// For a command to be put on record, which takes a slow disk seconds.
    private static final Duration RECORDED = Duration.ofSeconds(10);
    /// For its answer to go out then.
    private static final Duration FAREWELL = Duration.ofMillis(200);

    private final BundleContext context;
    private final Duration patience;

    @Activate
    public NodeEnd(BundleContext context) {
        this(context, RECORDED);
    }

    /// @param patience with the command that ends the node
    NodeEnd(BundleContext context, Duration patience) {
        this.context = context;
        this.patience = patience;
    }

    /// Uses its own thread, because the framework waits for this command to end and the shell records its outcome.
    @Override
    public void stop() {
        Thread command = Thread.currentThread();
        Thread.ofPlatform().name("node-stop").start(() -> stopAfter(command));
    }

    private void stopAfter(Thread command) {
        try {
            ProgressDeadline.loadAdjusted(patience)
                    .await((step, unit) -> command.join(Duration.of(step, unit.toChronoUnit())));
            Thread.sleep(FAREWELL);
            context.getBundle(0).stop();
        } catch (BundleException | InterruptedException e) {
            System.getLogger(NodeEnd.class.getName()).log(Level.ERROR, "the node did not stop", e);
        }
    }

    @Override
    public void restart() throws IOException {
        Path run = Path.of(context.getProperty("mycelium.home"), "run");
        Files.writeString(run.resolve("restart"), "");
        // From now on, clients wait for the next node process.
        Files.deleteIfExists(run.resolve("control"));
        stop();
    }
}
