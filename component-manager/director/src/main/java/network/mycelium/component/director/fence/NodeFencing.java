package network.mycelium.component.director.fence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import network.mycelium.component.director.fence.Choice.Standing;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.component.fence.FencingException;
import network.mycelium.identity.Charters;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.backup.Backup;
import network.mycelium.node.backup.BackupSource;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Fences as a service: by the authority that the charter names, or by this node alone. Its thread waits for nothing
/// while no fence is held.
@Component
public final class NodeFencing implements Fencing, BackupSource {
    /// The epochs in two copies, and when the fences of this very machine end.
    private static final List<String> FILES = List.of("state/fences", "state/fences.copy", "state/fences.d");

    private final PeerId self;
    private final NetworkIdentity identity;
    private final LongSupplier clock = new ElapsedClock();
    private final EpochFile epochs;
    private final Path genesis;
    private final SelfAuthority alone;
    /// Platform threads, because virtual ones starve when all CPUs are busy, and a fence would expire meanwhile.
    private final ExecutorService calls = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("fence").factory());
    private final HeldFences fences;
    private final ControlLoop loop = ControlLoop.adaptive("fences", HeldFences.BETWEEN, this::watch)
            .on(Thread.ofPlatform().daemon().priority(Thread.MAX_PRIORITY));

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Charters charters;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    private volatile List<FencingAuthority> authorities = List.of();

    @Activate
    public NodeFencing(
            BundleContext context,
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference FenceTerm term) {
        this.self = host.id();
        this.identity = identity;
        Path state = Path.of(context.getProperty("mycelium.home"), "state");
        this.epochs = new EpochFile(state);
        this.genesis = state.resolve("network/genesis");
        this.alone = new SelfAuthority(epochs, term, clock);
        this.fences = new HeldFences(this::choice, epochs, clock, calls, new EndFiles(state.resolve("fences.d")));
    }

    @Activate
    void activate() {
        loop.start();
    }

    private Duration watch() {
        fences.look();
        return fences.isEmpty() ? ControlLoop.UNTIL_WOKEN : HeldFences.BETWEEN;
    }

    private Choice choice() {
        Optional<Charters.Charter> charter = Optional.ofNullable(charters).map(Charters::present);
        return Choice.of(
                // A member that boots knows of its network a moment later.
                identity.network().isEmpty() && Files.notExists(genesis)
                        ? Standing.ALONE
                        : Standing.of(identity.member(self), charter, identity.members()),
                charter.map(Choice::named).orElse(FencingAuthority.PRIMARY),
                List.copyOf(authorities),
                alone);
    }

    @Override
    public Fence acquire(String name) throws FencingException {
        Fence fence = fences.acquire(name);
        loop.wake();
        return fence;
    }

    @Override
    public Optional<Fence> held(String name) {
        return fences.held(name);
    }

    @Override
    public String problem() {
        return choice().problem();
    }

    @Override
    public long epoch() {
        try {
            return epochs.read().next();
        } catch (IOException e) {
            throw new IllegalStateException("The last fencing token of this node is unknown: " + e.getMessage(), e);
        }
    }

    @Override
    public List<String> paths() {
        return FILES;
    }

    @Override
    public void addTo(Backup backup) throws IOException {
        byte[] epoch = epochs.afterRestore();
        for (String copy : FILES.subList(0, 2)) {
            backup.add(copy, out -> out.write(epoch));
        }
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        loop.close();
        loop.join();
        fences.endAll();
        BoundedCalls.end(calls);
    }
}
