package network.mycelium.mycorrhiza.provider.market;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.forecast.DemandHistory;
import network.mycelium.mycorrhiza.core.market.context.GrantEvent;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.storage.Database;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.thread.Uninterruptible;

/// The grants that this node held or provided. Writes are batched in the background, and are retried while the database
/// is unavailable. The first use opens the database, so a node without grants does not load it. Thread-safe.
final class GrantLog implements AutoCloseable {
    static final int MAX_GRANTS = 200_000;
    static final Duration RETENTION = Duration.ofHours(DemandHistory.MAX_HOURS);

    /// Statements run on a thread of this name. H2 closes its file if a cancelled command interrupts one.
    private static final String THREAD = "market-database";

    private static final Duration BATCHING = Duration.ofMillis(100);
    private static final int MAX_UNWRITTEN_GRANTS = 20_000;
    private static final String COLUMNS =
            "network, grant_id, request_id, requester, provider, milli_cpus, memory_bytes, disk_bytes, gpus,"
                    + " slots, price, state, began, ended, reason, first_choice";
    private static final List<Database.Migration> MIGRATIONS = List.of(new Database.Migration(1, """
            CREATE TABLE market_grants (
              id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, network VARCHAR(64) NOT NULL,
              grant_id VARCHAR(200) NOT NULL, request_id VARCHAR(200) NOT NULL,
              requester VARCHAR(80) NOT NULL, provider VARCHAR(80) NOT NULL,
              milli_cpus BIGINT NOT NULL, memory_bytes BIGINT NOT NULL, disk_bytes BIGINT NOT NULL,
              gpus BIGINT NOT NULL, slots BIGINT NOT NULL, price BIGINT NOT NULL, state VARCHAR(16) NOT NULL,
              began BIGINT NOT NULL, ended BIGINT NOT NULL, reason VARCHAR(200) NOT NULL, first_choice BOOLEAN NOT NULL
            );
            CREATE INDEX market_grants_grant ON market_grants (grant_id);
            CREATE INDEX market_grants_ended ON market_grants (ended);
            """));

    record Oldest(long began) {}

    /// A row of the log. Times are milliseconds since 1970.
    record Row(
            long id,
            String grantId,
            String requestId,
            String requester,
            String provider,
            long milliCpus,
            long memoryBytes,
            long diskBytes,
            long gpus,
            long slots,
            long price,
            String state,
            long began,
            long ended,
            String reason,
            boolean firstChoice) {
        Grant grant() {
            return new Grant(
                    grantId,
                    requestId,
                    PeerId.parse(requester),
                    PeerId.parse(provider),
                    new Amounts(milliCpus, memoryBytes, diskBytes, gpus, slots),
                    new Price(price),
                    Grant.State.valueOf(state),
                    Instant.ofEpochMilli(began),
                    Instant.ofEpochMilli(ended),
                    reason);
        }
    }

    private final Database database;
    private final InstantSource clock;
    private final String network;
    private final long started;
    private final ControlLoop writer = ControlLoop.adaptive("market-grant-log", Duration.ofSeconds(2), () -> {
        flush();
        return ControlLoop.UNTIL_WOKEN;
    });
    private final Object writing = new Object();
    /// Guarded by this.
    private final Map<String, GrantEvent> grants = new LinkedHashMap<>();
    /// Guarded by `writing`.
    private boolean open;

    private volatile String problem = "";

    /// @param network the ID of the node's network; the grants of another network are deleted
    GrantLog(Database database, InstantSource clock, String network) {
        this.database = database;
        this.clock = clock;
        this.network = network;
        started = clock.millis();
    }

    private <T> T withDatabase(Supplier<T> statements) {
        synchronized (writing) {
            return Uninterruptible.call(THREAD, () -> {
                if (!open) {
                    database.migrate(MarketConfig.PID, MIGRATIONS);
                    database.update("DELETE FROM market_grants WHERE network <> :network", Map.of("network", network));
                    database.update("""
                            UPDATE market_grants
                            SET state = 'BROKEN', ended = LEAST(ended, :now), reason = 'This node restarted.'
                            WHERE state = 'ACTIVE'""", Map.of("now", started));
                    open = true;
                }
                return statements.get();
            });
        }
    }

