package network.mycelium.ipfs.replication.list;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.multiformats.Cid;

/// A part of what one member tells: the roots that it wants to be kept, and those that it keeps. What is not in its
/// newest page is not wanted and not held any more, so nothing is left of what was removed.
///
/// @param number which roots are in it, see [#numberOf]
/// @param sequence grows with each change
/// @param space in the page [#SPACE] alone
/// @param unpins in the page [#SPACE] alone
public record Page(
        int number,
        long sequence,
        Map<Cid, Wanted> wanted,
        Map<Cid, Held> held,
        Optional<Space> space,
        List<Unpin> unpins) {
    /// The number of the page that has no roots.
    public static final int SPACE = 64;

    public static final int MAX_WANTED = 512;
    public static final int MAX_HELD = 1024;
    /// Origins of inherited pins that a node writes into one page. More could exceed the size of a page.
    public static final int MAX_ORIGINS = 384;

    public static final int MAX_UNPINS = 512;
    public static final long MAX_SEQUENCE = 1L << 48;

    public Page {
        wanted = Collections.unmodifiableMap(new LinkedHashMap<>(wanted));
        held = Collections.unmodifiableMap(new LinkedHashMap<>(held));
        unpins = List.copyOf(unpins);
        if (unpins.size() > (number == SPACE ? MAX_UNPINS : 0)) {
            throw new IllegalArgumentException("Page %d cannot have %d tombstones".formatted(number, unpins.size()));
        }
        if (number < 0 || number > SPACE || sequence < 1 || sequence > MAX_SEQUENCE) {
            throw new IllegalArgumentException("There is no page %d of sequence %d".formatted(number, sequence));
        }
        if (wanted.size() > MAX_WANTED || held.size() > MAX_HELD) {
            throw new IllegalArgumentException(
                    "A page has %d wanted and %d held roots at most".formatted(MAX_WANTED, MAX_HELD));
        }
        if (space.isPresent() != (number == SPACE)
                || !wanted.keySet().stream().allMatch(root -> numberOf(root) == number)
                || !held.keySet().stream().allMatch(root -> numberOf(root) == number)) {
            throw new IllegalArgumentException("Page %d has entries of another one".formatted(number));
        }
    }

    public Page(int number, long sequence, Map<Cid, Wanted> wanted, Map<Cid, Held> held, Optional<Space> space) {
        this(number, sequence, wanted, held, space, List.of());
    }

    /// The page in which a root stands, for each member that tells something of it.
    public static int numberOf(Cid root) {
        byte[] bytes = root.bytes();
        return bytes[bytes.length - 1] & SPACE - 1;
    }

    /// Whether it says the same, whatever its sequence.
    boolean saysAs(Page other) {
        return wanted.equals(other.wanted)
                && held.equals(other.held)
                && space.equals(other.space)
                && unpins.equals(other.unpins);
    }
}
