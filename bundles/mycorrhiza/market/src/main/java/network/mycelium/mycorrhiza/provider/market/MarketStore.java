package network.mycelium.mycorrhiza.provider.market;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.forecast.DemandHistory;
import network.mycelium.mycorrhiza.core.market.GrantEvent;
import network.mycelium.mycorrhiza.core.market.MarketPorts;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.storage.Database;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.thread.Uninterruptible;

/// The market's tables: the state of the [MarketNode], and the log of grants. Writes are batched in the background,
/// and are retried while the database is unavailable. Thread-safe.
final class MarketStore implements MarketPorts.Store, AutoCloseable {
    static final int MAX_GRANTS = 200_000;
    static final Duration RETENTION = Duration.ofHours(DemandHistory.MAX_HOURS);

    /// Keys with this prefix are hidden from the [MarketNode].
    private static final String FLAG = "flag/";
    /// Statements run on a thread of this name. H2 closes its file if a cancelled command interrupts one.
    private static final String THREAD = "market-database";

    private static final Duration BATCHING = Duration.ofMillis(100);
    private static final int MAX_UNWRITTEN_GRANTS = 20_000;
    private static final String COLUMNS =
            "grant_id, request_id, requester, provider, milli_cpus, memory_bytes, disk_bytes, gpus,"
                    + " slots, price, state, began, ended, reason, first_choice";
    private static final List<Database.Migration> MIGRATIONS = List.of(new Database.Migration(1, """
            CREATE TABLE market_state (name VARCHAR(200) PRIMARY KEY, encoded VARCHAR(1000000) NOT NULL);
            CREATE TABLE market_grants (
              id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
              grant_id VARCHAR(200) NOT NULL, request_id VARCHAR(200) NOT NULL,
              requester VARCHAR(80) NOT NULL, provider VARCHAR(80) NOT NULL,
              milli_cpus BIGINT NOT NULL, memory_bytes BIGINT NOT NULL, disk_bytes BIGINT NOT NULL,
              gpus BIGINT NOT NULL, slots BIGINT NOT NULL, price BIGINT NOT NULL, state VARCHAR(16) NOT NULL,
              began BIGINT NOT NULL, ended BIGINT NOT NULL, reason VARCHAR(200) NOT NULL, first_choice BOOLEAN NOT NULL
            );
            CREATE INDEX market_grants_grant ON market_grants (grant_id);
            CREATE INDEX market_grants_ended ON market_grants (ended);
            """));

    /// The value is in Base64, because H2 and PostgreSQL have different binary types.
    record Entry(String name, String encoded) {}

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
    private final ControlLoop writer;
    private final Object writing = new Object();
    private final Set<String> flags = ConcurrentHashMap.newKeySet();
    private final Map<String, byte[]> loaded = new TreeMap<>();
    // Guarded by this. An empty value removes its key.
    private final Map<String, Optional<String>> entries = new LinkedHashMap<>();
    private final Map<String, GrantEvent> grants = new LinkedHashMap<>();
    private volatile String problem = "";

    /// @param network the ID of the node's network. The state of another network is deleted, because the owner has not
    ///     agreed to share with this one.
    MarketStore(Database database, InstantSource clock, String network) {
        this.database = database;
        this.clock = clock;
        Uninterruptible.run(THREAD, () -> open(FLAG + "network/" + network));
        for (Entry entry : query(Entry.class, "SELECT name, encoded FROM market_state", Map.of())) {
            if (entry.name().startsWith(FLAG)) {
                flags.add(entry.name());
            } else {
                loaded.put(entry.name(), Base64.getDecoder().decode(entry.encoded()));
            }
        }
        writer = ControlLoop.adaptive("market-store", Duration.ofSeconds(2), () -> {
            flush();
            return ControlLoop.UNTIL_WOKEN;
        });
    }

    private void open(String network) {
        database.migrate(MarketConfig.PID, MIGRATIONS);
        database.update("""
                UPDATE market_grants SET state = 'BROKEN', ended = LEAST(ended, :now), reason = 'This node restarted.'
                WHERE state = 'ACTIVE'""", Map.of("now", clock.millis()));
        String known = "SELECT name, encoded FROM market_state WHERE name = :name";
        if (database.query(Entry.class, known, Map.of("name", network)).isEmpty()) {
            database.transaction(all -> {
                all.update("DELETE FROM market_state", Map.of());
                all.update("DELETE FROM market_grants", Map.of());
                write(all, network, Optional.of(""));
            });
        }
    }

    private <T> List<T> query(Class<T> row, String sql, Map<String, ?> parameters) {
        return Uninterruptible.call(THREAD, () -> database.query(row, sql, parameters));
    }

    void start() {
        writer.start();
    }

    @Override
    public Map<String, byte[]> load() {
        var all = new TreeMap<>(loaded);
        loaded.clear();
        return all;
    }

    @Override
    public synchronized void put(String key, byte[] value) {
        entries.put(key, Optional.of(Base64.getEncoder().encodeToString(value)));
        writer.wakeAfter(BATCHING);
    }

    @Override
    public synchronized void remove(String key) {
        entries.put(key, Optional.empty());
        writer.wakeAfter(BATCHING);
    }

    boolean flag(String name) {
        return flags.contains(FLAG + name);
    }

    synchronized void flag(String name, boolean set) {
        if (set && flags.add(FLAG + name)) {
            put(FLAG + name, new byte[1]);
        } else if (!set && flags.remove(FLAG + name)) {
            remove(FLAG + name);
        }
    }

    /// Records the start or end of a grant.
    synchronized void log(GrantEvent event) {
        grants.put(event.grant().provider() + event.grant().id(), event);
        if (grants.size() > MAX_UNWRITTEN_GRANTS) {
            grants.remove(grants.keySet().iterator().next());
        }
        writer.wakeAfter(BATCHING);
    }

    /// Writes all changes in one transaction.
    void flush() {
        synchronized (writing) {
            Map<String, Optional<String>> changed;
            Map<String, GrantEvent> logged;
            synchronized (this) {
                changed = new LinkedHashMap<>(entries);
                logged = new LinkedHashMap<>(grants);
            }
            if (changed.isEmpty() && logged.isEmpty()) {
                return;
            }
            try {
                Uninterruptible.run(
                        THREAD,
                        () -> database.transaction(all -> {
                            changed.forEach((key, value) -> write(all, key, value));
                            logged.values().forEach(event -> write(all, event));
                            if (!logged.isEmpty()) {
                                trim(all);
                            }
                        }));
                problem = "";
            } catch (RuntimeException e) {
                problem = e.toString();
                throw e;
            }
            synchronized (this) {
                changed.forEach(entries::remove);
                logged.forEach(grants::remove);
            }
        }
    }

    private static void write(Database all, String key, Optional<String> value) {
        all.update("DELETE FROM market_state WHERE name = :name", Map.of("name", key));
        value.ifPresent(encoded -> all.update(
                "INSERT INTO market_state (name, encoded) VALUES (:name, :encoded)",
                Map.of("name", key, "encoded", encoded)));
    }

    private static void write(Database all, GrantEvent event) {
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
