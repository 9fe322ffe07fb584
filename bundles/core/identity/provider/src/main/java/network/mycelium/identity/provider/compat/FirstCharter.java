package network.mycelium.identity.provider.compat;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Operator;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.Signature;
import network.mycelium.identity.core.document.Signed;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.Access;
import network.mycelium.identity.core.member.Label;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.signer.NextCharter;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.core.store.Outcome;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.core.wire.SigningInput;
import network.mycelium.identity.provider.charters.RequestedThreshold;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.keys.RecoveryKey;
import network.mycelium.identity.provider.membership.Certificates;
import network.mycelium.identity.provider.membership.NewNetwork;
import network.mycelium.identity.provider.view.MemberNames;
import network.mycelium.libp2p.PeerId;

/// Translates a network of format 1 into a new network with the same members, operators and statements.
///
/// The founder alone appointed operators in format 1, so it gets as many recovery codes as it needs to amend the
/// charter without them. Version 1 of the charter lists all statements: they are in effect with the founder's signature
/// alone, and count against no quota.
final class FirstCharter {
    private static final int MAX_OTHER_OPERATORS = (Charter.MAX_KEYHOLDERS - 1) / 2;
    private static final int LEAST_CODES = 2;
    private static final int NONCE = 16;
    private static final String ROLE_DECISIONS = "member-roles";

    /// Format 1 wrote "never" as a hundred years.
    private static final Duration FOREVER = Duration.ofDays(50 * 365);

    private final Format1Book book;
    private final NodeSigner signer;
    private final long now;
    private final List<String> codes = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private final List<Document<StatementDocument>> statements = new ArrayList<>();
    private final Document<Genesis> genesis;

    /// @param signer the founder
    /// @param now in milliseconds
    FirstCharter(Format1Book book, NodeSigner signer, long now) {
        this.book = book;
        this.signer = signer;
        this.now = now;
        List<Operator> operators = operators();
        List<Key> recovery = new ArrayList<>();
        while (recovery.size() < Math.max(LEAST_CODES, operators.size() - 1)) {
            Charters.RecoveryCode code = RecoveryKey.fresh();
            codes.add(code.words());
            recovery.add(Key.of(code.key()));
        }
        byte[] nonce = new byte[NONCE];
        new SecureRandom().nextBytes(nonce);
        int signatures = Math.min(book.genesis().threshold(), operators.size());
        var first = Document.charter(
                NewNetwork.charter(operators, recovery, signatures, now).toBytes());
        this.genesis = Document.genesis(new Genesis(printable(book.genesis().name()), now, first, nonce).toBytes());
        book.members().forEach(this::addMember);
        book.holding().forEach(this::addStatement);
        book.proposals().stream()
                .filter(proposal -> proposal.expires() > now)
                .forEach(proposal -> leftOut.add(proposal.register() + ": a proposal that lacks signatures"));
        add(
                RequestedThreshold.REGISTER,
                1,
                now,
                0,
                RequestedThreshold.body(book.genesis().threshold()));
    }

    private List<Operator> operators() {
        List<Operator> operators = new ArrayList<>();
        operators.add(new Operator(name(book.founder()), signer.key(), 0));
        for (PeerId peer : book.members()) {
            boolean isOperator =
                    book.certificate(peer).orElseThrow().certificate().access() == Access.FULL;
            if (!isOperator || book.isRevoked(peer) || peer.equals(book.founder())) {
                continue;
            }
            if (operators.size() > MAX_OTHER_OPERATORS) {
                leftOut.add("operator %s: the charter is full; it stays a member".formatted(name(peer)));
            } else {
                key(peer).ifPresent(key -> operators.add(new Operator(distinctName(peer, operators), key, 0)));
            }
        }
        return operators;
    }

