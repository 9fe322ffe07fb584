package network.mycelium.identity.provider.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Operator;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.signer.SignerMemory;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.MemberState;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.SignerFile;
import network.mycelium.identity.provider.statements.FirstSync;
import network.mycelium.identity.provider.statements.StatementSigner;
import network.mycelium.identity.provider.view.MemberNames;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// Makes certificates of members: what an operator's node says of who they are. A generation counts the human
/// decisions about that, so each beats what a machine, or a thief, said before. Thread-safe.
public final class Certificates {
    public static final Duration LIFE = Duration.ofDays(90);
    /// The end of what is never over.
    private static final Duration FOREVER = Duration.ofDays(100 * 365);

    private final NetworkDocuments documents;
    private final StatementSigner statements;
    private final FirstSync sync;
    private final SignerFile memory;

    public Certificates(NetworkDocuments documents, StatementSigner statements, FirstSync sync, SignerFile memory) {
        this.documents = documents;
        this.statements = statements;
        this.sync = sync;
        this.memory = memory;
    }

    public Optional<MemberState> state(PeerId peer) {
        return documents.view(view -> view.state(peer));
    }

    /// Whom `peer` is: a member by that key, or by one before.
    MemberState known(PeerId peer) throws IdentityException {
        return state(peer)
                .orElseThrow(() -> new IdentityException(
                        Kind.NOT_FOUND,
                        documents
                                .view(view -> view.member(peer))
                                .filter(Member::revoked)
                                .map(member -> "Member %s is already revoked; `network readmit` gives it a new key."
                                        .formatted(member.name()))
                                .orElse(peer + " has no certificate; `network members` lists the members.")));
    }

    /// @throws IdentityException DENIED if nobody with this key and name can be admitted
    public void checkAdmissible(PeerId peer, String name) throws IdentityException {
        checkFresh(peer, Key.of(peer));
        checkName(name, peer);
    }

    /// A new member, known by the peer id that it has.
    public void admit(PeerId peer, String name, CertificateTerms terms) throws IdentityException {
        checkAdmissible(peer, name);
        certify(peer.toString(), terms.certificate(1, Key.of(peer), name));
    }

    /// A node that rejoins requires a new key, because a replaced or revoked key may be stolen.
    private void checkFresh(PeerId peer, Key key) throws IdentityException {
        boolean ended;
        synchronized (memory) {
            ended = memory.memory().ended().contains(key);
        }
        boolean known = documents.read(
                holding -> holding.holds(Register.member(peer.toString())).isPresent());
        if (ended || known || state(peer).isPresent()) {
            throw new IdentityException(
                    Kind.DENIED,
                    "The key of %s was replaced or revoked in this network, or is a member's: join with another key,"
                                    .formatted(peer)
                            + " or ask an operator for `network readmit`");
        }
    }

    /// @throws IdentityException DENIED if the name is invalid or another member's
    public void checkName(String name, PeerId peer) throws IdentityException {
        Optional<String> objection = MemberNames.objection(name);
        if (objection.isPresent()) {
            throw new IdentityException(Kind.DENIED, objection.get());
        }
        List<Member> all = documents.view(MemberView::statuses).stream()
                .map(MemberStatus::member)
                .toList();
        if (MemberNames.isTaken(name, peer, all)) {
            throw new IdentityException(
                    Kind.DENIED, "The name %s is another member's; choose another name".formatted(name));
        }
    }

    private Statement certify(String id, MemberBody member) throws IdentityException {
        return statements.publish(Register.member(id), member.toBytes(), member.revoked() ? FOREVER : LIFE, "");
    }

    /// Takes a membership back.
    public void revoke(PeerId peer) throws IdentityException {
        MemberState state = known(peer);
        MemberBody before = state.member();
        remember(keys(state));
        // What it was stays in it, for who readmits it.
        certify(
                state.id(),
                new MemberBody(
                        before.generation(),
                        true,
                        Optional.empty(),
                        before.name(),
                        before.access(),
                        before.roles(),
                        before.labels()));
    }

    /// A member that lost its key, or whose key two claim to have followed: from now on it has this one.
    public Statement recover(PeerId lost, PeerId next) throws IdentityException {
        return follow(known(lost), freshFor(next));
    }

    /// As [#recover], for an operator whose next key the charter has named.
    public Statement follow(PeerId lost, PeerId next) throws IdentityException {
        return follow(known(lost), Key.of(next));
    }

    private Statement follow(MemberState state, Key key) throws IdentityException {
        Set<Key> old = keys(state);
        Statement said = certify(
                state.id(),
                CertificateTerms.of(state.member())
                        .certificate(
                                state.member().generation() + 1,
                                key,
                                state.member().name()));
        old.remove(key);
        remember(old);
        return said;
    }

    /// A member whose key followed another: a human says that it is the right one, and the keys before end for good.
    public Statement confirm(PeerId peer) throws IdentityException {
        MemberState state = known(peer);
        Key key = state.key()
                .orElseThrow(() -> new IdentityException(
                        Kind.STATE,
                        "Two keys claim to replace a key of %s. Choose one with `network recover %s PEER`."
                                .formatted(state.member().name(), state.member().name())));
        return follow(state, key);
    }

