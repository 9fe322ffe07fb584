package network.mycelium.identity.provider.exchange;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.core.document.RootList;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;

/// How two nodes come to the same charters, at the begin of a stream, before anything else is judged: each says
/// the hash of its tip, and whether what it got last was new to it; while the tips differ and anything is new,
/// each says its path and gives what the other's lacks. Also who is behind gives: what lost here may win there.
///
/// One side leads: it speaks first in each step.
public final class CharterExchange {
    /// What is given in one round.
    private static final int MAX_GIVEN = 256 << 10;
    /// One item is given always, and may be a list of its own size.
    private static final int MAX_ROUND = MAX_GIVEN + RootList.MAX_SIZE + 2 * Charter.MAX_SIZE;

    private static final int MAX_TIP = 128;
    private static final int MAX_PATH = Limits.CHARTERS * (Hash.SIZE + 2);
    /// All charters that a chain may have, and their lists.
    private static final int MAX_ROUNDS = 600;
    /// Longer messages wait for their turn: who has not proved to be a member yet may send them, too.
    private static final int SMALL = 64 << 10;

    private static final int MAX_LARGE = 8;
    private static final Semaphore LARGE = new Semaphore(MAX_LARGE);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// What the two have in common at the end.
    enum Common {
        /// Not even the charter that holds.
        NOTHING,
        CHARTERS,
        ALL_DOCUMENTS
    }

    private final Stream stream;
    private final NetworkDocuments documents;
    private final boolean leads;
    private final boolean members;

    private CharterExchange(Stream stream, NetworkDocuments documents, boolean leads, boolean members) {
        this.stream = stream;
        this.documents = documents;
        this.leads = leads;
        this.members = members;
    }

    /// @param from as whom the other side is heard
    /// @return whether both have the same tip now
    public static boolean run(Stream stream, NetworkDocuments documents, Sender from, boolean leads)
            throws IOException {
        return run(new CharterExchange(stream, documents, leads, false), from) != Common.NOTHING;
    }

    /// The same with a member, who is told a hash over all that this node holds.
    static Common runWithMember(Stream stream, NetworkDocuments documents, Sender from, boolean leads)
            throws IOException {
        return run(new CharterExchange(stream, documents, leads, true), from);
    }

    private static Common run(CharterExchange exchange, Sender from) throws IOException {
        try {
            return exchange.run(from);
        } catch (IllegalArgumentException e) {
            throw new IOException("The peer sent an invalid charter sync message", e);
        }
    }

    private Common run(Sender from) throws IOException {
        boolean news = true;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            Optional<Hash> held = members ? Optional.of(documents.digest()) : Optional.empty();
            var mine = new CharterTip(documents.tip().charter(), news, held);
            CharterTip theirs = CharterTip.parse(swap(mine.toBytes(), MAX_TIP));
            if (theirs.charter().equals(mine.charter())) {
                return held.isPresent() && held.equals(theirs.held()) ? Common.ALL_DOCUMENTS : Common.CHARTERS;
            }
            if (!news && !theirs.news()) {
                return Common.NOTHING;
            }
            byte[] path =
                    ByteList.toBytes(documents.path().stream().map(Hash::bytes).toList());
            List<Hash> known =
                    ByteList.parse(swap(path, MAX_PATH)).stream().map(Hash::of).toList();
            byte[] given = ByteList.toBytes(documents.pathAfter(known, MAX_GIVEN));
            news = swap(given, MAX_ROUND, items -> documents.takeAll(ByteList.parse(items), from)) > 0;
        }
        return Common.NOTHING;
    }

    /// What becomes of a message, which is held meanwhile.
    private interface Use<T> {
        T of(byte[] message) throws IOException;
    }

    private byte[] swap(byte[] mine, int limit) throws IOException {
        return swap(mine, limit, theirs -> theirs);
    }

    private <T> T swap(byte[] mine, int limit, Use<T> use) throws IOException {
        if (leads) {
            Delimited.write(stream, mine);
        }
        int size = Delimited.size(stream.input(), limit);
        boolean large = size > SMALL;
        if (large) {
            awaitTurn();
        }
        try {
            byte[] theirs = Delimited.body(stream.input(), Math.max(0, size));
            if (!leads) {
                Delimited.write(stream, mine);
            }
            return use.of(theirs);
        } finally {
            if (large) {
                LARGE.release();
            }
        }
    }

    private static void awaitTurn() throws IOException {
        try {
            if (!LARGE.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("Too many peers are syncing long chains of charters at once");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The thread was interrupted", e);
        }
    }
}
