package network.mycelium.identity;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.ServiceMissingException;
import org.osgi.annotation.versioning.ProviderType;

/// This node's place in a network. While it has one, every connection proves that both ends are members before
/// anything else happens on it. A service. Thread-safe.
@ProviderType
public interface NetworkIdentity {
    /// Empty while this node belongs to none.
    Optional<Network> network();

    /// A network that was just made.
    ///
    /// @param codes recovery codes, returned only once. Any two of this node's key and these codes control the
    ///     charter
    record Founding(Network network, List<String> codes) {}

    /// Makes a network with this node as its founder and first operator.
    ///
    /// @param recovery whether two recovery codes share its say with it. Without them who gets this node's key has
    ///     the network, for good.
    Founding init(String name, boolean recovery) throws IdentityException;

    /// As [#init(String, boolean)], with a number of operators who must sign a directive or an order. While the
    /// network has fewer operators, all of them must sign.
    default Founding init(String name, boolean recovery, int threshold) throws IdentityException {
        if (threshold != 1) {
            throw new IdentityException(IdentityException.Kind.INVALID, "This provider supports threshold 1 only.");
        }
        return init(name, recovery);
    }

    /// As [#init(String, boolean, int)], with a name for this node in place of `founder`.
    ///
    /// @param threshold empty for the rules of [#init(String, boolean)]
    default Founding init(String name, boolean recovery, OptionalInt threshold, String founder)
            throws IdentityException {
        throw new IdentityException(IdentityException.Kind.INVALID, "This provider cannot name the founder.");
    }

    /// Creates a network without recovery codes, because it cannot return any.
    ///
    /// @deprecated use [#init(String, boolean, int)]
    @Deprecated
    default Network init(String name, int threshold) throws IdentityException {
        return init(name, false, threshold).network();
    }

    /// Comes back as an operator of a network whose operators' keys are lost, by its recovery codes. This node must
    /// belong to none.
    ///
    /// @param genesis the network's genesis document
    /// @param address of a member, ending in `/p2p/ID`
    /// @param name of this operator
    Network recoverNetwork(byte[] genesis, Multiaddr address, String name, List<String> codes) throws IdentityException;

    /// Takes this node's place in a network that has it for a member already: one that a decision let in, or one that
    /// lost its state but not its key. It must belong to none.
    ///
    /// @param genesis the network's genesis document
    /// @param address of a member, ending in `/p2p/ID`
    Network enter(byte[] genesis, Multiaddr address) throws IdentityException;

    /// What a proof proves.
    ///
    /// @param charter the version by which it was judged: a later one may say otherwise
    record Proven(Network network, int charter, Statement statement) {}

    /// Checks what [Statements#prove] made, on a node that need not belong to any network.
    ///
    /// @throws IdentityException INVALID if it proves nothing
    Proven verify(byte[] proof) throws IdentityException;

    /// Proves who these peers are, to anybody who knows the genesis document. Unlike [Statements#prove], it covers
    /// operators without a certificate and rotated keys. It includes revocations, and omits unknown peers.
    ///
    /// @since 3.10
    default byte[] proveMembers(Collection<PeerId> peers) throws IdentityException {
        throw new IdentityException(IdentityException.Kind.INVALID, "This provider cannot prove membership.");
    }

    /// The members that a proof shows: the operators, and the peers that it was created for.
    ///
    /// @param members revoked and expired ones too. A proof cannot show that no revocation exists
    /// @since 3.10
    record ProvenMembers(Network network, List<Member> members) {}

    /// Checks what [#proveMembers] created, on a node that need not belong to any network.
    ///
    /// @throws IdentityException INVALID if it is malformed or forged
    /// @since 3.10
    default ProvenMembers verifyMembers(byte[] proof) throws IdentityException {
        throw new IdentityException(IdentityException.Kind.INVALID, "This provider cannot verify membership.");
    }

    /// The genesis document of this node's network: keep it with the recovery codes.
    byte[] genesis() throws IdentityException;

    /// A charter in a file, on its way.
    ///
    /// @param file its bytes
    /// @param charter what it says
    /// @param signers keys whose signatures are in it; whether they are good is checked where it is taken
    record ExportedCharter(byte[] file, Charters.Charter charter, List<PeerId> signers) {}

    /// Signs a charter that was exported by recovery codes, on a node that need not belong to any network.
    ///
    /// @param exported see [Charters#export]
    /// @param codes none to look at it only
    /// @throws IdentityException INVALID if there is no charter in it, or a code is none
    ExportedCharter signExported(byte[] exported, List<String> codes) throws IdentityException;

