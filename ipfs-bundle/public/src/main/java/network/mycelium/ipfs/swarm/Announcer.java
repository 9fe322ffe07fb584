package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.NameRecord;
import network.mycelium.ipfs.dht.Dht;
import network.mycelium.ipfs.swarm.PublicationStates.Stage;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.loop.ControlLoop;

/// Puts provider records and IPNS records into the DHT, and repeats that before servers drop them.
final class Announcer {
    /// Servers keep both kinds of records for 48 hours. These are Kubo's intervals.
    private static final Duration ROOT_INTERVAL = Duration.ofHours(22);

    private static final Duration NAME_INTERVAL = Duration.ofHours(4);

    /// For a record that few servers store.
    private static final Duration SHORT_INTERVAL = Duration.ofHours(1);

    /// How often the network's records of published names are compared with the announced ones.
    private static final Duration NAME_POLL = Duration.ofSeconds(5);

    private static final int PARALLEL = 3;
    private static final Set<Stage> STAGES = Set.of(Stage.ANNOUNCING, Stage.ANNOUNCED);

    private final PublicHost host;
    private final ContentSharing sharing;
    private final PublicationStates states;
    private final Map<Publication, Optional<NameRecord>> latest = new HashMap<>();
    private List<Multiaddr> addresses = List.of();

    Announcer(PublicHost host, ContentSharing sharing, PublicationStates states) {
        this.host = host;
        this.sharing = sharing;
        this.states = states;
    }

    /// Announces some of what is due. For one thread.
    ///
    /// @return the time until the next pass
    Duration pass() throws InterruptedException {
        if (!host.hasJoined()) {
            return ControlLoop.UNTIL_WOKEN;
        }
        repeatChanged();
        List<Callable<Object>> batch = states.due(STAGES).stream()
                .limit(PARALLEL)
                .map(what -> Executors.callable(() -> announce(what)))
                .toList();
        try (var threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("ipfs-public announce").factory())) {
            threads.invokeAll(batch);
        }
        Duration next = states.untilDue(STAGES);
        return latest.isEmpty() ? next : Collections.min(List.of(next, NAME_POLL));
    }

    private void repeatChanged() {
        List<Multiaddr> now = host.addresses();
        if (!addresses.containsAll(now)) {
            states.repeat(what -> what instanceof Publication.Root);
        }
        addresses = now;
        Set<Publication> all = states.all().keySet();
        latest.keySet().retainAll(all);
        for (Publication what : all) {
            if (what instanceof Publication.Name(PeerId name)) {
                Optional<NameRecord> record = sharing.nameRecord(name);
                if (!record.equals(latest.put(what, record))) {
                    states.repeat(what::equals);
                }
            }
        }
    }

    private void announce(Publication what) {
        try {
            int servers = switch (what) {
                case Publication.Root(Cid root) -> announceRoot(root);
                case Publication.Name(PeerId name) -> announceName(name);
            };
            Duration interval = what instanceof Publication.Root ? ROOT_INTERVAL : NAME_INTERVAL;
            states.announced(what, servers, servers < Dht.K / 2 ? SHORT_INTERVAL : interval);
        } catch (IOException | RuntimeException e) {
            states.notAnnounced(what, String.valueOf(e.getMessage()));
        }
    }

    private int announceRoot(Cid root) throws IOException {
        if (host.addresses().isEmpty()) {
            throw new IOException("This node has no address that peers of the DHT can dial. Forward its port on the"
                    + " router, or set bootstrap on a reachable member.");
        }
        return host.dht().announce(root);
    }

    /// The DHT can have a later record: the key was used elsewhere, or this node's disk went back in time. Only the
    /// user knows which value is meant, so that record stays.
    private int announceName(PeerId name) throws IOException {
        NameRecord own = validRecord(sharing, name);
        NameRecord newest = host.dht()
                .getName(name, DhtClient.TIMEOUT)
                .map(found -> sharing.verify(name, found))
                .filter(found -> found.compareTo(own) > 0)
                .orElse(own);
        if (!newest.value().equals(own.value())) {
            throw new IOException(("The DHT has a later record, with sequence %s and the value %s; this node's has"
                            + " sequence %s. To replace it, run `ipfs name publish PATH --key KEY --sequence %s`.")
                    .formatted(
                            Long.toUnsignedString(newest.sequence()),
                            newest.value(),
                            Long.toUnsignedString(own.sequence()),
                            Long.toUnsignedString(newest.sequence() + 1)));
        }
        return host.dht().putName(name, newest.bytes());
    }

    /// @throws IOException if the network has no valid record of the name
    static NameRecord validRecord(ContentSharing sharing, PeerId name) throws IOException {
        return sharing.nameRecord(name)
                .filter(record -> record.expires().isAfter(Instant.now()))
                .orElseThrow(() -> new IOException("%s has no valid record. Run `ipfs name publish` first."
                        .formatted(new Publication.Name(name).path())));
    }
}
