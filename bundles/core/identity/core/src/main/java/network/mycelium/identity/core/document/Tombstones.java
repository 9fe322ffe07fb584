package network.mycelium.identity.core.document;

import java.util.Arrays;
import java.util.Set;
import network.mycelium.identity.core.member.Exclusion;

/// Recognises the statements that only record a removal. Signers use this to choose what they compact; no node uses it
/// to judge what is in effect.
public final class Tombstones {
    /// A statement of any kind is a tombstone if it has no body and lives this long at most, in milliseconds.
    private static final long LIFE = 1_000;

    /// These kinds record a removal as an empty body that never expires.
    private static final Set<String> EMPTY_WHEN_REMOVED = Set.of("task", "applied", "placement");

    /// Field 10 of a directive, `withdrawn`.
    private static final byte[] WITHDRAWN_DIRECTIVE = {0x50, 1};

    private Tombstones() {}

    public static boolean isTombstone(StatementDocument statement) {
        byte[] body = statement.body();
        return switch (statement.kind()) {
            case "directive" -> Arrays.equals(body, WITHDRAWN_DIRECTIVE);
            case Exclusion.KIND -> !Exclusion.excludes(body);
            default ->
                body.length == 0
                        && (EMPTY_WHEN_REMOVED.contains(statement.kind())
                                || statement.expires() != 0 && statement.expires() - statement.said() <= LIFE);
        };
    }
}