    static Optional<Key> key(PeerId peer) {
        try {
            return Optional.of(Key.of(peer));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Format 1 allowed any text as a name, and the same one twice.
    private String name(PeerId peer) {
        String name = book.certificate(peer)
                .map(statement -> printable(statement.certificate().name())
                        .replace('~', '-')
                        .strip())
                .orElse("");
        return MemberNames.objection(name).isEmpty() ? name : fallbackName(peer);
    }

    private String distinctName(PeerId peer, List<Operator> others) {
        String name = name(peer);
        return others.stream().anyMatch(other -> other.name().equalsIgnoreCase(name)) ? fallbackName(peer) : name;
    }

    private static String fallbackName(PeerId peer) {
        String id = peer.toString();
        return "node-" + id.substring(id.length() - 8);
    }

    private static String printable(String text) {
        return text.codePoints()
                .mapToObj(Character::toString)
                .map(character -> MemberNames.isPrintable(character) ? character : "_")
                .collect(Collectors.joining());
    }

    private void addMember(PeerId peer) {
        Format1Statement old = book.certificate(peer).orElseThrow();
        Format1Statement.Certificate terms = old.certificate();
        boolean revoked = book.isRevoked(peer);
        PeerId id = revoked ? peer : book.keys(peer).getLast();
        if (!revoked && key(peer).isEmpty()) {
            leftOut.add("member %s: its key is not Ed25519".formatted(name(peer)));
            return;
        }
        List<String> roles =
                terms.roles().stream().map(FirstCharter::printable).collect(Collectors.toCollection(ArrayList::new));
        Map<String, String> named = new TreeMap<>();
        terms.labels().forEach((name, value) -> named.put(name.isEmpty() ? "_" : printable(name), printable(value)));
        List<Label> labels = new ArrayList<>();
        named.forEach((name, value) -> labels.add(new Label(name, value)));
        Supplier<byte[]> body = () -> new MemberBody(
                        id.equals(peer) ? 1 : 2,
                        revoked,
                        revoked ? Optional.empty() : key(peer),
                        name(peer),
                        terms.access().effective(),
                        roles,
                        labels)
                .toBytes();
        while (body.get().length > MemberBody.MAX_BODY) {
            String what = labels.isEmpty()
                    ? "role " + roles.removeLast()
                    : "label " + labels.removeLast().name();
            leftOut.add("%s of %s: a certificate has 2 KiB at most".formatted(what, name(peer)));
        }
        add(
                Register.member(id.toString()),
                1,
                old.issued(),
                revoked ? 0 : now + Certificates.LIFE.toMillis(),
                body.get());
    }

    private void addStatement(Format1Statement old) {
        if (old.is(Format1Statement.MEMBER) || old.is(Format1Statement.ROTATION) || old.expires() <= now) {
            return;
        }
        if (old.is("order")) {
            leftOut.add(old.register() + ": members that have not run this order will not run it");
        } else if (old.register().equals(new Register("directive", "core"))) {
            leftOut.add(old.register() + ": it names a core of format 1");
        } else {
            long expires = old.expires() - old.issued() > FOREVER.toMillis() ? 0 : old.expires();
            register(old).ifPresent(register -> add(register, old.sequence(), old.issued(), expires, old.body()));
        }
    }

    /// The new network knows a member's first and present key alone, so its latest role decisions move to the present.
    private Optional<Register> register(Format1Statement old) {
        if (!old.is(ROLE_DECISIONS)) {
            return Optional.of(old.register());
        }
        for (PeerId member : book.members()) {
            List<Register> registers = book.keys(member).stream()
                    .map(key -> new Register(ROLE_DECISIONS, key.toString()))
                    .toList();
            if (registers.contains(old.register())) {
                return registers.stream()
                        .filter(register -> book.find(register).isPresent())
                        .findFirst()
                        .filter(old.register()::equals)
                        .map(latest -> registers.getFirst());
            }
        }
        return Optional.of(old.register());
    }

    private void add(Register register, long sequence, long said, long expires, byte[] body) {
        try {
            statements.add(Document.statement(StatementDocument.of(
                            genesis.hash(),
                            register,
                            0,
                            genesis.content().charter().hash(),
                            Math.clamp(sequence, 1, Integer.MAX_VALUE),
                            said,
                            expires,
                            body)
                    .toBytes()));
        } catch (IllegalArgumentException e) {
            leftOut.add(register + ": " + e.getMessage());
        }
    }

    /// Signs all documents of the new network.
    ///
    /// @throws IdentityException INVALID if one of them would not be in effect
    DocumentStore sign() throws IdentityException {
        var store = new DocumentStore(genesis, signer.check());
        NextCharter next = NextCharter.after(store, 1, now)
                .standing(statements.stream().map(Document::hash).collect(Collectors.toSet()));
        Document<Charter> charter = next.charter();
        List<Signature> signatures = new ArrayList<>(List.of(signer.sign(SigningInput.CHARTER, charter.hash())));
        for (String code : codes) {
            signatures.add(RecoveryKey.of(code).sign(SigningInput.CHARTER, charter.hash()));
        }
        store.offer(new Item.OfCharter(Signed.of(charter.bytes(), signatures)).toBytes(), Sender.DISK, now);
        next.lists().forEach(list -> store.offer(new Item.OfRoot(list).toBytes(), Sender.DISK, now));
        for (Document<StatementDocument> statement : statements) {
            var signed = Signed.of(statement.bytes(), List.of(signer.sign(SigningInput.STATEMENT, statement.hash())));
            Outcome outcome = store.offer(new Item.OfStatement(signed).toBytes(), Sender.DISK, now);
            if (store.holding().holds(statement.content().register()).isEmpty()) {
                throw new IdentityException(
                        Kind.INVALID,
                        "The %s would not be in effect after the upgrade (%s). Nothing was changed."
                                .formatted(statement.content().register(), outcome));
            }
        }
        return store;
    }

    List<String> codes() {
        return List.copyOf(codes);
    }

    /// What the new network does not have, each with the reason.
    List<String> leftOut() {
        return List.copyOf(leftOut);
    }
}
