package network.mycelium.federation.provider.agreement;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Answer;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.Offer;
import network.mycelium.federation.core.Side;
import network.mycelium.federation.core.Terms;
import network.mycelium.federation.core.Token;
import network.mycelium.identity.IdentityException;
import network.mycelium.libp2p.Envelopes;

/// The three steps of an agreement: offer, accept and confirm. Each method throws [IllegalArgumentException] for input
/// that it refuses. Thread-safe.
public final class Negotiation {
    /// How long an offer can be accepted and confirmed. A statement outlives its agreement by more than this.
    public static final Duration OFFER_LIFE = Duration.ofDays(7);

    private static final String DOMAIN = "mycelium-federation-offer";
    private static final int NONCE_BYTES = 16;

    /// The result of [#accept].
    public record Accepted(Agreement agreement, String answer) {}

    private final HomeNetwork home;
    private final Envelopes envelopes;
    private final InstantSource clock;
    private final AgreementReader reader;
    private final AgreementSigner signer;

    public Negotiation(
            HomeNetwork home,
            Envelopes envelopes,
            InstantSource clock,
            AgreementReader reader,
            AgreementSigner signer) {
        this.home = home;
        this.envelopes = envelopes;
        this.clock = clock;
        this.reader = reader;
        this.signer = signer;
    }

    /// Returns the offer's text. Only the audit log records it.
    public String offer(Choices choices, Terms terms) throws IdentityException, IOException {
        if (!home.operators().contains(envelopes.self())) {
            throw new IdentityException(
                    IdentityException.Kind.DENIED,
                    "This node cannot make an offer: it is not an operator (`network charter`).");
        }
        requireOpen(reader.read());
        byte[] nonce = new byte[NONCE_BYTES];
        new SecureRandom().nextBytes(nonce);
        var offer = new Offer(
                side(choices, List.of()),
                home.network().name(),
                HexFormat.of().formatHex(nonce),
                terms,
                choices.limits(),
                choices.life(),
                clock.instant().plus(OFFER_LIFE));
        home.audit(
                "offer",
                "offer %s, level %s, exports %s"
                        .formatted(offer.nonce(), choices.level().text(), choices.exports()));
        return Token.OFFER.encode(envelopes.seal(DOMAIN, new byte[0], offer.toBytes()));
    }

    /// Reads an offer's text, and signs nothing.
    public Offer read(String text) {
        return current(open(Token.OFFER.decode(text)));
    }

    /// Signs this network's half. Repeating it signs nothing and gives the answer again, in case that was lost.
    public synchronized Accepted accept(String text, String name, Choices choices)
            throws IdentityException, IOException {
        Offer offer = read(text);
        Optional<Agreement> signed = reader.read().halves().stream()
                .filter(one -> !one.revoked()
                        && one.nonce().equals(offer.nonce())
                        && one.partner().equals(offer.side().network())
                        && one.name().equals(name)
                        && one.own().level() == choices.level()
                        && Set.copyOf(one.own().exports()).equals(Set.copyOf(choices.exports())))
                .findFirst();
        Agreement half =
                signed.isPresent() ? signed.get() : sign("accept", offer, offer.side(), name, choices, List.of());
        var answer =
                new Answer(Token.OFFER.decode(text), half.own(), home.network().name());
        return new Accepted(half, Token.ANSWER.encode(answer.toBytes()));
    }

    /// Signs this network's half, with the choices of the offer that the answer contains.
    public synchronized Agreement confirm(String text, String name) throws IdentityException, IOException {
        Answer answer = Answer.parse(Token.ANSWER.decode(text));
        Envelopes.Opened opened = open(answer.offer());
        Offer offer = current(opened);
        if (!offer.side().network().equals(home.network().id())
                || !home.operators().contains(opened.signer())) {
            throw new IllegalArgumentException(
                    "Invalid answer: its offer was not made by a present operator of this network. Confirm it in the network that made the offer.");
        }
        Side own = offer.side();
        var choices = new Choices(own.level(), own.exports(), offer.limits(), offer.life());
        return sign("confirm", offer, answer.side(), name, choices, own.bridges());
    }

    private Envelopes.Opened open(byte[] envelope) {
        try {
            return envelopes.open(DOMAIN, envelope);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Invalid offer: its signature does not match its content.", e);
        }
    }

    private Offer current(Envelopes.Opened opened) {
        Offer offer = Offer.parse(opened.payload());
        if (!clock.instant().isBefore(offer.expires())) {
            throw new IllegalArgumentException(
                    "The offer expired at %s. Start again with `federation offer`.".formatted(offer.expires()));
        }
        return offer;
    }

    private Agreement sign(
            String step, Offer offer, Side partner, String name, Choices choices, List<BridgeEntry> offered)
            throws IdentityException, IOException {
        Agreements agreements = reader.read();
        requireOpen(agreements);
        Optional<OwnAgreement> before =
                Optional.ofNullable(agreements.approved().get(partner.network()));
        requireFree(agreements, offer, partner.network(), Names.label("network name", name));
        List<String> used = new ArrayList<>();
        before.ifPresent(old -> {
            used.add(old.agreement().nonce());
            used.addAll(old.agreement().usedNonces());
        });
        var half = new Agreement(
                side(choices, offered),
                partner.network(),
                name,
                offer.nonce(),
                partner.bridges(),
                offer.terms(),
                choices.limits(),
                clock.instant().plus(choices.life()),
                0,
                false,
                used,
                clock.instant());
        signer.publish(step, half, before);
        return half;
    }

    private void requireFree(Agreements agreements, Offer offer, String partner, String name) {
        if (partner.equals(home.network().id())) {
            throw new IllegalArgumentException("A network cannot make an agreement with itself.");
        }
        List<Agreement> halves = agreements.halves();
        if (halves.stream()
                .anyMatch(half ->
                        half.nonce().equals(offer.nonce()) || half.usedNonces().contains(offer.nonce()))) {
            throw new IllegalArgumentException("The offer was already used. Start again with `federation offer`.");
        }
        OwnAgreement present = agreements.approved().get(partner);
        if (present != null && !present.agreement().revoked()) {
            throw new IllegalArgumentException(
                    "This network has an agreement with %s already. Update or revoke it.".formatted(present.name()));
        }
        List<Agreement> others = halves.stream()
                .filter(half -> !half.revoked() && !half.partner().equals(partner))
                .toList();
        if (others.stream().anyMatch(half -> half.name().equals(name))) {
            throw new IllegalArgumentException("Another agreement has the name %s. Choose another.".formatted(name));
        }
        if (others.stream().map(Agreement::partner).distinct().count() >= Agreement.MAX) {
            throw new IllegalArgumentException(
                    "A network has at most %d agreements. Revoke one first.".formatted(Agreement.MAX));
        }
    }

    private static void requireOpen(Agreements agreements) {
        if (agreements.isolation().mode() == Isolation.Mode.STRICT) {
            throw new IllegalArgumentException(
                    "The isolation mode strict allows no agreements. Run `federation isolation controlled`.");
        }
    }

    private Side side(Choices choices, List<BridgeEntry> known) throws IOException {
        Choices.check(choices.level(), choices.exports());
        return new Side(home.network().id(), choices.level(), choices.exports(), signer.bridges(known));
    }
}