    private <T> List<T> query(Class<T> row, String sql, Map<String, ?> parameters) {
        return withDatabase(() -> database.query(row, sql, parameters));
    }

    void start() {
        writer.start();
    }

    /// Records the start or end of a grant.
    synchronized void add(GrantEvent event) {
        grants.put(event.grant().provider() + event.grant().id(), event);
        if (grants.size() > MAX_UNWRITTEN_GRANTS) {
            grants.remove(grants.keySet().iterator().next());
        }
        writer.wakeAfter(BATCHING);
    }

    private void flush() {
        synchronized (writing) {
            Map<String, GrantEvent> batch;
            synchronized (this) {
                batch = new LinkedHashMap<>(grants);
            }
            if (batch.isEmpty()) {
                return;
            }
            try {
                withDatabase(() -> {
                    database.transaction(all -> {
                        batch.values().forEach(event -> write(all, event));
                        trim(all);
                    });
                    return batch;
                });
                problem = "";
            } catch (RuntimeException e) {
                problem = e.toString();
                throw e;
            }
            synchronized (this) {
                batch.forEach(grants::remove);
            }
        }
    }

    private void write(Database all, GrantEvent event) {
        Grant grant = event.grant();
        Map<String, Object> row = new HashMap<>(Map.of(
                "grant_id",
                grant.id(),
                "provider",
                grant.provider().toString(),
                "state",
                grant.state().name(),
                "ended",
                grant.until().toEpochMilli(),
                "reason",
                grant.reason().substring(0, Math.min(200, grant.reason().length()))));
        int updated = all.update("""
                UPDATE market_grants SET state = :state, ended = :ended, reason = :reason
                WHERE grant_id = :grant_id AND provider = :provider""", row);
        if (updated == 0) {
            Amounts amounts = grant.amounts();
            row.put("network", network);
            row.putAll(Map.of(
                    "request_id",
                    grant.request(),
                    "requester",
                    grant.requester().toString(),
                    "milli_cpus",
                    amounts.milliCpus(),
                    "memory_bytes",
                    amounts.memoryBytes(),
                    "disk_bytes",
                    amounts.diskBytes(),
                    "gpus",
                    amounts.gpus(),
                    "slots",
                    amounts.slots(),
                    "price",
                    grant.price().thousandths(),
                    "began",
                    grant.since().toEpochMilli(),
                    "first_choice",
                    event.firstChoice()));
            all.update(
                    "INSERT INTO market_grants (%s) VALUES (:%s)".formatted(COLUMNS, COLUMNS.replace(", ", ", :")),
                    row);
        }
    }

    private void trim(Database all) {
        all.update(
                "DELETE FROM market_grants WHERE ended < :oldest",
                Map.of("oldest", clock.millis() - RETENTION.toMillis()));
        all.update(
                "DELETE FROM market_grants WHERE id <= (SELECT MAX(id) FROM market_grants) - :most",
                Map.of("most", MAX_GRANTS));
    }

    /// The newest grants that this node held or provided, the newest first.
    List<Grant> newest(int limit) {
        flush();
        return query(
                        Row.class,
                        "SELECT * FROM market_grants ORDER BY id DESC FETCH FIRST :most ROWS ONLY",
                        Map.of("most", limit))
                .stream()
                .map(Row::grant)
                .toList();
    }

    /// One page of the grants of a requester that lasted until `since` or later.
    List<Row> heldBy(PeerId requester, long since, long after, int limit) {
        flush();
        return query(
                Row.class,
                """
                SELECT * FROM market_grants WHERE id > :after AND requester = :requester AND ended >= :since
                ORDER BY id FETCH FIRST :most ROWS ONLY""",
                Map.of("after", after, "requester", requester.toString(), "since", since, "most", limit));
    }

    /// When the oldest logged grant began; now if there is none.
    long logStart() {
        return query(Oldest.class, "SELECT began FROM market_grants ORDER BY id FETCH FIRST 1 ROWS ONLY", Map.of())
                .stream()
                .mapToLong(Oldest::began)
                .findFirst()
                .orElse(clock.millis());
    }

    /// Why the last write failed; empty if it succeeded.
    String problem() {
        return problem;
    }

    @Override
    public void close() throws InterruptedException {
        writer.close();
        writer.join();
        flush();
    }
}
