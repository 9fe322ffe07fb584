package network.mycelium.identity;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/// Which members take care of something, by rendezvous hashing (Thaler and Ravishankar, 1998): every node comes to the
/// same answer by itself, and when a member comes or goes only its own share moves.
public final class Rendezvous {
    private Rendezvous() {}

    /// @param what is taken care of
    /// @param members ids, in any order
    /// @return all of them, in the order in which they are chosen
    public static List<String> order(String what, Collection<String> members) {
        return order(what, members, Function.identity());
    }

    /// The same order for members of any type.
    ///
    /// @param id gives the peer ID of a member as text
    /// @since 3.14
    public static <T> List<T> order(String what, Collection<T> members, Function<? super T, String> id) {
        record Weighed<M>(M member, String id, long weight) {}
        return members.stream()
                .map(member -> {
                    String text = id.apply(member);
                    return new Weighed<>(member, text, weight(what, text));
                })
                .sorted(Comparator.<Weighed<T>>comparingLong(Weighed::weight)
                        .reversed()
                        .thenComparing(Weighed::id))
                .map(Weighed::member)
                .toList();
    }

    private static long weight(String what, String member) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest((what + "\n" + member).getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(digest).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }
}
