package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.Replicas;
import network.mycelium.ipfs.provider.names.PinArchive.Entry;
import network.mycelium.ipfs.provider.names.PinArchive.Kind;
import network.mycelium.ipfs.replication.keep.LocalReplicas;
import network.mycelium.ipfs.replication.mfs.TreeReplica;
import network.mycelium.ipfs.replication.mfs.TreeVersion;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.ipfs.store.Pins;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.storage.StorageException;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// IPFS content in the network's backup: this node's pins, those of its holders, such as the results of jobs, and the
/// mutable file system. A replica is left to its owner, unless that was revoked.
@Component(property = "mycelium.network=optional")
public final class IpfsPart implements BackupPart {
    private static final String HOLDERS = "holder:";

    private final IpfsNode node;
    private final IpfsNames names;
    private final Replicas replicas;
    private final NetworkIdentity identity;
    private final Pins pins;
    private final PinArchive archive;
    private final String blocksPath;

    @Activate
    public IpfsPart(
            BundleContext context,
            @Reference IpfsNode node,
            @Reference IpfsNames names,
            @Reference Replicas replicas,
            @Reference NetworkIdentity identity) {
        this.node = node;
        this.names = names;
        this.replicas = replicas;
        this.identity = identity;
        this.pins = node.store().pins();
        this.archive = new PinArchive(node.store());
        this.blocksPath = "data/stores/%s/blocks".formatted(context.getBundle().getSymbolicName());
    }

    @Override
    public String component() {
        return "ipfs";
    }

    @Override
    public List<String> paths() {
        return List.of(blocksPath);
    }

    @Override
    public List<Item> items(String name) {
        return List.of(new Item("pins/" + name, out -> {
            try (Reading reading = node.content().read(node.patience())) {
                archive.write(entries(), reading.blocks(), out);
            }
        }));
    }

    private List<Entry> entries() throws IOException {
        List<Pin> all = new ArrayList<>();
        pins.forEach(all::add);
        List<Entry> entries = new ArrayList<>();
        for (Pin pin : all) {
            Optional<PeerId> owner = LocalReplicas.owner(pin);
            if (owner.flatMap(identity::member)
                    .filter(member -> !member.revoked())
                    .isEmpty()) {
                entries.add(new Entry(
                        pin.recursive() && Links.areKnown(pin.root()) ? Kind.RECURSIVE : Kind.DIRECT,
                        pin.root(),
                        owner.isPresent() ? "" : pin.name(),
                        replicas.pin(pin.root()).map(Replicas.Pinned::storage).orElse("")));
            }
        }
        pins.forEachInternal(HOLDERS, (owner, root) -> entries.add(new Entry(Kind.HELD, root, owner, "")));
        TreeVersion files = names.files().replica().current();
        if (!files.equals(TreeVersion.EMPTY)) {
            entries.add(new Entry(Kind.FILES, files.block().cid(), "", ""));
        }
        return entries;
    }

    @Override
    public Map<String, String> restore(List<Stored> items, String name) {
        Map<String, String> failures = new TreeMap<>();
        for (Stored item : items) {
            try {
                if (item.current()) {
                    read(item, this::pin);
                }
            } catch (IOException | StorageException e) {
                failures.put(item.name(), e.getMessage());
            }
        }
        return failures;
    }

    /// An old version of the file system would not change the present one, so its root gets a pin.
    @Override
    public String restoreBeside(Stored item) throws IOException {
        String name = "files of " + item.time().truncatedTo(ChronoUnit.SECONDS);
        read(item, entry -> {
            if (entry.kind() == Kind.FILES) {
                pin(new Entry(Kind.RECURSIVE, version(entry).root(), name, ""));
            } else if (entry.kind() != Kind.HELD) {
                pin(entry);
            }
        });
        return "This node has its pins. The mutable files are in the pin \"%s\".".formatted(name);
    }

    private void read(Stored item, PinArchive.Pinner pinner) throws IOException {
        try (InputStream in = item.content().open()) {
            archive.read(in, pinner);
        }
    }

    private TreeVersion version(Entry entry) throws IOException {
        return TreeVersion.parse(node.block(entry.root()));
    }

    private void pin(Entry entry) throws IOException {
        switch (entry.kind()) {
            case RECURSIVE, DIRECT -> {
                boolean recursive = entry.kind() == Kind.RECURSIVE;
                if (pins.of(entry.root())
                        .filter(pin -> (pin.recursive() || !recursive) && !LocalReplicas.isReplica(pin))
                        .isEmpty()) {
                    node.content().pin(entry.root(), entry.name(), recursive, Duration.ZERO);
                }
                if (recursive && !entry.storage().isEmpty()) {
                    replicas.keep(entry.root(), entry.storage(), false, node.patience());
                }
            }
            case HELD -> {
                try (Reading reading = node.content().read(Duration.ZERO)) {
                    pins.addInternal(entry.name(), entry.root(), reading.blocks());
                }
            }
            case FILES -> {
                TreeReplica replica = names.files().replica();
                try (var blocks = replica.open(Duration.ZERO)) {
                    replica.merge(version(entry), blocks, blocks);
                }
            }
        }
    }
}