    /// A member that was revoked is one again, with another key.
    public Statement readmit(PeerId id, PeerId next) throws IdentityException {
        MemberBody before = documents
                .read(holding -> holding.holds(Register.member(id.toString())).map(Held::statement))
                .flatMap(StatementDocument::member)
                .filter(MemberBody::revoked)
                .orElseThrow(() -> new IdentityException(Kind.NOT_FOUND, "%s is not a revoked member.".formatted(id)));
        Key key = freshFor(next);
        String name = before.name().isEmpty() ? "member-" + id.brief() : before.name();
        checkName(name, next);
        return certify(id.toString(), CertificateTerms.of(before).certificate(before.generation() + 1, key, name));
    }

    private Key freshFor(PeerId next) throws IdentityException {
        Key key = Key.of(next);
        checkFresh(next, key);
        if (documents.read(holding -> holding.isOperator(key))) {
            throw new IdentityException(Kind.DENIED, "%s is an operator's key.".formatted(next));
        }
        return key;
    }

    private static Set<Key> keys(MemberState state) {
        Set<Key> keys = new HashSet<>(state.formerKeys());
        state.key().ifPresent(keys::add);
        state.member().firstKey().ifPresent(keys::add);
        return keys;
    }

    /// Gives a reachable member the time to report revocations first. Expired members cannot, so it may be in vain.
    void tryToSync() {
        try {
            sync.await();
        } catch (IdentityException e) {
            System.getLogger(Certificates.class.getName())
                    .log(System.Logger.Level.INFO, "renewing certificates without a sync: {0}", e.getMessage());
        }
    }

    /// The certificate that a ticket would give to a member that joins again, if it differs from the present one.
    ///
    /// @param left whether the member is known to have left. If not, a recovered member keeps its terms
    public Optional<MemberBody> changedBy(PeerId peer, String name, CertificateTerms terms, boolean left)
            throws IdentityException {
        MemberBody present = state(peer).map(MemberState::member).orElse(null);
        if (present == null
                || present.generation() > 1 && !left
                || documents.read(holding -> holding.isOperator(Key.of(peer)))) {
            return Optional.empty();
        }
        String next = name.equals(MemberNames.byDefault(peer)) ? present.name() : name;
        if (!next.equals(present.name())) {
            checkName(next, peer);
        }
        return Optional.of(terms.certificate(
                        present.generation(), present.firstKey().orElseThrow(), next))
                .filter(certificate -> !certificate.equals(present));
    }

    /// Replaces a member's certificate by one of the same generation.
    public void replace(PeerId peer, MemberBody certificate) throws IdentityException {
        certify(known(peer).id(), certificate);
    }

    /// The generation stays, so a concurrent revocation wins.
    public Statement rename(PeerId peer, String name) throws IdentityException {
        MemberState state = known(peer);
        checkName(name, peer);
        return reissue(state, CertificateTerms.of(state.member()), name);
    }

    /// As [#rename]. An operator that only the charter names gets its first certificate.
    public Statement relabel(PeerId peer, Map<String, String> labels) throws IdentityException {
        Optional<Operator> uncertified = state(peer).isPresent()
                ? Optional.empty()
                : documents.read(holding -> holding.charter().operator(Key.of(peer)));
        try {
            if (uncertified.isPresent()) {
                var terms = new CertificateTerms(Access.STANDARD, List.of(), labels);
                return certify(
                        peer.toString(),
                        terms.certificate(1, Key.of(peer), uncertified.get().name()));
            }
            MemberState state = known(peer);
            CertificateTerms before = CertificateTerms.of(state.member());
            return reissue(
                    state,
                    new CertificateTerms(before.access(), before.roles(), labels),
                    state.member().name());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, e.getMessage() + ".", e);
        }
    }

    private Statement reissue(MemberState state, CertificateTerms terms, String name) throws IdentityException {
        MemberBody present = state.member();
        return certify(
                state.id(),
                terms.certificate(present.generation(), present.firstKey().orElseThrow(), name));
    }

    /// For longer: 90 days from now.
    void renew(MemberState state, long now) throws IdentityException {
        var renewal = new Renewal(state.member().generation(), now + LIFE.toMillis());
        statements.publish(Register.renewal(state.id()), renewal.toBytes(), LIFE, "");
    }

    /// Keys that ended: none of them is admitted again. The oldest are forgotten at the bound.
    void remember(Set<Key> keys) throws IdentityException {
        synchronized (memory) {
            SignerMemory before = memory.memory();
            if (before.ended().containsAll(keys)) {
                return;
            }
            try {
                memory.set(before.ended(keys));
            } catch (IOException e) {
                throw new IdentityException(
                        Kind.STORAGE, "The list of replaced keys cannot be stored: %s".formatted(e.getMessage()), e);
            }
        }
    }

    /// Looks for keys that members replaced by themselves.
    public void rememberReplaced() throws IdentityException {
        Set<Key> replaced = new HashSet<>();
        documents.read(holding -> {
            holding.members().forEach(member -> replaced.addAll(member.formerKeys()));
            return null;
        });
        remember(replaced);
    }
}
