package network.mycelium.federation.provider.agreement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.federation.core.ProvenAgreement;
import network.mycelium.federation.core.Suspension;
import network.mycelium.files.AtomicFiles;

/// What this node must not forget about other networks: their newest proofs, and suspensions. A value that cannot be
/// written still applies until the node stops. Thread-safe.
public final class PartnerStore {
    private static final String PROOF = ".proof";
    private static final String SUSPENSION = ".suspension";

    private final Path directory;
    private final Map<String, Optional<ProvenAgreement>> proofs = new HashMap<>();
    private final Map<String, byte[]> suspensions = new HashMap<>();
    private final Map<Path, String> problems = new TreeMap<>();

    public PartnerStore(Path directory) {
        this.directory = directory;
    }

    /// @throws IOException if the file is damaged. An older proof could then pass, so the caller accepts none
    public synchronized Optional<ProvenAgreement> newest(String partner) throws IOException {
        if (!proofs.containsKey(partner)) {
            Path file = directory.resolve(partner + PROOF);
            try {
                proofs.put(partner, read(file).map(ProvenAgreement::parse));
                problems.remove(file);
            } catch (IOException | IllegalArgumentException e) {
                problems.put(file, "Cannot read %s: %s".formatted(file, e.getMessage()));
                throw new IOException("the bridge cannot read its stored proof", e);
            }
        }
        return proofs.get(partner);
    }

    public synchronized void put(String partner, ProvenAgreement proven) {
        proofs.put(partner, Optional.of(proven));
        write(directory.resolve(partner + PROOF), proven.toWire().toByteArray());
    }

    synchronized boolean isSuspended(String partner, Suspension suspension) {
        if (!suspensions.containsKey(partner)) {
            Path file = directory.resolve(partner + SUSPENSION);
            try {
                suspensions.put(partner, read(file).orElse(new byte[0]));
                problems.remove(file);
            } catch (IOException e) {
                problems.put(file, "Cannot read %s: %s".formatted(file, e.getMessage()));
                return false;
            }
        }
        return Arrays.equals(suspensions.get(partner), suspension.toBytes());
    }

    synchronized void suspend(String partner, Suspension suspension) {
        suspensions.put(partner, suspension.toBytes());
        write(directory.resolve(partner + SUSPENSION), suspension.toBytes());
    }

    public synchronized List<String> problems() {
        return List.copyOf(problems.values());
    }

    private static Optional<byte[]> read(Path file) throws IOException {
        return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
    }

    private void write(Path file, byte[] bytes) {
        try {
            AtomicFiles.createFolders(directory);
            AtomicFiles.write(file, bytes);
            problems.remove(file);
        } catch (IOException e) {
            problems.put(file, "Cannot write %s: %s".formatted(file, e.getMessage()));
        }
    }
}
