package network.mycelium.mycorrhiza.provider.mesh.info;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.knowledge.KnowledgeRecords;
import network.mycelium.mycorrhiza.core.packet.PacketCodec;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.core.poll.Vote;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.KnowledgeRecord;
import network.mycelium.node.command.TerminalText;
import network.mycelium.storage.Database;
import network.mycelium.support.json.Fields;

/// The packets and counted offences of this node in its database. Thread-safe.
final class PacketStore {
    private static final List<Database.Migration> MIGRATIONS = List.of(new Database.Migration(1, """
            CREATE TABLE mesh_packets (
              seq BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
              network VARCHAR(64) NOT NULL,
              id VARCHAR(32) NOT NULL UNIQUE,
              kind VARCHAR(64) NOT NULL,
              sender VARCHAR(80) NOT NULL,
              subject VARCHAR(256) NOT NULL,
              version BIGINT NOT NULL,
              received BIGINT NOT NULL,
              bytes INTEGER NOT NULL,
              lasting BOOLEAN NOT NULL,
              pinned BOOLEAN NOT NULL,
              held BOOLEAN NOT NULL,
              problem VARCHAR(256) NOT NULL,
              relays VARCHAR(2600) NOT NULL,
              envelope VARCHAR(55000) NOT NULL
            );
            CREATE INDEX mesh_packets_subject ON mesh_packets (kind, subject, version);
            CREATE TABLE mesh_offences (
              offender VARCHAR(80) NOT NULL,
              epoch_day BIGINT NOT NULL,
              PRIMARY KEY (offender, epoch_day)
            );
            """));
    private static final String SELECT =
            "SELECT envelope, relays, received, pinned, held, problem FROM mesh_packets WHERE network = :network AND ";
    /// Accounts for the other columns and the indexes.
    private static final int ROW_BYTES = 256;

    private static final int MAX_PROBLEM = 200;

    private final Database database;
    private final String network;
    private final LongSupplier limit;
    private boolean migrated;
    /// How many bytes may be added before the next pruning.
    private long allowance;

    record Row(String envelope, String relays, long received, boolean pinned, boolean held, String problem) {}

    record Size(long seq, String sender, int bytes) {}

    record Name(String name) {}

    /// @param limit in bytes, for the ordinary and for the lasting packets each
    PacketStore(Database database, String network, LongSupplier limit) {
        this.database = database;
        this.network = network;
        this.limit = limit;
    }

    /// Migrates at first use, so that an unavailable database does not stop forwarding.
    private synchronized Database ready() {
        if (!migrated) {
            database.migrate("network.mycelium.mesh.info", MIGRATIONS);
            migrated = true;
        }
        return database;
    }

    /// @return false if the packet is stored already
    synchronized boolean add(SignedPacket packet, List<PeerId> path, Instant now, PacketIndex index, String problem) {
        if (find(packet.id()).isPresent()) {
            return false;
        }
        String envelope = packet.base64();
        String relays = path.stream().map(PeerId::toString).collect(Collectors.joining(" "));
        int bytes = envelope.length() + relays.length() + ROW_BYTES;
        if (bytes > allowance) {
            prune(true);
            prune(false);
            allowance = limit.getAsLong() / 8;
        }
        allowance -= bytes;
        Map<String, Object> row = new HashMap<>();
        row.put("network", network);
        row.put("id", packet.id());
        row.put("kind", packet.information().type());
        row.put("sender", packet.sender().toString());
        row.put("subject", index.subject());
        row.put("version", index.version());
        row.put("received", now.toEpochMilli());
        row.put("bytes", bytes);
        row.put("lasting", index.lasting());
        row.put("held", index.held() && !path.isEmpty());
        String shown = TerminalText.line(problem);
        row.put("problem", shown.substring(0, Math.min(shown.length(), MAX_PROBLEM)));
        row.put("relays", relays);
        row.put("envelope", envelope);
        ready().update("""
                INSERT INTO mesh_packets (network, id, kind, sender, subject, version, received, bytes, lasting,
                  pinned, held, problem, relays, envelope)
                VALUES (:network, :id, :kind, :sender, :subject, :version, :received, :bytes, :lasting,
                  FALSE, :held, :problem, :relays, :envelope)""", row);
        if (KnowledgeRecords.isDocument(packet.information().type())) {
            supersede(index.subject());
        }
        return true;
    }

    /// Lets the older values of a document age like ordinary packets.
    private void supersede(String name) {
        document(name)
                .ifPresent(newest -> ready().update(
                                """
                UPDATE mesh_packets SET lasting = FALSE
                WHERE kind = :kind AND subject = :name AND version < :version AND lasting AND NOT pinned""",
                                Map.of(
                                        "kind",
                                        Information.CONSCIOUSNESS_SYNC,
                                        "name",
                                        name,
                                        "version",
                                        KnowledgeRecords.version(newest.packet()))));
    }

