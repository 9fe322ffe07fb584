package network.mycelium.identity;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import network.mycelium.node.command.Access;
import network.mycelium.node.resources.NodeSelector;
import org.osgi.annotation.versioning.ProviderType;

/// Statements whose content only some members can read, such as passwords. All members store them, like any statement.
/// The content key is encrypted for each reader with that reader's key. A member that becomes a reader later, or
/// changes its key, fetches the content key from any live reader. This service exists while the node belongs to a
/// network. Thread-safe.
@ProviderType
public interface SealedStatements {
    /// Of secrets: what is sealed under it is never shown.
    String SECRET = "secret";
    /// Of configuration, which its readers may show.
    String CONFIG = "config";
    /// Bytes of the longest content.
    int MAX_CONTENT = 32 << 10;

    /// Which members may read something, as their certificates say. Operators always may.
    ///
    /// @param least their access at least
    /// @param roles of which they have one, if any is named
    /// @param labels all of which they have
    record Readers(Access least, List<String> roles, Map<String, String> labels) {
        public Readers {
            roles = List.copyOf(roles);
            labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        }

        /// Never a revoked member or a guest.
        public boolean admit(Member member) {
            return !member.revoked()
                    && !member.isGuest()
                    && (member.access() == Access.FULL
                            || member.access().compareTo(least) >= 0
                                    && NodeSelector.of(roles, labels).selects(member.roles(), member.labels()));
        }
    }

    /// Says something to its readers, in place of what was said about that before. Where the charter asks for more
    /// signatures it is a proposal, as with [Statements#publish].
    ///
    /// @param kind [#SECRET] or [#CONFIG]
    /// @throws IdentityException INVALID if it is too long, DENIED if this node may not say that
    Statement publish(String kind, String key, byte[] content, Readers readers) throws IdentityException;

    /// Withdraws the statement. Its former readers may still know the content.
    Statement withdraw(String kind, String key) throws IdentityException;

    /// What holds now, in the order of the keys, without what was withdrawn.
    List<Statement> of(String kind);

    /// The content of what holds. Asks other readers for the key if this node has none, and waits for them.
    ///
    /// @throws IdentityException NOT_FOUND if nothing holds, DENIED if this node is none of its readers,
    ///     UNREACHABLE if no reader that lives gave the key: try again
    byte[] read(String kind, String key) throws IdentityException;

    /// @throws IdentityException NOT_FOUND if nothing holds
    Readers readers(String kind, String key) throws IdentityException;

    /// Members that it was sealed for when it was said and that may not read it now: what they know should be replaced.
    List<Member> formerReaders(String kind, String key) throws IdentityException;

    /// Called after each change, with its kind and its key; as [Statements#listen].
    ///
    /// @return closing it ends that
    AutoCloseable listen(BiConsumer<String, String> listener);
}
