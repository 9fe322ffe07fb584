package network.mycelium.mycorrhiza.provider.market;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.BrokerView;
import network.mycelium.mycorrhiza.core.market.MarketNode;
import network.mycelium.mycorrhiza.core.market.PublishedRound;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.core.market.wire.QueryWire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.TerminalText;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;

/// Reads the broker's view and rounds, and the members' grant logs. Members with read-only access may ask, as they may
/// run the commands that show the responses.
final class MarketQueries {
    static final String PROTOCOL = "/mycelium/market-query/1";

    private static final int MAX_REPLY_BYTES = 16 << 20;
    private static final int PAGE = 5000;
    private static final int PARALLEL = 8;
    private static final StrictParser<QueryWire.MarketQuery> QUERIES =
            new StrictParser<>(QueryWire.MarketQuery.getDescriptor(), QueryWire.MarketQuery.parser());
    private static final StrictParser<QueryWire.MarketReply> REPLIES = new StrictParser<>(
                    QueryWire.MarketReply.getDescriptor(), QueryWire.MarketReply.parser())
            .limit(QueryWire.MarketReply.getDescriptor(), "grants", PAGE);

    /// A grant in a member's log. Times are milliseconds since 1970, by this node's clock.
    record PastGrant(
            PeerId provider,
            PeerId requester,
            Amounts amounts,
            long began,
            long ended,
            Grant.State state,
            boolean firstChoice) {}

    /// @param since the start of the oldest log
    /// @param missing the members whose logs could not be read completely, each with the reason
    record Coverage(long since, List<String> missing) {}

    private final Host host;
    private final Envelopes envelopes;
    private final NetworkIdentity identity;
    private final InstantSource clock;
    private final MarketDriver driver;
    private final Supplier<MarketMembers> members;
    private final RequestResponse<QueryWire.MarketQuery, QueryWire.MarketReply> rpc = new RequestResponse<>(
            PROTOCOL,
            Duration.ofSeconds(10),
            new MessageCodec<>(64, QueryWire.MarketQuery::toByteArray, QUERIES::parse),
            new MessageCodec<>(MAX_REPLY_BYTES, QueryWire.MarketReply::toByteArray, REPLIES::parse));

    MarketQueries(
            Host host,
            Envelopes envelopes,
            NetworkIdentity identity,
            InstantSource clock,
            MarketDriver driver,
            Supplier<MarketMembers> members) {
        this.host = host;
        this.envelopes = envelopes;
        this.identity = identity;
        this.clock = clock;
        this.driver = driver;
        this.members = members;
    }

    AutoCloseable serve() {
        var server = rpc.server((peer, query) -> query.hasView() || !identity.isGuest(peer)
                        ? respond(query)
                        : error("a guest may read only the offers and the queue"))
                .limitStreamsPerPeer(8)
                .limitBuffers(MAX_REPLY_BYTES, reply -> Math.min(MAX_REPLY_BYTES, reply.getSerializedSize()))
                .onOversizedResponse(bytes -> error("the response has " + bytes + " bytes, which is above the limit"));
        return host.handle(PROTOCOL, stream -> {
            if (!identity.isGuest(stream.peer())) {
                identity.require(stream.peer(), Access.READ_ONLY);
            }
            server.handle(stream);
        });
    }

    private QueryWire.MarketReply respond(QueryWire.MarketQuery query) {
        return switch (query.getSubjectCase()) {
            case VIEW ->
                driver.call(MarketNode::brokerView)
                        .map(view -> document(view.toBytes()))
                        .orElseGet(() -> error("it does not act as the broker yet; try again"));
            case ROUND -> round(driver.call(MarketNode::rounds), query.getRound());
            case GRANTS_AGE -> page(query);
            case SUBJECT_NOT_SET -> error("it does not know this query");
        };
    }

    private static QueryWire.MarketReply round(List<PublishedRound> rounds, long number) {
        return rounds.stream()
                .filter(round -> number == 0 || round.number() == number)
                .max(Comparator.comparing(
                                (PublishedRound round) -> !round.matches().isEmpty())
                        .thenComparingLong(PublishedRound::number))
                .map(round -> document(round.toBytes()))
                .orElseGet(() -> error(
                        rounds.isEmpty()
                                ? "it has run no round yet"
                                : "it stores only the rounds "
                                        + rounds.stream()
                                                .map(PublishedRound::number)
                                                .toList()));
    }

    private QueryWire.MarketReply page(QueryWire.MarketQuery query) {
        long now = clock.millis();
        long since = now - age(query.getGrantsAge());
        List<GrantLog.Row> rows = driver.history.heldBy(host.id(), since, query.getAfter(), PAGE);
        var reply = QueryWire.MarketReply.newBuilder()
                .setLogAge(age(now - driver.history.logStart()))
                .setNext(rows.size() == PAGE ? rows.getLast().id() : 0);
        for (GrantLog.Row row : rows) {
            Grant.State state = Grant.State.valueOf(row.state());
            reply.addGrantsBuilder()
                    .setProvider(
                            ByteString.copyFrom(PeerId.parse(row.provider()).bytes()))
                    .setStartAge(age(now - row.began()))
                    .setEndAge(age(now - row.ended()))
                    .setMilliCpus(row.milliCpus())
                    .setMemoryBytes(row.memoryBytes())
                    .setDiskBytes(row.diskBytes())
                    .setGpus(row.gpus())
                    .setSlots(row.slots())
                    .setActive(state == Grant.State.ACTIVE)
                    .setBroken(state == Grant.State.BROKEN)
                    .setFirstChoice(row.firstChoice());
        }
        return reply.build();
    }

