package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.component.state.DrainParticipant;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.provider.Replicas;
import network.mycelium.ipfs.provider.names.Membership.Member;
import network.mycelium.ipfs.replication.ipns.LoggedMap;
import network.mycelium.ipfs.replication.members.NetworkClusterView;
import network.mycelium.ipfs.replication.sync.NameSync;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.storage.Log;
import network.mycelium.storage.Stores;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Replicates names and files while this node belongs to a network.
@Component(service = DrainParticipant.class, immediate = true, property = "mycelium.network=optional")
public final class NetworkNames implements DrainParticipant {
    private static final String PARTNERS = "name-partners";
    private static final Duration CONTENT_TIMEOUT = Duration.ofMinutes(2);

    private final IpfsNames names;
    private final Stores stores;
    private final Replicas replicas;
    private final ContentCopies copies;
    private final NameSync sync;

    @Activate
    public NetworkNames(
            @Reference IpfsNames names,
            @Reference Replicas replicas,
            @Reference ContentCopies copies,
            @Reference Host host,
            @Reference Stores stores,
            @Reference NetworkIdentity identity,
            @Reference Presence presence,
            @Reference Statements statements) {
        this.names = names;
        this.stores = stores;
        this.replicas = replicas;
        this.copies = copies;
        this.sync = new NameSync(
                host,
                new NetworkClusterView(host.id(), identity, presence, statements, Optional::empty),
                names.names().records(),
                names.files().replica(),
                new LoggedMap(stores.log(PARTNERS, new Log.Options(16 << 20))));
    }

    @Activate
    void activate() {
        names.membership().set(Optional.of(new Member(sync.start(), this::replicate)));
    }

    private void replicate(Cid root) throws IOException {
        // This makes the request durable and sends it now, also where pins are not replicated by default.
        String storage = replicas.pin(root).map(Replicas.Pinned::storage).orElse("standard");
        replicas.keep(root, storage, false, CONTENT_TIMEOUT);
        long deadline = System.nanoTime() + CONTENT_TIMEOUT.toNanos();
        while (true) {
            try {
                copies.await(root, Duration.ofNanos(deadline - System.nanoTime()));
                return;
            } catch (IOException e) {
                // The wait ends at once while the other members have not announced their space yet.
                if (deadline - System.nanoTime() <= 0 || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
        }
    }

    @Override
    public List<Remaining> remaining() {
        try {
            if (!sync.hasAccess()
                    || sync.isReplicated(names.files().replica().current().clock())) {
                return List.of();
            }
            sync.changed();
            return List.of(new Remaining(
                    "ipfs files", !sync.hasPartners(), "has changes that no other reachable member stores"));
        } catch (IOException e) {
            return List.of(new Remaining("ipfs files", true, e.getMessage()));
        }
    }

    @Deactivate
    void deactivate() throws Exception {
        names.membership().set(Optional.empty());
        sync.stop();
        stores.close(PARTNERS);
    }
}
