package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.gateway.Extensions;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.MutableContent;
import network.mycelium.ipfs.provider.names.FileService.Wait;
import network.mycelium.ipfs.replication.ipns.IpnsKeys;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.ipfs.replication.ipns.IpnsRecords;
import network.mycelium.ipfs.replication.ipns.LoggedMap;
import network.mycelium.ipfs.replication.mfs.MfsPath;
import network.mycelium.ipfs.replication.mfs.TreeReplica;
import network.mycelium.ipfs.replication.mfs.VersionStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.storage.Log;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The IPNS names and the mutable file system of this node, with or without a network. Thread-safe.
@Component(
        service = {IpfsNames.class, MutableContent.class},
        immediate = true)
public final class IpfsNames implements MutableContent {
    private static final String KEYS = "ipns-keys";
    private static final String RECORDS = "ipns-records";
    private static final Duration RENEWAL = Duration.ofSeconds(15);

    private final IpfsNode node;
    private final Stores stores;
    private final Membership membership;
    private final NameService names;
    private final FileService files;
    private final List<String> keyDamage;
    private final ControlLoop renewal;

    @Activate
    public IpfsNames(@Reference IpfsNode node, @Reference Stores stores, @Reference NetworkIdentity identity) {
        this(node, stores, () -> identity.network().isPresent());
    }

    IpfsNames(IpfsNode node, Stores stores, BooleanSupplier isInNetwork) {
        this.node = node;
        this.stores = stores;
        this.membership = new Membership(isInNetwork);
        var random = new SecureRandom();
        var keys = new LoggedMap(stores.log(KEYS, new Log.Options(64 << 20)));
        var records = new LoggedMap(stores.log(RECORDS, new Log.Options(256 << 20)));
        this.keyDamage = keys.damage();
        this.names = new NameService(
                node,
                new IpnsKeys(keys, random),
                new IpnsRecords(records, InstantSource.system(), IpnsRecords.MAX_BYTES),
                membership);
        this.files = new FileService(
                node, new TreeReplica(VersionStore.of(node.store(), node.exchange()), random.nextLong()), membership);
        this.renewal = ControlLoop.every("ipns renewal", RENEWAL, names::renew);
    }

    @Activate
    void activate() {
        node.resolveKeysBy(names);
        renewal.start();
    }

    NameService names() {
        return names;
    }

    /// The IPNS records of the network.
    public IpnsRecords records() {
        return names.records();
    }

    FileService files() {
        return files;
    }

    Membership membership() {
        return membership;
    }

    List<String> keyDamage() {
        return keyDamage;
    }

    @Override
    public Cid root() throws IOException {
        return files.replica().current().root();
    }

    @Override
    public List<String> published() {
        return names.records().all().keySet().stream()
                .filter(name -> names.records().valid(name).isPresent())
                .map(IpnsName::toString)
                .toList();
    }

    @Override
    public void addToFiles(Cid content, String path, String name) throws IOException {
        files.link(content, MfsPath.parse(path).target(name), false, false, new Wait(true, node.patience()));
    }

    @Override
    public Extensions extensions() {
        return new Extensions(
                        names,
                        Stream.of(
                                        new NameEndpoints(names).all(),
                                        new KeyEndpoints(names.keys()).all(),
                                        new FileEndpoints(files).all())
                                .flatMap(List::stream)
                                .toList())
                .withFiles(this::addToFiles);
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        node.resolveKeysBy(NameResolver.NONE);
        renewal.close();
        renewal.join();
        stores.close(KEYS);
        stores.close(RECORDS);
    }
}