    private static long age(long millis) {
        return Math.clamp(millis, 0, ResourceRequest.MAX_DURATION.toMillis());
    }

    private static QueryWire.MarketReply document(byte[] bytes) {
        return QueryWire.MarketReply.newBuilder()
                .setDocument(ByteString.copyFrom(bytes))
                .build();
    }

    private static QueryWire.MarketReply error(String reason) {
        return QueryWire.MarketReply.newBuilder().setError(reason).build();
    }

    private QueryWire.MarketReply ask(PeerId member, QueryWire.MarketQuery.Builder query) throws IOException {
        QueryWire.MarketReply reply =
                member.equals(host.id()) ? respond(query.build()) : rpc.call(host, member, query.build());
        if (!reply.getError().isEmpty()) {
            throw new IOException(TerminalText.line(
                    reply.getError().substring(0, Math.min(300, reply.getError().length()))));
        }
        return reply;
    }

    /// A node that may only view the market has no broker of its own, and asks the first in order.
    Optional<PeerId> broker() {
        MarketMembers current = members.get();
        return current.contains(host.id())
                ? driver.call(MarketNode::broker)
                : current.order().stream()
                        .filter(member -> !member.guest())
                        .map(MarketMember::peer)
                        .findFirst();
    }

    BrokerView view() throws MarketException {
        return fromBroker("the market", QueryWire.MarketQuery.newBuilder().setView(true), BrokerView::parse);
    }

    /// @param number 0 for the latest
    PublishedRound round(long number) throws MarketException {
        return fromBroker(
                "the round",
                QueryWire.MarketQuery.newBuilder().setRound(number),
                bytes -> PublishedRound.parse(bytes, envelopes));
    }

    private <T> T fromBroker(String what, QueryWire.MarketQuery.Builder query, Function<byte[], T> parser)
            throws MarketException {
        PeerId member = broker().orElseThrow(() ->
                new MarketException("No member with standard access runs the market. Run `network direct market`."));
        try {
            return parser.apply(ask(member, query).getDocument().toByteArray());
        } catch (IOException | IllegalArgumentException e) {
            throw new MarketException(
                    "Cannot read %s from the broker %s: %s"
                            .formatted(what, MarketMembers.name(identity, member), e.getMessage()),
                    e);
        }
    }

    /// Passes the grants that the live members held within `age` before `now` to a consumer, one at a time.
    Coverage readLogs(long now, Duration age, Consumer<PastGrant> consumer) {
        var since = new AtomicLong(now);
        List<String> missing = new CopyOnWriteArrayList<>();
        var consuming = new Object();
        try (ExecutorService readers = Executors.newFixedThreadPool(
                PARALLEL, Thread.ofVirtual().name("market-logs").factory())) {
            for (MarketMember member : members.get().order()) {
                readers.execute(() -> {
                    try {
                        long start = readLog(member.peer(), now, age, grant -> {
                            synchronized (consuming) {
                                consumer.accept(grant);
                            }
                        });
                        since.accumulateAndGet(start, Math::min);
                    } catch (IOException | RuntimeException e) {
                        missing.add(member.name() + ": " + e.getMessage());
                    }
                });
            }
        }
        return new Coverage(since.get(), missing.stream().sorted().toList());
    }

    private long readLog(PeerId member, long now, Duration age, Consumer<PastGrant> consumer) throws IOException {
        var query = QueryWire.MarketQuery.newBuilder().setGrantsAge(age.toMillis());
        for (int page = 0; page <= GrantLog.MAX_GRANTS / PAGE; page++) {
            QueryWire.MarketReply reply = ask(member, query);
            for (QueryWire.PastGrant grant : reply.getGrantsList()) {
                Grant.State ended = grant.getBroken() ? Grant.State.BROKEN : Grant.State.COMPLETED;
                consumer.accept(new PastGrant(
                        PeerId.parse(grant.getProvider().toByteArray()),
                        member,
                        new Amounts(
                                grant.getMilliCpus(),
                                grant.getMemoryBytes(),
                                grant.getDiskBytes(),
                                grant.getGpus(),
                                grant.getSlots()),
                        now - age(grant.getStartAge()),
                        now - age(grant.getEndAge()),
                        grant.getActive() ? Grant.State.ACTIVE : ended,
                        grant.getFirstChoice()));
            }
            if (reply.getNext() == 0) {
                return now - age(reply.getLogAge());
            }
            query.setAfter(reply.getNext());
        }
        throw new IOException("its log has more than " + GrantLog.MAX_GRANTS + " grants");
    }
}