    /// Frees an eighth of the limit. The sender with the most bytes loses its oldest packet first, so that a flood
    /// displaces only its own sender's packets.
    private void prune(boolean lasting) {
        Map<String, Deque<Size>> rows = new HashMap<>();
        Map<String, Long> totals = new HashMap<>();
        long excess = -limit.getAsLong() / 8 * 7;
        String sizes = "SELECT seq, sender, bytes FROM mesh_packets WHERE lasting = :lasting ORDER BY pinned, seq";
        for (Size size : ready().query(Size.class, sizes, Map.of("lasting", lasting))) {
            rows.computeIfAbsent(size.sender(), _ -> new ArrayDeque<>()).add(size);
            totals.merge(size.sender(), (long) size.bytes(), Long::sum);
            excess += size.bytes();
        }
        List<Long> dropped = new ArrayList<>();
        while (excess > 0) {
            String largest = Collections.max(totals.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            Size oldest = rows.get(largest).remove();
            totals.merge(largest, (long) -oldest.bytes(), Long::sum);
            excess -= oldest.bytes();
            dropped.add(oldest.seq());
        }
        ready().transaction(all ->
                dropped.forEach(seq -> all.update("DELETE FROM mesh_packets WHERE seq = :seq", Map.of("seq", seq))));
    }

    private List<StoredPacket> select(String condition, Map<String, ?> parameters) {
        Map<String, Object> all = new HashMap<>(parameters);
        all.put("network", network);
        return ready().query(Row.class, SELECT + condition, all).stream()
                .map(PacketStore::decode)
                .toList();
    }

    private static StoredPacket decode(Row row) {
        List<PeerId> path = row.relays().isEmpty()
                ? List.of()
                : Arrays.stream(row.relays().split(" ", -1)).map(PeerId::parse).toList();
        return new StoredPacket(
                PacketCodec.decode(Base64.getDecoder().decode(row.envelope())),
                path,
                Instant.ofEpochMilli(row.received()),
                row.pinned(),
                row.held(),
                row.problem());
    }

    Optional<StoredPacket> find(String id) {
        return PacketCodec.isId(id)
                ? select("id = :id", Map.of("id", id)).stream().findFirst()
                : Optional.empty();
    }

    /// The packet whose ID starts with these digits.
    ///
    /// @throws IllegalArgumentException if there is none, or several
    StoredPacket require(String prefix) {
        List<StoredPacket> found = prefix.matches("[0-9a-f]{4,32}")
                ? select("id LIKE :prefix LIMIT 2", Map.of("prefix", prefix + "%"))
                : List.of();
        if (found.size() != 1) {
            throw new IllegalArgumentException("%s \"%s\". `info list` shows the IDs."
                    .formatted(
                            found.isEmpty() ? "No stored packet has the ID" : "Several IDs start with",
                            Fields.shown(prefix)));
        }
        return found.getFirst();
    }

    /// @param type empty for all
    List<StoredPacket> newest(String type, int count) {
        return type.isEmpty()
                ? select("TRUE ORDER BY seq DESC LIMIT :count", Map.of("count", count))
                : select("kind = :kind ORDER BY seq DESC LIMIT :count", Map.of("kind", type, "count", count));
    }

    List<StoredPacket> records(int count) {
        return select(
                "kind IN (:record, :state) AND problem = '' AND (lasting OR pinned) ORDER BY seq DESC LIMIT :count",
                Map.of(
                        "record",
                        Information.KNOWLEDGE_DISCOVERY,
                        "state",
                        Information.CONSCIOUSNESS_SYNC,
                        "count",
                        count));
    }

    Optional<StoredPacket> document(String name) {
        String newest =
                "kind = :kind AND subject = :name AND problem = '' AND NOT held ORDER BY version DESC, id LIMIT 1";
        return select(newest, Map.of("kind", Information.CONSCIOUSNESS_SYNC, "name", name)).stream()
                .findFirst();
    }

    List<StoredPacket> votes(String poll) {
        return select("kind = :kind AND subject = :poll ORDER BY seq", Map.of("kind", Vote.TYPE, "poll", poll));
    }

    List<StoredPacket> votes(String poll, PeerId voter) {
        return select(
                "kind = :kind AND subject = :poll AND sender = :voter ORDER BY seq",
                Map.of("kind", Vote.TYPE, "poll", poll, "voter", voter.toString()));
    }

    void markPinned(String id) {
        ready().update("UPDATE mesh_packets SET pinned = TRUE WHERE id = :id", Map.of("id", id));
    }

    /// Lets a held value of a document take effect.
    synchronized void release(KnowledgeRecord value) {
        ready().update("UPDATE mesh_packets SET held = FALSE WHERE id = :id", Map.of("id", value.id()));
        supersede(value.name());
    }

    /// Records that a member misbehaved on a day, and forgets the days before `oldest`.
    ///
    /// @return false if that was recorded already
    synchronized boolean addOffence(PeerId offender, long day, long oldest) {
        ready().update("DELETE FROM mesh_offences WHERE epoch_day < :oldest", Map.of("oldest", oldest));
        Map<String, Object> key = Map.of("offender", offender.toString(), "day", day);
        String known = "SELECT offender AS name FROM mesh_offences WHERE offender = :offender AND epoch_day = :day";
        return ready().query(Name.class, known, key).isEmpty()
                && ready().update("INSERT INTO mesh_offences (offender, epoch_day) VALUES (:offender, :day)", key) > 0;
    }
}
