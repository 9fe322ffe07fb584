package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import network.mycelium.containers.core.mirror.ExtentChecksum;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.containers.provider.replicated.copy.ChecksumFile;

/// Verifies an open copy against its checksums and the other copies, and repairs it from these.
///
/// @param members of the volume
record CopyScrub(String name, CopyStore.Lease lease, CopyQueries queries, List<String> members) {
    private static final Logger LOG = System.getLogger(CopyScrub.class.getName());

    /// What a part of a scrub found.
    ///
    /// @param read extents that have data
    /// @param disputed extents in which copies differ without a majority
    record Found(int read, int disputed) {}

    /// An extent without a checksum gets that of the majority, because its data may be damaged already.
    ///
    /// @param count at most [CopyResponder#MAX_CHECKSUMS]
    Found verify(int first, int count) {
        return verify(first, count, true);
    }

    /// Gives a checksum to each extent that has none, so that all can be verified.
    void complete() throws InterruptedIOException {
        int extents = lease.file.extents();
        for (int first = 0; first < extents; first += CopyResponder.MAX_CHECKSUMS) {
            throwIfInterrupted();
            verify(first, Math.min(CopyResponder.MAX_CHECKSUMS, extents - first), false);
        }
    }

    private void throwIfInterrupted() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("Interrupted while %s was verified".formatted(name));
        }
    }

    private Found verify(int first, int count, boolean readsAll) {
        Map<Integer, ExtentChecksum> unknown = new TreeMap<>();
        int read = 0;
        for (int extent = first; extent < first + count; extent++) {
            long stamp = lease.copy.stamp(extent);
            int expected = lease.file.expected(extent);
            if (expected == ChecksumFile.UNKNOWN ? stamp != 0 : readsAll) {
                read++;
                var own = new ExtentChecksum(stamp, lease.file.measure(extent));
                if (expected == ChecksumFile.UNKNOWN) {
                    unknown.put(extent, own);
                } else {
                    expect(extent, own, expected);
                }
            }
        }
        List<List<ExtentChecksum>> others = unknown.isEmpty() ? List.of() : checksums(first, count);
        int disputed = 0;
        for (var entry : unknown.entrySet()) {
            int extent = entry.getKey();
            ExtentChecksum own = entry.getValue();
            OptionalInt right = own.majority(
                    others.stream().map(all -> all.get(extent - first)).toList());
            if (right.isPresent() || own.value() == ChecksumFile.UNKNOWN) {
                expect(extent, own, right.orElse(ChecksumFile.UNKNOWN));
            } else {
                disputed++;
            }
        }
        return new Found(read, disputed);
    }

    private void expect(int extent, ExtentChecksum own, int checksum) {
        lease.copy.ifUnchanged(extent, own.stamp(), () -> lease.file.expect(extent, checksum, own.value()));
    }

    private List<List<ExtentChecksum>> checksums(int first, int count) {
        List<List<ExtentChecksum>> all = new ArrayList<>();
        for (String peer : queries.others(members)) {
            if (queries.ask(peer, new Request.ListChecksums(name, first, count)).orElse(null)
                            instanceof Reply.Checksums(List<ExtentChecksum> values)
                    && values.size() == count) {
                all.add(values);
            }
        }
        return all;
    }

    /// Replaces the damaged extents that another copy has intact.
    ///
    /// @return how many
    int repair() throws IOException {
        int repaired = 0;
        for (int extent : lease.file.damaged()) {
            throwIfInterrupted();
            if (repair(extent)) {
                repaired++;
            } else {
                lease.file.release(extent);
            }
        }
        if (repaired > 0) {
            lease.file.save(lease.file.progress());
            LOG.log(
                    Level.WARNING,
                    "Repaired {0} MiB of {1} from other copies. Check this node''s disk",
                    repaired,
                    name);
        }
        return repaired;
    }

    private boolean repair(int extent) throws IOException {
        var fetch = new Request.Fetch(name, extent, lease.file.expected(extent));
        for (String peer : queries.others(members)) {
            if (queries.ask(peer, fetch).orElse(null) instanceof Reply.Content(byte[] data)
                    && lease.file.repair(extent, data)) {
                return true;
            }
        }
        return false;
    }
}
