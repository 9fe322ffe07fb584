package network.mycelium.ipfs.replication.sync;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.ipfs.replication.ipns.IpnsRecord;
import network.mycelium.ipfs.replication.ipns.IpnsRecords;
import network.mycelium.ipfs.replication.ipns.LoggedMap;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.mfs.TreeReplica;
import network.mycelium.ipfs.replication.mfs.TreeVersion;
import network.mycelium.ipfs.replication.mfs.VectorClock;
import network.mycelium.ipfs.replication.proto.NamesProto.NamedRecord;
import network.mycelium.ipfs.replication.proto.NamesProto.NamesRequest;
import network.mycelium.ipfs.replication.proto.NamesProto.NamesResponse;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;

/// The client and server of `names.proto`. A write is pushed to the live members, and anti-entropy brings it to those
/// that missed it. Thread-safe.
public final class NameSync {
    private static final Logger LOG = System.getLogger(NameSync.class.getName());

    public static final String PROTOCOL = "/mycelium/ipfs/names/1.0.0";

    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final Duration SPACING = Duration.ofMillis(500);
    private static final Duration MERGE_WAIT = Duration.ofSeconds(2);
    private static final Duration CATCH_UP = Duration.ofSeconds(5);
    /// The members that a round contacts after a change, and that a lookup asks.
    private static final int FANOUT = 3;

    private static final int MAX_MESSAGE = 4 << 20;
    private static final int MAX_RECORDS = 1_024;
    /// Records of the largest size fill half of a message.
    private static final int PAGE = 200;

    private static final StrictParser<NamesRequest> REQUESTS =
            new StrictParser<>(NamesRequest.getDescriptor(), NamesRequest.parser());
    private static final StrictParser<NamesResponse> RESPONSES = new StrictParser<>(
                    NamesResponse.getDescriptor(), NamesResponse.parser())
            .limit(NamesResponse.getDescriptor(), "records", MAX_RECORDS);

