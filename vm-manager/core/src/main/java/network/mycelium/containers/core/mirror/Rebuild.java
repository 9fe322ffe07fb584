package network.mycelium.containers.core.mirror;

import java.io.IOException;
import java.util.BitSet;
import java.util.Optional;

/// Finds and sends the extents in which one copy differs from the writer's. The copy gets all new writes on the same
/// ordered connection, so an extent that was equal once stays equal.
final class Rebuild {
    /// Hashing an extent counts as this fraction of sending it.
    private static final int CHECKS_PER_EXTENT = 4;

    private final Copy source;
    private final BitSet unchecked = new BitSet();
    private final BitSet unsent = new BitSet();
    /// The source's stamps at the moment of the unanswered [Request.ListStamps]; null without one.
    private long[] listed;

    private int compared;
    private int unanswered;

    Rebuild(Copy source) {
        this.source = source;
    }

    /// The next request; empty while replies must arrive first, or the source awaits a repair. Stamps come first, so
    /// that [#bytesLeft] is known early.
    Optional<Request> next() throws IOException {
        Optional<Request> request;
        if (listed == null && compared < source.extents()) {
            listed = source.stamps(compared, Math.min(Copy.MAX_STAMPS, source.extents() - compared));
            request = Optional.of(new Request.ListStamps(compared, listed.length));
        } else if (!unsent.isEmpty()) {
            request = source.extent(unsent.length() - 1);
            request.ifPresent(_ -> unsent.clear(unsent.length() - 1));
        } else if (!unchecked.isEmpty()) {
            request = source.check(unchecked.length() - 1);
            request.ifPresent(_ -> unchecked.clear(unchecked.length() - 1));
        } else {
            return Optional.empty();
        }
        request.ifPresent(_ -> unanswered++);
        return request;
    }

    /// @return false if the reply does not fit the request
    boolean answered(Request request, Reply reply) {
        unanswered--;
        if (request instanceof Request.Check check && reply instanceof Reply.Differs) {
            unsent.set(check.extent());
            return true;
        }
        if (!(request instanceof Request.ListStamps)) {
            return reply instanceof Reply.Done;
        }
        if (!(reply instanceof Reply.Stamps(long[] theirs)) || theirs.length != listed.length) {
            return false;
        }
        for (int i = 0; i < listed.length; i++) {
            if (listed[i] != theirs[i]) {
                (listed[i] == 0 || theirs[i] == 0 ? unsent : unchecked).set(compared + i);
            }
        }
        compared += listed.length;
        listed = null;
        return true;
    }

    /// In bytes of the throttle.
    int cost(Request request) {
        return request instanceof Request.Extent extent
                ? extent.data().length
                : request instanceof Request.Check ? source.extentBytes() / CHECKS_PER_EXTENT : 0;
    }

    int unanswered() {
        return unanswered;
    }

    boolean isDone() {
        return compared == source.extents() && unanswered == 0 && unchecked.isEmpty() && unsent.isEmpty();
    }

    /// Of the extents that may still differ.
    long bytesLeft() {
        return (long) (unchecked.cardinality() + unsent.cardinality() + unanswered) * source.extentBytes();
    }
}
