package network.mycelium.identity.provider.charters;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Signed;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.store.Outcome;
import network.mycelium.identity.core.store.Preview;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.documents.ExportedDocuments;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.keys.RecoveryKey;
import network.mycelium.identity.provider.membership.Certificates;
import network.mycelium.identity.provider.view.CharterView;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.libp2p.PeerId;

/// Charters as this node shows, proposes and signs them. Thread-safe.
public final class NetworkCharters implements Charters {
    private static final Logger LOG = System.getLogger(NetworkCharters.class.getName());
    /// At the bound the oldest is forgotten; `network revoke` does what it would have done.
    private static final int MAX_LEAVING = 64;

    private final NetworkDocuments documents;
    private final CharterSigning signing;
    private final Certificates certificates;
    private final InstantSource clock;
    private final AuditLog audit;
    /// Charters by which somebody leaves, until they hold: a proposal alone takes nothing from anybody. Guarded by
    /// itself.
    private final Map<Hash, Change> leaving = new LinkedHashMap<>();

    public NetworkCharters(
            NetworkDocuments documents,
            CharterSigning signing,
            Certificates certificates,
            InstantSource clock,
            AuditLog audit) {
        this.documents = documents;
        this.certificates = certificates;
        this.signing = signing;
        this.clock = clock;
        this.audit = audit;
        documents.announcements().watch(this::endCertificates);
    }

    @Override
    public Effect preview(Change change) throws IdentityException {
        return effect(signing.preview(change));
    }

    @Override
    public Effect preview(String hash) throws IdentityException {
        var charter = proposal(hash).content();
        return effect(signing.preview(charter, signing.lists(charter)));
    }

    private static Effect effect(Preview preview) {
        return new Effect(
                preview.falls().stream()
                        .filter(Held::isObject)
                        .map(MemberView::statement)
                        .toList(),
                preview.comesBack().stream().map(MemberView::statement).toList(),
                preview.mayBeLost());
    }

    @Override
    public Proposal propose(Change change, List<String> codes) throws IdentityException {
        if (change instanceof Change.Rename(PeerId peer, String name)) {
            certificates.checkName(name, peer);
        }
        CharterSigning.Draft draft = signing.draft(change, codes);
        Proposal proposal = say(draft, codes);
        if (proposal.missing() == 0) {
            endCertificate(change);
        } else {
            synchronized (leaving) {
                leaving.put(draft.charter().hash(), change);
                if (leaving.size() > MAX_LEAVING) {
                    leaving.remove(leaving.keySet().iterator().next());
                }
            }
            endCertificates();
        }
        return proposal;
    }

    private void endCertificates() {
        List<Hash> path = documents.path();
        List<Change> now = new ArrayList<>();
        synchronized (leaving) {
            leaving.forEach((charter, change) -> {
                if (path.contains(charter)) {
                    now.add(change);
                }
            });
            leaving.values().removeAll(now);
        }
        for (Change change : now) {
            try {
                endCertificate(change);
            } catch (IdentityException e) {
                LOG.log(Level.WARNING, "a certificate was not updated after a charter change: {0}", e.getMessage());
            }
        }
    }

    /// A former operator may also have a member's certificate, which outlasts its entry in the charter.
    private void endCertificate(Change change) throws IdentityException {
        switch (change) {
            case Change.Remove(PeerId peer, var _, boolean stays) when !stays -> endCertificate(peer, Optional.empty());
            case Change.Replace(PeerId peer, PeerId next, var _) -> endCertificate(peer, Optional.of(next));
            case Change.Rename(PeerId peer, String name)
            when certificates.state(peer).isPresent() -> certificates.rename(peer, name);
            default -> {}
        }
    }

    private void endCertificate(PeerId peer, Optional<PeerId> next) throws IdentityException {
        if (certificates.state(peer).isEmpty()) {
            return;
        }
        if (next.isPresent()) {
            certificates.follow(peer, next.get());
        } else {
            certificates.revoke(peer);
        }
        audit.append(clock.instant(), next.isPresent() ? "recover" : "revoke", peer.toString());
    }

    private Proposal say(CharterSigning.Draft draft, List<String> codes) throws IdentityException {
        Outcome outcome = signing.say(draft, codes);
        Proposal proposal = state(draft.charter().hash())
                .orElseThrow(() -> new IdentityException(
                        Kind.DENIED, "This node did not accept the charter: %s.".formatted(outcome)));
        audit.append(
                clock.instant(),
                "charter",
                "version %d, %s: %s"
                        .formatted(
                                proposal.charter().version(),
                                proposal.charter().hash(),
                                proposal.missing() == 0 ? "holds" : proposal.missing() + " signatures are missing"));
        return proposal;
    }

