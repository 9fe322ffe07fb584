package network.mycelium.component.director.state;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.support.records.SignedRecords;
import network.mycelium.support.records.SignedRecords.Verdict;

/// Stores signed inventories, one file for each node. Thread-safe.
final class InventoryFiles implements StateLedger.Store {
    private static final Logger LOG = System.getLogger(InventoryFiles.class.getName());
    private static final String DOMAIN = "mycelium-inventory";
    /// Of all inventories together.
    private static final long MAX_TOTAL = 64L << 20;

    private record Signed(String author, long version, byte[] envelope)
            implements SignedRecords.Entry<String, String, Signed> {
        Signed(Inventory inventory, byte[] envelope) {
            this(inventory.peer(), inventory.version(), envelope);
        }

        @Override
        public String key() {
            return author;
        }

        @Override
        public boolean covers(Signed other) {
            return version >= other.version;
        }

        @Override
        public long size() {
            return envelope.length;
        }
    }

    private final Path directory;
    private final Envelopes envelopes;
    private final SignedRecords<String, String, Signed> signed =
            new SignedRecords<String, String, Signed>().limitBytes(MAX_TOTAL);

    InventoryFiles(Path directory, Envelopes envelopes) {
        this.directory = directory;
        this.envelopes = envelopes;
    }

    /// A damaged file is skipped: the other nodes have it too.
    synchronized List<Inventory> read() throws IOException {
        List<Inventory> all = new ArrayList<>();
        for (Path file : files()) {
            byte[] envelope = Files.readAllBytes(file);
            try {
                Inventory inventory = open(envelope);
                signed.put(new Signed(inventory, envelope));
                all.add(inventory);
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, "{0} is damaged, and is fetched again: {1}", file, e.getMessage());
            }
        }
        return all;
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> !AtomicFiles.isTemporary(file)).toList();
        }
    }

    /// @throws IllegalArgumentException if it is malformed, or its node did not sign it
    Inventory open(byte[] envelope) {
        Envelopes.Opened opened = envelopes.open(DOMAIN, envelope);
        Inventory inventory = Inventory.parse(opened.payload());
        if (!opened.signer().toString().equals(inventory.peer())) {
            throw new IllegalArgumentException("the inventory of %s has another signer".formatted(inventory.peer()));
        }
        return inventory;
    }

    /// Stores another node's inventory as it was signed, if it is newer. Call it before the ledger takes the inventory.
    synchronized void received(Inventory inventory, byte[] envelope) throws IOException {
        if (inventory.peer().equals(envelopes.self().toString())) {
            return;
        }
        var one = new Signed(inventory, envelope);
        Verdict verdict = signed.check(one, SignedRecords.UNLIMITED);
        if (verdict == Verdict.TOO_LARGE) {
            throw new IOException("the inventories of all nodes take more than %d MiB".formatted(MAX_TOTAL >> 20));
        }
        if (verdict == Verdict.NEW) {
            store(one);
        }
    }

    @Override
    public synchronized void write(Inventory inventory) throws IOException {
        if (inventory.peer().equals(envelopes.self().toString())) {
            byte[] envelope = envelopes.seal(DOMAIN, new byte[] {1}, inventory.toBytes());
            if (envelope.length > Inventory.MAX_BYTES) {
                throw new IOException("This node has too many volumes and disks to list in 1 MiB. Remove unused ones.");
            }
            store(new Signed(inventory, envelope));
        }
    }

    private void store(Signed one) throws IOException {
        AtomicFiles.createFolders(directory);
        AtomicFiles.write(directory.resolve(one.author), one.envelope);
        signed.put(one);
    }

    /// The envelopes that a node with these versions lacks.
    synchronized List<byte[]> newerThan(Map<String, Long> versions) {
        return signed.stream()
                .filter(one -> one.version > versions.getOrDefault(one.author, -1L))
                .map(Signed::envelope)
                .toList();
    }

    synchronized void clear() throws IOException {
        for (Path file : files()) {
            AtomicFiles.delete(file);
        }
    }
}