    /// Lets this node say things though it could not compare what it knows with another member since its start.
    void alone() throws IdentityException;

    /// What a new member will be.
    ///
    /// @param uses how many nodes may join by the ticket
    record Invitation(Access access, List<String> roles, Map<String, String> labels, int uses, Duration life) {}

    /// Creates a ticket that a joining node presents to this node.
    String invite(Invitation invitation) throws IdentityException;

    /// Joins the network that a ticket is for, by the node that made it.
    ///
    /// @param ticket what [#invite] made, or the text of a seed spore with one in it, or both, each on a line
    ///     of its own: then the node that made the ticket is sought where the seed spore says, too
    /// @param name what this node is called there
    Network join(String ticket, String name) throws IdentityException;

    /// Tells the connected members that this node leaves, and forgets the network. Its certificate is not revoked.
    void leave() throws IdentityException;

    /// What a ticket says about its network.
    ///
    /// @param network the network's ID
    /// @param addresses of the issuer
    /// @since 3.11
    record TicketInfo(String network, PeerId issuer, List<Multiaddr> addresses, Instant expires) {}

    /// Reads a ticket of any network, and checks its signature.
    ///
    /// @throws IdentityException INVALID if it is damaged or forged
    /// @since 3.11
    default TicketInfo readTicket(String ticket) throws IdentityException {
        throw new IdentityException(IdentityException.Kind.INVALID, "This provider cannot move nodes.");
    }

    /// Admits a node by a ticket that this node issued, before that node can connect. Its [#join] then takes no use of
    /// the ticket, and succeeds even if the ticket has expired. The caller has verified that the node requests it.
    ///
    /// @param name empty for the default
    /// @param dryRun only check that it would succeed
    /// @throws IdentityException DENIED if the ticket, the key or the name is refused
    /// @since 3.11
    default void redeem(String ticket, PeerId node, String name, boolean dryRun) throws IdentityException {
        throw new IdentityException(IdentityException.Kind.INVALID, "This provider cannot move nodes.");
    }

    /// As [#leave], but keeps the audit log, and joins by this ticket after the next start. While the home has the file
    /// `state/move`, the node joins no network.
    ///
    /// @param name empty for the default
    /// @since 3.11
    default void leaveFor(String ticket, String name) throws IdentityException {
        throw new IdentityException(IdentityException.Kind.INVALID, "This provider cannot move nodes.");
    }

    /// All members, revoked ones too, but not those that have left or expired.
    List<Member> members();

    /// As [#members], with those that have left or expired.
    default List<MemberStatus> memberStatuses() {
        return members().stream()
                .map(m -> new MemberStatus(m, m.revoked() ? MemberStatus.State.REVOKED : MemberStatus.State.MEMBER))
                .toList();
    }

    Optional<Member> member(PeerId peer);

    /// Whether two running nodes have this key, as after a home was copied. This node finds that out within seconds if
    /// it is connected to both.
    default boolean isCloned(PeerId peer) {
        return false;
    }

    /// Whether a peer is a member in good standing with at least that access. A member's former keys count too.
    ///
    /// @since 3.14
    default boolean hasAccess(PeerId peer, Access least) {
        return member(peer).filter(member -> member.hasAccess(least)).isPresent();
    }

    /// Guards a protocol: a handler calls this before it reads a request.
    ///
    /// @throws IOException if the peer is not a member in good standing with at least that access
    default void require(PeerId peer, Access least) throws IOException {
        if (!hasAccess(peer, least)) {
            throw new IOException("%s is refused: this protocol requires %s access".formatted(peer, least.text()));
        }
    }

    /// Whether a peer is a [guest][Member#isGuest] in good standing, by its present key.
    ///
    /// @since 3.13
    default boolean isGuest(PeerId peer) {
        return member(peer)
                .filter(member ->
                        member.isGuest() && !member.revoked() && member.peer().equals(peer))
                .isPresent();
    }

