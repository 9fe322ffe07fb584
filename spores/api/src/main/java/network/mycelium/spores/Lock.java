package network.mycelium.spores;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/// A lock that this node holds, or an election that it won, until it is closed or its session ends.
///
/// A node may freeze between a look at its lock and a write. So who writes to something shared sends [#token()]
/// along, and that refuses a lower one than it has seen.
@ProviderType
public interface Lock extends AutoCloseable {
    String name();

    /// Greater than that of everybody who held it before.
    long token();

    /// Whether it is neither closed nor ended with its session, as far as this node can know: see
    /// [Session#left()].
    boolean isHeld();

    /// Gives it to the next one: now, or as soon as the group is reached. Closing twice does nothing.
    @Override
    void close();

    /// The keys of all who hold a lock or wait for it. Watch them to follow an election.
    /// The range also has the locks with longer names, and ordinary keys: [Coordination#holder] tells them apart.
    static Range range(String name) {
        return Range.prefix(name + "/");
    }

    /// Who holds it, of all that stand in its range.
    static Optional<KeyValue> holder(List<KeyValue> row) {
        return row.stream().filter(key -> key.session() != 0).min(Comparator.comparingLong(KeyValue::created));
    }
}
