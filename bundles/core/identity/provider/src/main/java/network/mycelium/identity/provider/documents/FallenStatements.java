package network.mycelium.identity.provider.documents;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Statements that were invalidated when a charter removed their signers. They are stored so that the remaining
/// operators can publish them again. Not thread-safe.
public final class FallenStatements {
    private static final Logger LOG = System.getLogger(FallenStatements.class.getName());
    /// A whole quota can fall at once. Above this the oldest go.
    private static final long MAX_BYTES = Limits.QUOTA_BYTES;

    /// @param fell when, in milliseconds
    /// @param signers who counted
    public record Fallen(long fell, Document<StatementDocument> document, List<Key> signers) {}

    private static final int MAX_SIZE = 256 << 10;

    private final Path path;
    private final DocumentFile file;
    private final List<Fallen> all = new ArrayList<>();

    FallenStatements(Path path) throws IOException {
        this.path = path;
        this.file = new DocumentFile(path, MAX_SIZE);
        for (byte[] each : file.read()) {
            try {
                all.add(read(each));
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, "a statement in {0} is skipped: {1}", path, e.getMessage());
            }
        }
    }

    private static Fallen read(byte[] bytes) {
        var in = new ProtoReader(bytes);
        long fell = 0;
        byte[] document = {};
        List<Key> signers = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> fell = in.varint();
                case 2 -> document = in.bytes();
                case 3 -> signers.add(Key.of(in.bytes()));
                default -> {}
            }
        }
        return new Fallen(fell, Document.statement(document), signers);
    }

    void add(Collection<Held> fell, long now) {
        if (fell.isEmpty()) {
            return;
        }
        fell.forEach(held -> all.add(new Fallen(
                now, held.document(), held.operators().stream().sorted().toList())));
        long size = all.stream().mapToLong(one -> one.document.bytes().length).sum();
        int dropped = 0;
        while (size > MAX_BYTES) {
            size -= all.get(dropped++).document.bytes().length;
        }
        all.subList(0, dropped).clear();
        save();
    }

    /// Forgets what fell in registers that were compacted since, or it would be listed again.
    void forget(Collection<Held> compacted) {
        Set<Register> registers =
                compacted.stream().map(held -> held.statement().register()).collect(Collectors.toSet());
        if (!registers.isEmpty()
                && all.removeIf(one -> registers.contains(one.document.content().register()))) {
            save();
        }
    }

    private void save() {
        List<byte[]> records = new ArrayList<>();
        for (Fallen each : all) {
            var one = new ProtoWriter().varint(1, each.fell).bytes(2, each.document.bytes());
            each.signers.forEach(key -> one.bytes(3, key.message()));
            records.add(one.toBytes());
        }
        try {
            file.rewrite(records);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} cannot be written: {1}", path, e.getMessage());
        }
    }

    /// Those in whose place nothing holds, the last first.
    List<Fallen> all(Holding holding) {
        return all.reversed().stream()
                .filter(f -> holding.holds(f.document.content().register()).isEmpty())
                .toList();
    }
}
