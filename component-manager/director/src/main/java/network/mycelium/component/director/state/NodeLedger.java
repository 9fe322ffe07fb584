package network.mycelium.component.director.state;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import network.mycelium.component.Directive;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.state.StateHolder;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Connects the ledger and [Ownership] to this node's disk, its network and its state holders. Thread-safe.
@Component(service = NodeLedger.class)
public final class NodeLedger {
    private static final Logger LOG = System.getLogger(NodeLedger.class.getName());

    private final NetworkIdentity identity;
    private final InventoryFiles files;
    private final StateLedger ledger;
    private final Ownership ownership;
    private final InventorySync sync;
    private final AutoCloseable protocol;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private List<Object> announced = List.of();
    private String failure = "";

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<StateHolder> holders = List.of();

    @Activate
    public NodeLedger(
            BundleContext context,
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference Envelopes envelopes)
            throws IOException {
        this.identity = identity;
        this.files = new InventoryFiles(Path.of(context.getProperty("mycelium.home"), "state/inventories"), envelopes);
        this.ledger = new StateLedger(host.id().toString(), files.read(), files);
        this.ownership = new Ownership(
                ledger, () -> holders, present -> DeclaredHolders.awaited(List.of(context.getBundles()), present));
        this.sync = new InventorySync(host, identity, ledger, files, this::changed);
        this.protocol = host.handle(InventorySync.PROTOCOL, sync);
    }

    public StateView view() {
        return ledger.view();
    }

    public Ownership ownership() {
        return ownership;
    }

    public long digest() {
        return ledger.digest();
    }

    /// The components that store data on this node, or may. They stay loaded, so that operators can export or remove
    /// it.
    public Set<String> storing() {
        Set<String> storing = new HashSet<>(ownership.unlisted());
        holders.stream()
                .filter(holder -> !holder.copies().isEmpty())
                .forEach(holder -> storing.add(holder.component()));
        return storing;
    }

    /// Called by the director before it places instances.
    ///
    /// @param held keys of the instances that this node has
    public void observe(List<Directive> instances, NetworkView network, Set<String> held) {
        Map<String, String> renamed = new HashMap<>();
        List<String> absent = new ArrayList<>();
        for (Member member : identity.members()) {
            String peer = member.peer().toString();
            member.formerKeys().forEach(former -> renamed.put(former.toString(), peer));
            if (!member.revoked()
                    && LiveMember.takesPart(member)
                    && !network.living().containsKey(peer)) {
                absent.add(member.name());
            }
        }
        ledger.rename(renamed);
        boolean isSynced = sync.look(network);
        var synced = new NetworkView(
                network.nowMillis(),
                network.settled() && isSynced,
                network.self(),
                network.living(),
                network.members(),
                network.newest(),
                peer -> network.newest().apply(peer).isPresent()
                        ? network.name().apply(peer)
                        : view().name(peer));
        attempt(() -> ownership.observe(instances, synced, absent, held));
        announce(instances, synced.settled());
    }

    /// Called by the director after it has placed instances. See [Ownership#evacuate].
    public void evacuate(Function<String, Optional<String>> destinations, Predicate<String> placed) {
        attempt(() -> ownership.evacuate(destinations, placed));
    }

    /// A write to the inventory.
    interface Change {
        void run() throws IOException;
    }

    /// A full disk must not keep the director from its other work.
    private void attempt(Change change) {
        try {
            change.run();
        } catch (IOException e) {
            if (!e.toString().equals(failure)) {
                failure = e.toString();
                LOG.log(Level.WARNING, "this node''s inventory cannot be stored, which is retried: {0}", failure);
            }
        }
    }

    private void announce(List<Directive> instances, boolean settled) {
        List<Object> now = List.of(
                view(), settled, instances.stream().map(Directive::state).toList());
        if (!now.equals(announced)) {
            announced = now;
            changed();
        }
    }

    /// The listener must not block.
    public AutoCloseable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    void changed() {
        listeners.forEach(Runnable::run);
    }

    /// This node leaves its network. Its volumes and disks stay.
    public void forget() {
        attempt(files::clear);
    }

    @Deactivate
    public void deactivate() throws Exception {
        protocol.close();
        sync.close();
    }
}
