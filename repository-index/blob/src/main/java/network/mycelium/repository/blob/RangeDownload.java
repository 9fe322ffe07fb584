package network.mycelium.repository.blob;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.mycelium.libp2p.PeerId;
import network.mycelium.repository.blob.Transfer.Range;

/// Downloads a file of which only the whole digest is known, one range after another, each from several members.
///
/// A wrong file does not show who sent the wrong part. So each sender is then asked for the whole file alone.
final class RangeDownload {
    /// A range waits on disk outside the sink's quota, and is lost if it stays incomplete.
    static final int RANGE = 16 << 20;

    interface Ranges {
        /// Appends a range to the sink.
        ///
        /// @return the members that sent parts of it
        Set<PeerId> append(Range range, Predicate<PeerId> eligible) throws IOException;
    }

    private final long size;
    private final BlobSink sink;
    private final Ranges ranges;
    private final Consumer<PeerId> corrupt;

    /// @param corrupt receives each member that alone sent a wrong file
    RangeDownload(long size, BlobSink sink, Ranges ranges, Consumer<PeerId> corrupt) {
        this.size = size;
        this.sink = sink;
        this.ranges = ranges;
        this.corrupt = corrupt;
    }

    void run() throws IOException {
        Set<PeerId> tried = new HashSet<>();
        while (true) {
            // Bytes of an earlier download may be the wrong ones.
            boolean isResumed = sink.size() > 0;
            Set<PeerId> senders;
            try {
                senders = complete(peer -> !tried.contains(peer));
            } catch (BlobUnavailableException e) {
                throw tried.isEmpty() ? e : mismatch(tried);
            }
            if (sink.commit()) {
                return;
            }
            if (senders.isEmpty() && !isResumed) {
                throw new BlobUnavailableException("an empty file does not match its digest");
            }
            tried.addAll(senders);
            if (senders.size() == 1 && !isResumed) {
                senders.forEach(corrupt);
                continue;
            }
            for (PeerId sender : senders) {
                if (comesFrom(sender)) {
                    return;
                }
            }
        }
    }

    private static BlobUnavailableException mismatch(Set<PeerId> tried) {
        return new BlobUnavailableException("the data of %s does not match its digest".formatted(tried));
    }

    private boolean comesFrom(PeerId sender) throws IOException {
        try {
            complete(sender::equals);
        } catch (BlobUnavailableException _) {
            // It left or stalled. The next member must not be blamed for its bytes.
            sink.discard();
            return false;
        }
        boolean matches = sink.commit();
        if (!matches) {
            corrupt.accept(sender);
        }
        return matches;
    }

    /// @return the members that sent the rest of the file
    private Set<PeerId> complete(Predicate<PeerId> eligible) throws IOException {
        Set<PeerId> senders = new HashSet<>();
        for (long at = sink.size(); at < size; at += RANGE) {
            senders.addAll(ranges.append(new Range(at, (int) Math.min(RANGE, size - at), size), eligible));
        }
        return senders;
    }
}