    private Optional<Proposal> state(Hash hash) {
        return documents.read(holding -> holding.path().stream()
                .filter(charter -> charter.hash().equals(hash))
                .map(charter -> new Proposal(CharterView.shown(charter), List.of(), 0))
                .findFirst()
                .or(() -> holding.charterProposals().stream()
                        .filter(p -> p.charter().hash().equals(hash))
                        .map(CharterView::shown)
                        .findFirst()));
    }

    @Override
    public Proposal sign(String hash, List<String> codes) throws IdentityException {
        return say(new CharterSigning.Draft(proposal(hash), List.of()), codes);
    }

    private Document<network.mycelium.identity.core.document.Charter> proposal(String hash) throws IdentityException {
        List<Document<network.mycelium.identity.core.document.Charter>> all = new ArrayList<>();
        documents.read(holding -> {
            holding.charterProposals().forEach(p -> all.add(p.charter()));
            all.addAll(holding.path().subList(1, holding.path().size()));
            return null;
        });
        return CharterSigning.one(all, hash);
    }

    @Override
    public void pin(String hash) throws IdentityException {
        List<Document<network.mycelium.identity.core.document.Charter>> all = new ArrayList<>();
        documents.read(holding -> {
            all.addAll(holding.path());
            all.addAll(holding.rivals());
            return null;
        });
        Document<network.mycelium.identity.core.document.Charter> charter = CharterSigning.one(all, hash);
        try {
            documents.pin(new Pin(charter.content().version(), charter.hash()));
        } catch (IOException e) {
            throw new IdentityException(Kind.STORAGE, "The pin cannot be stored: %s".formatted(e.getMessage()), e);
        }
        audit.append(clock.instant(), "pin", charter.hash().toString());
    }

    @Override
    public List<String> undoes(String hash) throws IdentityException {
        return signing.undoes(proposal(hash)).stream()
                .map(Hash::toString)
                .sorted()
                .toList();
    }

    @Override
    public boolean checkCode(String code) throws IdentityException {
        Key key = RecoveryKey.of(code).key();
        boolean known = documents.read(holding -> holding.charter().recovery().contains(key));
        if (known) {
            try {
                documents.codeChecked(clock.instant());
            } catch (IOException e) {
                throw new IdentityException(
                        Kind.STORAGE,
                        "The time of the recovery code check cannot be stored: %s".formatted(e.getMessage()),
                        e);
            }
        }
        return known;
    }

    @Override
    public Instant codeChecked() {
        return documents.codeChecked();
    }

    @Override
    public List<RecoveryCode> newCodes(int number) {
        return Stream.generate(RecoveryKey::fresh).limit(number).toList();
    }

    @Override
    public byte[] export(String hash) throws IdentityException {
        Document<network.mycelium.identity.core.document.Charter> charter = proposal(hash);
        List<byte[]> items = new ArrayList<>();
        documents.store(store -> store.item(charter.hash())).ifPresent(items::add);
        signing.lists(charter.content()).forEach(list -> items.add(new Item.OfRoot(list).toBytes()));
        return ExportedDocuments.file(items);
    }

    @Override
    public Proposal take(byte[] exported) throws IdentityException {
        Hash charter = null;
        for (Item item : documents.takeExported(exported)) {
            if (item instanceof Item.OfCharter(Signed signed)) {
                charter = Hash.sha256(signed.document());
            }
        }
        if (charter == null) {
            throw new IdentityException(
                    Kind.INVALID, "The file contains no charter. Import statements with `network import-proposal`.");
        }
        return state(charter)
                .orElseThrow(() -> new IdentityException(
                        Kind.INVALID, "The exported charter does not follow this node's current charter."));
    }

    @Override
    public Charter present() {
        return documents.read(holding -> CharterView.shown(holding.tip()));
    }

    @Override
    public List<Charter> path() {
        return documents.read(
                holding -> holding.path().stream().map(CharterView::shown).toList());
    }

    @Override
    public List<Charter> rivals() {
        return documents.read(
                holding -> holding.rivals().stream().map(CharterView::shown).toList());
    }

    @Override
    public List<Proposal> proposals() {
        return documents.read(holding ->
                holding.charterProposals().stream().map(CharterView::shown).toList());
    }

    @Override
    public List<String> alarms() {
        return documents.read(
                holding -> holding.alarms().stream().map(CharterView::alarm).toList());
    }
}
