package network.mycelium.trust.provider;

import java.util.List;
import java.util.Map;
import network.mycelium.storage.Database;
import network.mycelium.storage.Database.Migration;

/// Signed evidence in the node's database: the newest [#EACH] of what speaks for a subject and as many of what speaks
/// against it, so that nobody buries a failure under small favours; and the newest [#ALL] of all.
final class EvidenceTable {
    static final int EACH = 500;
    static final int ALL = 100_000;

    private static final List<Migration> MIGRATIONS = List.of(new Migration(1, """
            CREATE TABLE trust_evidence (
              id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
              subject VARCHAR(80) NOT NULL,
              good BOOLEAN NOT NULL,
              envelope VARCHAR(2048) NOT NULL
            );
            CREATE INDEX trust_evidence_subject ON trust_evidence (subject, good, id);
            """));

    private final Database database;
    private boolean migrated;

    /// A row: the envelope is in Base64, for H2 and PostgreSQL call bytes differently.
    record Row(String envelope) {}

    private record Subject(String subject) {}

    EvidenceTable(Database database) {
        this.database = database;
    }

    /// The tables are made when they are needed first: a database that is away must not keep the bundle from starting.
    private synchronized Database ready() {
        if (!migrated) {
            database.migrate("network.mycelium.trust", MIGRATIONS);
            migrated = true;
        }
        return database;
    }

    /// The oldest first.
    List<String> of(String subject) {
        return ready()
                .query(
                        Row.class,
                        "SELECT envelope FROM trust_evidence WHERE subject = :subject ORDER BY id",
                        Map.of("subject", subject))
                .stream()
                .map(Row::envelope)
                .toList();
    }

    List<String> subjects() {
        return ready()
                .query(Subject.class, "SELECT DISTINCT subject FROM trust_evidence ORDER BY subject", Map.of())
                .stream()
                .map(Subject::subject)
                .toList();
    }

    /// @param good whether it speaks for the subject
    void add(String subject, boolean good, String envelope) {
        ready().transaction(all -> {
            all.update(
                    "INSERT INTO trust_evidence (subject, good, envelope) VALUES (:subject, :good, :envelope)",
                    Map.of("subject", subject, "good", good, "envelope", envelope));
            all.update("""
                    DELETE FROM trust_evidence WHERE subject = :subject AND good = :good AND id <= (
                      SELECT id FROM trust_evidence WHERE subject = :subject AND good = :good
                      ORDER BY id DESC OFFSET :each ROWS FETCH FIRST 1 ROWS ONLY)""", Map.of("subject", subject, "good", good, "each", EACH));
            all.update(
                    "DELETE FROM trust_evidence WHERE id <= (SELECT MAX(id) FROM trust_evidence) - :all",
                    Map.of("all", ALL));
        });
    }
}
