package network.mycelium.ipfs.provider.sharing;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.ipfs.ExternalExchange;
import network.mycelium.ipfs.NameRecord;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.Hashes;
import network.mycelium.ipfs.exchange.BlockSession;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.exchange.FallbackSession;
import network.mycelium.ipfs.exchange.UploadPolicy;
import network.mycelium.ipfs.gateway.GatewaySource;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.Replicas;
import network.mycelium.ipfs.provider.names.IpfsNames;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.ipfs.replication.ipns.IpnsRecord;
import network.mycelium.ipfs.replication.ipns.IpnsRecords;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.storage.StorageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Lets other components serve selected blocks of this node, and fetch blocks from outside the network.
@Component(service = {ContentSharing.class, GatewaySource.class})
public final class SharedContent implements ContentSharing, GatewaySource {
    private static final Logger LOG = System.getLogger(SharedContent.class.getName());

    private final IpfsNode node;
    private final IpnsRecords records;
    private final BooleanSupplier isInNetwork;
    private final NoExportMarks marks;
    private final AtomicReference<External> gateway = new AtomicReference<>();
    private final Map<Statements, AutoCloseable> subscriptions = Collections.synchronizedMap(new IdentityHashMap<>());
    private final AtomicReference<Statements> statements = new AtomicReference<>();

    // Only in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Replicas replicas;

    @Activate
    public SharedContent(@Reference IpfsNode node, @Reference IpfsNames names, @Reference NetworkIdentity identity) {
        this(node, names.records(), () -> identity.network().isPresent());
    }

    public SharedContent(IpfsNode node, IpnsRecords records, BooleanSupplier isInNetwork) {
        this.node = node;
        this.records = records;
        this.isInNetwork = isInNetwork;
        this.marks = new NoExportMarks(this::markedRoots, this::fromMembers);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public void bindStatements(Statements service) {
        statements.set(service);
        subscriptions.put(service, service.listen(statement -> {
            if (statement.kind().equals(NO_EXPORT)) {
                marks.changed();
            }
        }));
        marks.changed();
    }

    public void unbindStatements(Statements service) throws Exception {
        statements.compareAndSet(service, null);
        marks.changed();
        subscriptions.remove(service).close();
    }

    private Optional<Set<Cid>> markedRoots() {
        Statements known = statements.get();
        if (known == null) {
            return isInNetwork.getAsBoolean() ? Optional.empty() : Optional.of(Set.of());
        }
        Set<Cid> roots = new HashSet<>();
        for (Statement statement : known.of(NO_EXPORT)) {
            try {
                if (statement.body().length > 0) {
                    roots.add(Cid.parse(statement.key()));
                }
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, "A no-export mark names no CID, and is ignored: {0}", e.getMessage());
            }
        }
        return Optional.of(roots);
    }

    private BlockSession fromMembers() {
        return node.exchange().openInNetwork(node.patience());
    }

    private boolean isPrivate(Cid cid) {
        Replicas network = replicas;
        return marks.covers(cid)
                || (network != null
                        && spellings(cid).stream()
                                .anyMatch(one -> network.pin(one).isPresent()));
    }

    /// The pin list tells the two versions of a CID apart.
    private static List<Cid> spellings(Cid cid) {
        boolean hasBoth = cid.codec() == Multicodec.DAG_PB.code()
                && cid.hash().code() == Multicodec.SHA2_256.code()
                && cid.hash().digest().length == Hashes.DEFAULT_LENGTH;
        return hasBoth ? List.of(cid, new Cid(1 - cid.version(), cid.codec(), cid.hash())) : List.of(cid);
    }

    @Override
    public ExportSet exportSet() {
        return new IndexedExportSet(marks, this::fromMembers);
    }

    @Override
    public ExternalExchange exchange(
            Host host, ContentRouting routing, BiPredicate<PeerId, Cid> visible, long bytesPerSecond) {
        var policy = UploadPolicy.external(visible.and((_, cid) -> marks.allows(cid)), bytesPerSecond);
        Exchange exchange = new Exchange(host, routing, node.store(), policy).start();
        marks.retain();
        return new External(exchange);
    }

    @Override
    public AutoCloseable showToGuests(BiPredicate<PeerId, Cid> visible) {
        return node.showToGuests(visible);
    }

    @Override
    public Optional<NameRecord> nameRecord(PeerId name) {
        return records.newest(new IpnsName(name)).map(SharedContent::exported);
    }

    @Override
    public NameRecord verify(PeerId name, byte[] record) {
        return exported(IpnsRecord.parse(record).verify(new IpnsName(name)));
    }

    private static NameRecord exported(IpnsRecord record) {
        return new NameRecord(
                record.terms().value(),
                record.sequence(),
                record.expires(),
                record.terms().ttl(),
                record.toBytes());
    }

    @Override
    public BlockSession open(Duration timeout) {
        External external = gateway.get();
        return external == null ? node.exchange().open(timeout) : external.open(timeout);
    }

    @Override
    public NameResolver keys() {
        return new FallbackNames(node, records, () -> {
            External external = gateway.get();
            return external == null ? External.NO_NAMES : external.names;
        });
    }

    private final class External implements ExternalExchange {
        static final NameLookup NO_NAMES = (_, _) -> Optional.empty();

        private final Exchange exchange;
        private final AtomicBoolean closed = new AtomicBoolean();
        private volatile NameLookup names = NO_NAMES;

        External(Exchange exchange) {
            this.exchange = exchange;
        }

        BlockSession open(Duration timeout) {
            return new FallbackSession(node.store(), node.exchange(), exchange, timeout, SharedContent.this::isPrivate);
        }

        @Override
        public Cid pin(String path, String name) throws IOException {
            var resolver = new Names(
                    new FallbackNames(node, records, () -> names), node.names().domains());
            try (BlockSession session = open(node.patience())) {
                Cid root = new Reading(session, () -> {}).find(resolver.path(path, node.patience()));
                // The root decides whether the session may ask outside, also if it is stored here.
                session.get(root);
                node.store().pins().add(root, name, true, session);
                node.content().pin(root, name, true, Duration.ZERO);
                return root;
            } catch (IllegalArgumentException | StorageException e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        @Override
        public void resolveNamesBy(NameLookup lookup) {
            names = lookup;
        }

        @Override
        public void useForGateway() {
            gateway.set(this);
        }

        @Override
        public long sent() {
            return exchange.sent();
        }

        @Override
        public long received() {
            return exchange.received();
        }

        @Override
        public void close() throws IOException {
            if (closed.compareAndSet(false, true)) {
                gateway.compareAndSet(this, null);
                marks.release();
                exchange.close();
            }
        }
    }
}