    /// The member that somebody names by its name or peer id; none that was revoked.
    ///
    /// @throws IllegalArgumentException if there is none, or several
    default Member named(String nameOrPeer) {
        List<Member> found = members().stream()
                .filter(m -> !m.revoked()
                        && (m.name().equals(nameOrPeer) || m.peer().toString().equals(nameOrPeer)))
                .toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    found.isEmpty()
                            ? "There is no member %s; `network members` lists them.".formatted(nameOrPeer)
                            : "%d members are named %s; use the peer ID.".formatted(found.size(), nameOrPeer));
        }
        return found.getFirst();
    }

    /// For commands: a service that is there only while this node belongs to a network.
    ///
    /// @param service null if it is not there
    /// @throws IllegalArgumentException if it is not there, with what to do
    static <T> T needed(T service) {
        if (service == null) {
            throw new ServiceMissingException(
                    "This node belongs to no network; `network init` makes one, `network join` joins one.");
        }
        return service;
    }

    /// Takes a membership back: connections to it end, on every node that learns of it. Never an operator's: that is
    /// the charter's.
    void revoke(PeerId peer) throws IdentityException;

    /// Signs a certificate with a new name for a member. An operator is renamed by [Charters.Change.Rename].
    ///
    /// @throws IdentityException DENIED if the name is invalid or taken, or if the member is an operator
    default Statement rename(PeerId member, String name) throws IdentityException {
        throw new IdentityException(IdentityException.Kind.INVALID, "This provider cannot rename members.");
    }

    /// Signs a certificate that replaces all labels of a member.
    ///
    /// @throws IdentityException INVALID if the labels are too many, too long or not printable
    default Statement relabel(PeerId member, Map<String, String> labels) throws IdentityException {
        throw new IdentityException(IdentityException.Kind.INVALID, "This provider cannot change labels.");
    }

    /// Lets one whose membership was taken back in again, under another key.
    ///
    /// @param id the peer id by which it was first known
    Statement readmit(PeerId id, PeerId next) throws IdentityException;

    /// Gives this node another key. What it was and was given stays; from now on nobody believes the old key. The
    /// node is no member by its present key any more, so it should start again at once.
    ///
    /// @param codes recovery codes, if this node is an operator and its own signatures are not enough for a charter
    /// @return this node's peer id after its next start
    PeerId rotateKey(List<String> codes) throws IdentityException;

    /// As [#rotateKey(List)], without recovery codes.
    default PeerId rotateKey() throws IdentityException {
        return rotateKey(List.of());
    }

    /// Says that a member's present key is the right one, after it gave itself another: no key before it can say
    /// otherwise any more.
    Statement confirm(PeerId member) throws IdentityException;

    /// Says that a member whose key was lost or stolen, or is claimed by two successors, has another one, chosen
    /// by it. None of its keys before is believed any more.
    ///
    /// @param lost one of the member's keys
    /// @return what was signed
    /// @throws IdentityException NOT_FOUND if there is no such member, DENIED if this node may not say that
    Statement recover(PeerId lost, PeerId next) throws IdentityException;

    /// What was done to the network from this node, oldest first, each entry bound to all before it. The oldest may
    /// be gone: the record has a bound.
    ///
    /// @throws IdentityException INVALID if the log was changed, saying where
    List<AuditEntry> audit() throws IdentityException;

    /// Compares that record with what the connected members heard of it. Waits for their answers.
    ///
    /// @throws IdentityException INVALID if the log was changed, saying where
    List<AuditWitness> checkAudit() throws IdentityException;

    /// Puts on that record what somebody did to this node. Does nothing while it belongs to no network.
    void note(Deed deed) throws IdentityException;

    /// As [#note(Deed)], where nothing is known but what was done.
    default void note(String action, String details) throws IdentityException {
        note(new Deed("", "", action, details, ""));
    }

    /// Something that was done.
    ///
    /// @param actor the name under which this node knows the caller; empty for the node itself
    /// @param fingerprint of the key that authenticated the caller; empty if there was none
    /// @param action in a word
    /// @param outcome how it ended, such as `done`, `refused` or an exit code
    record Deed(String actor, String fingerprint, String action, String details, String outcome) {}

    /// @param hash SHA-256 over the hash of the entry before and this entry
    record AuditEntry(long number, Instant time, Deed deed, String hash) {
        /// An entry without actor and outcome.
        public AuditEntry(long number, Instant time, String action, String details, String hash) {
            this(number, time, new Deed("", "", action, details, ""), hash);
        }

        public String action() {
            return deed.action();
        }

        public String details() {
            return deed.details();
        }
    }

    /// What a member once heard of this node's record, by this node's signature.
    ///
    /// @param entries how many the record had
    /// @param agrees whether the record still has that entry, with that hash
    record AuditWitness(PeerId member, long entries, boolean agrees) {}
}
