package network.mycelium.identity;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/// What has been signed for the whole network. Every member holds all of it, and keeps it over a restart; what is new
/// spreads by gossip, and whatever somebody missed by comparison with each peer it connects to. A service while the
/// node belongs to a network. Thread-safe.
@ProviderType
public interface Statements {
    /// Says something in this node's name. Where the charter asks for more signatures, it is a proposal until
    /// others [#approve] it. After a start it waits until this node has compared what it knows with another member.
    ///
    /// To remove an object, publish an empty body with a life of one second. Such tombstones and expired statements
    /// are compacted, and then use no quota.
    ///
    /// @return what was signed; whether it holds already, [#find] tells
    /// @throws IdentityException DENIED if this node may not say that
    Statement publish(String kind, String key, byte[] body, Duration life) throws IdentityException;

    /// Like [#publish], but replaces only the statement that the caller read, so that no unseen change is undone.
    /// If two nodes do this concurrently, both use the same sequence number and one is outranked shortly
    /// afterwards.
    ///
    /// @param read what held about that; empty: nothing
    /// @throws IdentityException CHANGED if something else holds now
    Statement publish(String kind, String key, byte[] body, Duration life, Optional<Statement> read)
            throws IdentityException;

    /// Adds this node's signature to a proposal.
    ///
    /// @throws IdentityException NOT_FOUND or DENIED
    Statement approve(String kind, String key) throws IdentityException;

    /// Endorses another operator's statement, whether it is in effect or invalidated ([#fallen]). It adds this
    /// node's signature, or publishes the content again if that signature would not count.
    ///
    /// @throws IdentityException NOT_FOUND or DENIED
    Statement endorse(String kind, String key) throws IdentityException;

    /// What held until a charter took its signers' word away, and nothing holds in its place; the last first.
    List<Statement> fallen();

    /// What holds or fell, and somebody signed.
    List<Statement> signedBy(PeerId signer);

    /// What holds or waits about something, with its signatures, to be carried to a node that is not connected.
    ///
    /// @throws IdentityException NOT_FOUND if there is none
    byte[] export(String kind, String key) throws IdentityException;

    /// Takes it there, or back.
    ///
    /// @return what is in it, as it stands here now
    /// @throws IdentityException INVALID if it is nothing exported, or is refused
    List<Statement> take(byte[] exported) throws IdentityException;

    /// What proves to anybody who knows the network's genesis document that a statement holds: the charters, the
    /// statement and its signatures. [NetworkIdentity#verify] checks it.
    ///
    /// @throws IdentityException NOT_FOUND if nothing holds about that
    byte[] prove(String kind, String key) throws IdentityException;

    /// What holds now, in the order of the keys.
    List<Statement> of(String kind);

    Optional<Statement> find(String kind, String key);

    /// What still lacks signatures.
    List<Statement> proposals();

    /// A statement that lacks signatures, with its progress.
    ///
    /// @param id SHA-256 of the document: 64 hexadecimal digits
    /// @param state what it waits for
    /// @param approvable whether this node has not signed it and has no objection to it
    record Proposal(String id, Statement statement, String state, boolean approvable) {}

    /// As [#proposals], with the id and the state of each.
    default List<Proposal> pending() {
        return proposals().stream()
                .map(statement -> new Proposal("", statement, "", true))
                .toList();
    }

    /// As [#approve(String,String)], for the proposal that the caller has read and no rival of it.
    ///
    /// @param id the beginning of [Proposal#id]; empty for any
    default Statement approve(String kind, String key, String id) throws IdentityException {
        return approve(kind, key);
    }

    /// Whether what was said last about something lacks signatures.
    default boolean waits(String kind, String key) {
        return proposals().stream()
                .anyMatch(s -> s.kind().equals(kind) && s.key().equals(key));
    }

    /// What to tell people of something that was just said: whether it holds, or waits for more signatures.
    default String told(String kind, String key) {
        return waits(kind, key)
                ? "Proposed; other operators sign it with `network approve %s %s`.".formatted(kind, key)
                : "Signed; the change is in effect.";
    }

    /// Called after each change to what holds, from any thread, one call at a time; it must not block.
    ///
    /// @return closing it ends that
    AutoCloseable listen(Consumer<Statement> listener);
}
