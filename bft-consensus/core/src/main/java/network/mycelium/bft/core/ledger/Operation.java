package network.mycelium.bft.core.ledger;

import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;

/// What a request asks for.
public sealed interface Operation {
    /// Opens a statement for votes.
    ///
    /// @param document its exact bytes; not copied
    /// @param relayed whether the author only found it in the network: then it is not the author's word
    record Propose(byte[] document, boolean relayed) implements Operation {
        public Propose(byte[] document) {
            this(document, false);
        }

        public Propose {
            if (document.length > StatementDocument.MAX_SIZE) {
                throw new IllegalArgumentException(
                        "a statement has at most %d bytes".formatted(StatementDocument.MAX_SIZE));
            }
        }
    }

    /// A validator's word on an open statement. A later one takes the place of an earlier one.
    ///
    /// @param document SHA-256 of the statement
    record Vote(Hash document, boolean yes) implements Operation {}

    /// Takes a fence that is free.
    ///
    /// @param epoch the latest epoch in which the member has seen a fencing lease of any authority
    record Acquire(String fence, long epoch) implements Operation {
        public Acquire {
            checkName(fence);
            if (epoch < 1 || epoch > MAX_EPOCH) {
                throw new IllegalArgumentException("an epoch of fences is 1 to %d".formatted(MAX_EPOCH));
            }
        }
    }

    /// Says that the holder lives.
    record Renew(String fence, long number) implements Operation {
        public Renew {
            checkName(fence);
        }
    }

    record Release(String fence, long number) implements Operation {
        public Release {
            checkName(fence);
        }
    }

    /// A validator has seen no sign of the holder for a term.
    ///
    /// @param fence empty for the time before the first grant of an epoch
    /// @param since which sign was the last: one that came meanwhile makes this void
    record Lapse(String fence, long since) implements Operation {
        public Lapse {
            if (!fence.isEmpty()) {
                checkName(fence);
            }
        }
    }

    /// A validator sees that a charter names others.
    record End(Hash charter) implements Operation {}

    /// Bytes of a fence's name in UTF-8.
    int MAX_NAME = 256;
    long MAX_EPOCH = (1L << 23) - 1;

    private static void checkName(String fence) {
        int bytes = fence.getBytes(java.nio.charset.StandardCharsets.UTF_8).length;
        if (bytes < 1 || bytes > MAX_NAME) {
            throw new IllegalArgumentException("a fence has a name of 1 to %d bytes".formatted(MAX_NAME));
        }
    }
}