    private final RequestResponse<NamesRequest, NamesResponse> rpc = new RequestResponse<>(
            PROTOCOL,
            Duration.ofSeconds(10),
            new MessageCodec<>(MAX_MESSAGE, NamesRequest::toByteArray, REQUESTS::parse),
            new MessageCodec<>(MAX_MESSAGE, NamesResponse::toByteArray, RESPONSES::parse));
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("ipfs names ", 0).factory());
    private final ControlLoop loop = ControlLoop.every("ipfs names", PERIOD, this::round);
    private final AtomicBoolean hasNews = new AtomicBoolean(true);
    private final Set<PeerId> comparing = ConcurrentHashMap.newKeySet();
    /// The clock of the last version that each peer was seen to store.
    private final Map<PeerId, VectorClock> stored = new ConcurrentHashMap<>();

    private final Host host;
    private final ClusterView view;
    private final IpnsRecords records;
    private final TreeReplica files;
    private final Partners partners;
    private final VersionFetcher fetcher;
    private final AutoCloseable handler;
    private final AutoCloseable listener;
    private volatile boolean isCaughtUp;

    /// Registers the protocol.
    ///
    /// @param known where the members that run the protocol are stored
    public NameSync(Host host, ClusterView view, IpnsRecords records, TreeReplica files, LoggedMap known) {
        this.host = host;
        this.view = view;
        this.records = records;
        this.files = files;
        this.partners = new Partners(host, view, known, threads);
        this.fetcher = new VersionFetcher(files, threads, this::changed);
        this.handler = host.handle(
                PROTOCOL,
                rpc.server(this::respond)
                        .limitStreamsPerPeer(16)
                        .onInvalidRequest(why ->
                                NamesResponse.newBuilder().setProblem(why).build()));
        this.listener = view.listen(() -> loop.wakeSpaced(Duration.ofSeconds(2)));
    }

    /// Starts anti-entropy.
    public NameSync start() {
        loop.start();
        return this;
    }

    /// Spreads a change soon.
    public void changed() {
        hasNews.set(true);
        loop.wakeSpaced(SPACING);
    }

    /// Whether this node's access lets it exchange names and files.
    public boolean hasAccess() {
        return view.rights(host.id()).mayRead();
    }

    private NamesResponse respond(PeerId peer, NamesRequest request) {
        if (!partners.accepts(peer)) {
            throw new IllegalArgumentException("names and files require members with standard access");
        }
        partners.note(peer, true);
        var response = NamesResponse.newBuilder();
        try {
            if (request.hasName()) {
                IpnsName name = name(request.getName().getName());
                if (!request.getName().getRecord().isEmpty()) {
                    store(List.of(request.getName()));
                }
                records.newest(name).ifPresent(record -> response.addRecords(named(name, record)));
            }
            if (!request.getDigests().isEmpty()) {
                var page = records.differing(
                        request.getDigests().toByteArray(),
                        Optional.of(request.getAfter())
                                .filter(after -> !after.isEmpty())
                                .map(NameSync::name),
                        PAGE);
                page.forEach((name, record) -> response.addRecords(named(name, record)));
                response.setMore(page.size() == PAGE);
            }
            if (!request.getVersion().isEmpty()) {
                TreeVersion version = offered(peer, request.getVersion());
                if (request.getWait()) {
                    VersionFetcher.Status status = fetcher.await(peer, version, MERGE_WAIT);
                    response.setProgress(status.progress()).setProblem(status.problem());
                }
                response.setVersion(currentVersion());
            }
        } catch (IOException e) {
            response.setProblem(String.valueOf(e.getMessage()));
        }
        return response.build();
    }

    private static IpnsName name(ByteString bytes) {
        return new IpnsName(PeerId.parse(bytes.toByteArray()));
    }

    private static NamedRecord.Builder named(IpnsName name) {
        return NamedRecord.newBuilder().setName(ByteString.copyFrom(name.id().bytes()));
    }

    private static NamedRecord named(IpnsName name, IpnsRecord record) {
        return named(name).setRecord(ByteString.copyFrom(record.toBytes())).build();
    }

    private ByteString currentVersion() throws IOException {
        return ByteString.copyFrom(files.current().block().data());
    }

    private void store(List<NamedRecord> received) throws IOException {
        Map<IpnsName, IpnsRecord> offered = new HashMap<>();
        received.forEach(one -> offered.put(
                name(one.getName()), IpnsRecord.parse(one.getRecord().toByteArray())));
        if (records.offer(offered)) {
            changed();
        }
    }

    private TreeVersion offered(PeerId peer, ByteString bytes) throws IOException {
        TreeVersion version = TreeVersion.parse(bytes.toByteArray());
        stored.put(peer, version.clock());
        fetcher.offer(peer, version);
        return version;
    }

    /// Sends a request, and takes the records and the version of the response.
    private NamesResponse call(PeerId peer, NamesRequest.Builder request) throws IOException {
        try {
            NamesResponse response = rpc.call(host, peer, request.build());
            partners.note(peer, true);
            if (!response.getVersion().isEmpty()) {
                offered(peer, response.getVersion());
            }
            store(response.getRecordsList());
            return response;
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid response: " + e.getMessage(), e);
        } catch (IOException e) {
            if (Partners.isUnsupported(e)) {
                partners.note(peer, false);
            }
            throw e;
        }
    }

    private void round() {
        stored.keySet().removeIf(peer -> !partners.accepts(peer));
        for (PeerId peer : partners.live(hasNews.getAndSet(false) ? FANOUT : 1)) {
            if (comparing.add(peer)) {
                threads.execute(() -> {
                    try {
                        compare(peer);
                    } catch (IOException e) {
                        LOG.log(Level.DEBUG, "Syncing names with {0} failed: {1}", peer, e.getMessage());
                    } finally {
                        comparing.remove(peer);
                    }
                });
            }
        }
    }

    /// Exchanges the versions of the file system with a peer, and fetches its newer records.
    void compare(PeerId peer) throws IOException {
        ByteString digests = ByteString.copyFrom(records.digests());
        NamesResponse page = call(
                peer, NamesRequest.newBuilder().setVersion(currentVersion()).setDigests(digests));
        // The limit ends a list that a faulty peer continues forever.
        for (int left = 1_000; left > 0 && page.getMore() && page.getRecordsCount() > 0; left--) {
            ByteString last = page.getRecordsList().getLast().getName();
            page = call(peer, NamesRequest.newBuilder().setDigests(digests).setAfter(last));
        }
    }

    /// Fetches the changes that this node missed while it did not run. Only calls before the first one has ended wait,
    /// for a few seconds at most.
    public void catchUp() throws IOException {
        if (!isCaughtUp) {
            askLive(CATCH_UP, peer -> () -> {
                ByteString theirs = call(peer, NamesRequest.newBuilder().setVersion(currentVersion()))
                        .getVersion();
                return theirs.isEmpty()
                        ? theirs
                        : fetcher.await(peer, TreeVersion.parse(theirs.toByteArray()), CATCH_UP);
            });
            isCaughtUp = true;
        }
    }

    /// Asks live members for a newer record of a name. Those that do not respond in time are ignored.
    public void lookUp(IpnsName name, Duration timeout) throws IOException {
        askLive(timeout, peer -> () -> call(peer, NamesRequest.newBuilder().setName(named(name))));
    }

    private void askLive(Duration timeout, Function<PeerId, Callable<Object>> question) throws IOException {
        try {
            threads.invokeAll(
                    partners.live(FANOUT).stream().map(question).toList(), timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The request to other members was interrupted");
        } catch (RejectedExecutionException e) {
            throw new IOException("The component is stopping", e);
        }
    }

    /// Waits until another member has stored a record, or has returned a newer one.
    ///
    /// @return false if no other member runs the component
    /// @throws IOException with the reason if none did
    public boolean confirm(IpnsName name, IpnsRecord record, Duration timeout) throws IOException {
        changed();
        return partners.confirm(
                peer -> {
                    NamesResponse response =
                            call(peer, NamesRequest.newBuilder().setName(named(name, record)));
                    if (response.getRecordsCount() == 0
                            || !response.getProblem().isEmpty()) {
                        throw new IOException(response.getProblem());
                    }
                    return OptionalLong.empty();
                },
                timeout);
    }

    /// Waits until another member has stored all blocks of a version with these changes.
    ///
    /// @return false if no other member runs the component
    /// @throws IOException with the reason if none did
    public boolean confirm(VectorClock changes, Duration timeout) throws IOException {
        changed();
        return partners.confirm(
                peer -> {
                    NamesResponse response = call(
                            peer,
                            NamesRequest.newBuilder()
                                    .setVersion(currentVersion())
                                    .setWait(true));
                    if (!response.getVersion().isEmpty()
                            && TreeVersion.parse(response.getVersion().toByteArray())
                                    .clock()
                                    .covers(changes)) {
                        return OptionalLong.empty();
                    }
                    if (!response.getProblem().isEmpty()) {
                        throw new IOException(response.getProblem());
                    }
                    return OptionalLong.of(response.getProgress());
                },
                timeout);
    }

    /// Whether other members run the component, reachable or not.
    public boolean hasPartners() {
        return partners.exist();
    }

    /// Whether another live member was seen to store these changes.
    public boolean isReplicated(VectorClock changes) {
        return changes.counts().isEmpty()
                || view.living().keySet().stream()
                        .map(stored::get)
                        .anyMatch(clock -> clock != null && clock.covers(changes));
    }

    /// Why this node lacks changes of the file system that it knows of.
    public Optional<String> fetchProblem() throws IOException {
        return fetcher.problem(partners::accepts);
    }

    /// Unregisters the protocol, and ends all fetches.
    public void stop() throws Exception {
        listener.close();
        handler.close();
        loop.close();
        loop.join();
        threads.shutdownNow();
        threads.close();
    }
}
