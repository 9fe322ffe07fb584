package network.mycelium.bft.provider.epoch;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.bft.provider.replica.EpochJournal;
import network.mycelium.bft.provider.replica.VoteMarks;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.storage.Log;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.Stores;

/// What this node keeps of the consensus, each in a log of its own: the journal of an epoch, and that with which an
/// epoch began.
///
/// Threading: one thread at a time.
public final class EpochLogs {
    /// A snapshot, the journal behind it, and the same once more while one takes the other's place. It has promises, so
    /// an old one must not come back.
    private static final Log.Options JOURNAL = new Log.Options(256L << 20, false);

    private static final Log.Options SMALL = new Log.Options(64L << 20);
    private static final String EPOCH = "epoch-";
    private static final String FIRST = "first-";
    private static final String BEGINNINGS = "beginnings";
    private static final int DIGITS = 32;

    private final Stores stores;
    private final StoreAdmin admin;
    private final String bundle;
    private final Path marks;
    private final Optional<Hash> restored;

    /// @param bundle symbolic name of this one, under which the stores lie
    /// @param marks the file of the [VoteMarks]
    /// @param restored see [EpochJournal]
    public EpochLogs(Stores stores, StoreAdmin admin, String bundle, Path marks, Optional<Hash> restored) {
        this.marks = marks;
        this.stores = stores;
        this.admin = admin;
        this.bundle = bundle;
        this.restored = restored;
    }

    private static String name(String kind, Hash epoch) {
        return kind + epoch.toString().substring(0, DIGITS);
    }

    EpochJournal journal(Hash epoch, Key self) {
        var voted = new VoteMarks(marks);
        if (names().contains(BEGINNINGS)) {
            voted.migrate(stores.log(BEGINNINGS, SMALL));
        }
        return new EpochJournal(stores.log(name(EPOCH, epoch), JOURNAL), voted, epoch, self, restored);
    }

    void closeJournal(Hash epoch) {
        stores.close(name(EPOCH, epoch));
    }

    /// With what an epoch began, if this node has it.
    ///
    /// @throws IllegalArgumentException if it is damaged
    Optional<Ending> first(Hash epoch) {
        String name = name(FIRST, epoch);
        if (names().stream().noneMatch(name::equals)) {
            return Optional.empty();
        }
        return Ending.decode(stores.log(name, SMALL).records().toList());
    }

    void first(Hash epoch, Ending ending) {
        Log log = stores.log(name(FIRST, epoch), SMALL);
        log.truncateFrom(log.first());
        ending.encode().forEach(log::append);
    }

    /// Removes the logs of epochs that have ended. Those of an unknown epoch stay: this node's charter may be outdated.
    void remove(List<Hash> ended) {
        List<String> present = names();
        ended.stream()
                .flatMap(epoch -> Stream.of(name(EPOCH, epoch), name(FIRST, epoch)))
                .filter(present::contains)
                .forEach(stores::remove);
    }

    private List<String> names() {
        return admin.stores().stream()
                .filter(store -> store.bundle().equals(bundle))
                .map(StoreAdmin.Store::name)
                .toList();
    }
}
