package network.mycelium.federation.provider.agreement;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.Export;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.Level;
import network.mycelium.federation.core.Limits;
import network.mycelium.federation.core.Side;
import network.mycelium.federation.core.Suspension;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;

/// Signs changes to this network's agreements. The charter decides when each takes effect. Thread-safe.
public final class AgreementSigner {
    /// A statement outlives its agreement, so that it can be renewed and its offer stays used.
    private static final Duration AFTERLIFE = Duration.ofDays(30);

    private static final Duration FOREVER = Duration.ofDays(36_500);

    /// Asks a bridge for its key and addresses.
    public interface BridgeSurvey {
        BridgeEntry entry(PeerId member) throws IOException;
    }

    private final HomeNetwork home;
    private final Statements statements;
    private final Envelopes envelopes;
    private final Predicate<PeerId> isBridge;
    private final InstantSource clock;
    private final BridgeSurvey survey;

    public AgreementSigner(
            HomeNetwork home,
            Statements statements,
            Envelopes envelopes,
            Predicate<PeerId> isBridge,
            InstantSource clock,
            BridgeSurvey survey) {
        this.home = home;
        this.statements = statements;
        this.envelopes = envelopes;
        this.isBridge = isBridge;
        this.clock = clock;
        this.survey = survey;
    }

    /// The entries of the members with the role. One that does not respond keeps its known entry, or is left out.
    ///
    /// @throws IOException if that leaves none
    List<BridgeEntry> bridges(List<BridgeEntry> known) throws IOException {
        List<BridgeEntry> entries = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (Member member : home.identity().members()) {
            Optional<BridgeEntry> before = known.stream()
                    .filter(entry -> entry.member().equals(member.peer()))
                    .findFirst();
            if (!member.revoked() && isBridge.test(member.peer())) {
                try {
                    entries.add(survey.entry(member.peer()));
                } catch (IOException e) {
                    before.ifPresent(entries::add);
                    failures.add("%s: %s".formatted(member.name(), e.getMessage()));
                }
            }
        }
        if (entries.isEmpty()) {
            throw new IOException(
                    failures.isEmpty()
                            ? "This network has no bridge. Choose one with `network promote NODE bridge`."
                            : "No bridge responds (%s). Run `network direct federation`."
                                    .formatted(String.join("; ", failures)));
        }
        return entries;
    }

    /// Also lists the present bridges.
    public void update(OwnAgreement own, Level level, List<Export> exports, Limits limits)
            throws IdentityException, IOException {
        publish("update", changed(own, level, exports, limits), Optional.of(own));
    }

    /// Also lists the present bridges. A suspension stays.
    public Instant renew(OwnAgreement own, Duration life) throws IdentityException, IOException {
        Side side = own.agreement().own();
        Agreement next = changed(
                        own, side.level(), side.exports(), own.agreement().limits())
                .expiring(clock.instant().plus(life));
        publish("renew", next, Optional.of(own));
        return next.expires();
    }

    private Agreement changed(OwnAgreement own, Level level, List<Export> exports, Limits limits) throws IOException {
        Agreement present = unrevoked(own);
        Side side = present.own();
        return present.with(new Side(side.network(), level, exports, bridges(side.bridges())), limits);
    }

    public void suspend(OwnAgreement own) throws IdentityException {
        if (!home.operators().contains(envelopes.self())) {
            throw new IdentityException(
                    IdentityException.Kind.DENIED,
                    "This node cannot suspend an agreement: it is not an operator (`network charter`).");
        }
        byte[] body = unrevoked(own).suspension().toBytes();
        statements.publish(Suspension.KIND, own.partner(), body, FOREVER);
        home.audit("suspend", describe(own.agreement()));
    }

    public void resume(OwnAgreement own) throws IdentityException {
        Agreement present = unrevoked(own);
        if (own.state() != OwnAgreement.State.SUSPENDED) {
            throw new IllegalArgumentException(
                    "This network has not suspended the agreement with %s.".formatted(own.name()));
        }
        publish("resume", present.resumed(), Optional.of(own));
    }

    /// While the revocation awaits approval, an operator's node suspends the agreement.
    ///
    /// @return whether the agreement has stopped
    public boolean revoke(OwnAgreement own) throws IdentityException {
        publish("revoke", unrevoked(own).asRevoked(), Optional.of(own));
        boolean isRevoked = statements
                .find(Agreement.KIND, own.partner())
                .filter(now -> !now.isSame(own.statement()))
                .isPresent();
        if (isRevoked || own.state() == OwnAgreement.State.SUSPENDED) {
            return true;
        }
        boolean isOperator = home.operators().contains(envelopes.self());
        if (isOperator) {
            suspend(own);
        }
        return isOperator;
    }

    public void isolate(Isolation isolation) throws IdentityException {
        statements.publish(Agreement.KIND, Isolation.KEY, isolation.toBytes(), FOREVER);
        home.audit("isolation", "%s, exports %s".formatted(isolation.mode().text(), isolation.exports()));
    }

    void publish(String step, Agreement next, Optional<OwnAgreement> read) throws IdentityException {
        Duration left = Duration.between(clock.instant(), next.expires());
        Duration life = next.revoked() || left.isNegative() ? AFTERLIFE : left.plus(AFTERLIFE);
        statements.publish(
                Agreement.KIND,
                next.partner(),
                next.revisedAt(clock.instant()).toBytes(),
                life,
                read.map(OwnAgreement::statement));
        home.audit(step, describe(next));
    }

    private static Agreement unrevoked(OwnAgreement own) {
        if (own.agreement().revoked()) {
            throw new IllegalArgumentException(
                    "The agreement with %s is revoked. Start again with `federation offer`.".formatted(own.name()));
        }
        return own.agreement();
    }

    private static String describe(Agreement half) {
        return "%s (%s), offer %s, level %s, exports %s"
                .formatted(
                        half.name(),
                        half.partner(),
                        half.nonce(),
                        half.own().level().text(),
                        half.own().exports());
    }
}
