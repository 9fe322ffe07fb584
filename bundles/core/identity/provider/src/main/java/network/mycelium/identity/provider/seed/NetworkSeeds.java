package network.mycelium.identity.provider.seed;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.seed.SeedDocument;
import network.mycelium.identity.core.seed.SeedPlaces;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.seed.SeedLocation.Found;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The seed spores of the network that this node belongs to.
@Component
public final class NetworkSeeds implements SeedSpores {
    private static final Logger LOG = System.getLogger(NetworkSeeds.class.getName());
    private static final Duration FOREVER = Duration.ofDays(100 * 365);
    private static final int ATTEMPTS = 6;
    private static final int MAX_PAUSE_MILLIS = 600;

    private final Statements statements;
    private final Charters charters;
    private final Envelopes envelopes;
    private final Host host;
    private final InstantSource clock;
    private final TrustedSeeds trusted;

    @Activate
    public NetworkSeeds(
            BundleContext context,
            @Reference NetworkIdentity identity,
            @Reference Statements statements,
            @Reference Charters charters,
            @Reference Envelopes envelopes,
            @Reference Host host) {
        this(
                Path.of(context.getProperty("mycelium.home"), "state", "network", "seed"),
                identity,
                statements,
                charters,
                envelopes,
                host,
                InstantSource.system());
    }

    public NetworkSeeds(
            Path memory,
            NetworkIdentity identity,
            Statements statements,
            Charters charters,
            Envelopes envelopes,
            Host host,
            InstantSource clock) {
        this.statements = statements;
        this.charters = charters;
        this.envelopes = envelopes;
        this.host = host;
        this.clock = clock;
        this.trusted = new TrustedSeeds(memory, identity, envelopes, clock);
    }

    @Override
    public List<URI> places() {
        try {
            return statements
                    .find(SeedPlaces.KIND, SeedPlaces.KEY)
                    .map(said -> SeedPlaces.parse(said.body()).places())
                    .orElse(List.of());
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "the list of seed spore locations is invalid: {0}", e.getMessage());
            return List.of();
        }
    }

    @Override
    public Statement keepAt(List<URI> places) throws IdentityException {
        try {
            return statements.publish(SeedPlaces.KIND, SeedPlaces.KEY, new SeedPlaces(places).toBytes(), FOREVER);
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, e.getMessage() + ".", e);
        }
    }

    @Override
    public Optional<SeedSpore> newest() {
        return trusted.newest();
    }

    @Override
    public Optional<SeedSpore> read(URI place) throws IdentityException {
        Optional<byte[]> envelope = text(place, find(place, at(place, ""))).flatMap(SeedText::envelope);
        return envelope.isEmpty() ? Optional.empty() : Optional.of(trusted.judge(place, envelope.get()));
    }

    private static SeedLocation at(URI place, String authorization) throws IdentityException {
        try {
            return SeedLocation.of(place, authorization);
        } catch (IllegalArgumentException e) {
            throw new IdentityException(
                    Kind.INVALID, "%s is not a valid location on this host: %s.".formatted(place, e.getMessage()), e);
        }
    }

    private static Found find(URI place, SeedLocation at) throws IdentityException {
        try {
            return at.read();
        } catch (IOException e) {
            throw unreachable(place, e);
        }
    }

    private static IdentityException unreachable(URI place, IOException e) {
        return new IdentityException(
                Kind.UNREACHABLE, "The seed spore at %s is unreachable: %s.".formatted(place, e.getMessage()), e);
    }

    private static Optional<SeedText> text(URI place, Found found) throws IdentityException {
        try {
            return found.text().map(SeedText::parse);
        } catch (IllegalArgumentException e) {
            throw TrustedSeeds.refused(place, e.getMessage());
        }
    }

    @Override
    public Optional<SeedSpore> write(
            URI place, String authorization, Function<Optional<SeedSpore>, Optional<Content>> change)
            throws IdentityException {
        return write(place, authorization, change, Optional.empty());
    }

    @Override
    public void offer(URI place, String authorization, String ticket) throws IdentityException {
        var self = new Whereabouts(envelopes.self(), host.addresses(), clock.instant());
        write(
                place,
                authorization,
                before -> Optional.of(before.map(SeedSpore::content)
                        .orElseGet(() -> new Content(List.of(self), 0, Optional.empty()))),
                Optional.of(ticket));
    }

    private Optional<SeedSpore> write(
            URI place,
            String authorization,
            Function<Optional<SeedSpore>, Optional<Content>> change,
            Optional<String> ticket)
            throws IdentityException {
        SeedLocation at = at(place, authorization);
        for (int i = 0; i < ATTEMPTS; i++) {
            Found found = find(place, at);
            Optional<SeedText> there = text(place, found);
            Known known = known(place, there.flatMap(SeedText::envelope));
            Optional<SeedSpore> before = known.newest;
            Optional<Content> content = change.apply(before)
                    .or(() -> before.filter(newest -> !known.isThere).map(SeedSpore::content));
            if (content.isEmpty()) {
                return before;
            }
            byte[] next = SignedSeed.seal(envelopes, document(before, content.get()));
            String text = new SeedText(Optional.of(next), ticket.or(() -> there.flatMap(SeedText::ticket))).toString();
            try {
                if (before.isPresent()
                        && before.get().content().epoch() != content.get().epoch()) {
                    at.checkExclusive(found);
                }
                if (at.replace(found, text)) {
                    return Optional.of(trusted.judge(place, next));
                }
            } catch (IOException e) {
                throw unreachable(place, e);
            }
            LockSupport.parkNanos(Duration.ofMillis(ThreadLocalRandom.current().nextInt(MAX_PAUSE_MILLIS))
                    .toNanos());
        }
        throw new IdentityException(
                Kind.STATE, "Other nodes keep changing the seed spore at %s; try again later.".formatted(place));
    }

    /// What the next one follows.
    ///
    /// @param isThere false if the place has none, or one that is older, damaged or a stranger's
    private record Known(Optional<SeedSpore> newest, boolean isThere) {}

    private Known known(URI place, Optional<byte[]> envelope) throws IdentityException {
        if (envelope.isPresent()) {
            Optional<SignedSeed> ours = ours(place, envelope.get());
            try {
                SeedSpore there = trusted.judge(place, envelope.get());
                if (there.trusted()) {
                    return new Known(Optional.of(there), true);
                }
                checkReplaceable(place, ours);
                replaceStrangers(place, there.signer());
            } catch (IdentityException e) {
                if (e.kind() != Kind.INVALID) {
                    throw e;
                }
                checkReplaceable(place, ours);
                LOG.log(Level.INFO, "{0} It is replaced.", e.getMessage());
            }
        }
        return new Known(newest(), false);
    }

    /// @return empty if it cannot be read
    /// @throws IdentityException if it is another network's
    private Optional<SignedSeed> ours(URI place, byte[] envelope) throws IdentityException {
        SignedSeed seed;
        try {
            seed = SignedSeed.open(envelopes, envelope);
        } catch (IdentityException e) {
            LOG.log(Level.DEBUG, "{0}: {1}", place, e.getMessage());
            return Optional.empty();
        }
        return Optional.of(seed.of(trusted.network()));
    }

    /// A seed spore that this node cannot verify may have given another partition the right to continue.
    private void checkReplaceable(URI place, Optional<SignedSeed> there) throws IdentityException {
        boolean older = there.isPresent() && there.get().document().epoch() <= trusted.epoch();
        if (SeedSpores.isShared(place) && !older) {
            throw new IdentityException(
                    Kind.STATE,
                    ("The seed spore at %s %s. It is not replaced, because another partition of the"
                                    + " network may rely on it. Delete it if none does.")
                            .formatted(
                                    place,
                                    there.isPresent()
                                            ? "has a later epoch than this node knows, and an untrusted signer"
                                            : "cannot be read"));
        }
    }

    private void replaceStrangers(URI place, PeerId signer) throws IdentityException {
        if (host.connections().isEmpty()) {
            throw new IdentityException(
                    Kind.STATE,
                    ("%s, which signed the seed spore at %s, is unknown to this node. This node may be out"
                                            + " of date,")
                                    .formatted(signer, place)
                            + " so it writes nothing before it is connected.");
        }
        LOG.log(Level.WARNING, "{0} is not a member; its seed spore at {1} is replaced", signer, place);
    }

    private SeedDocument document(Optional<SeedSpore> before, Content content) throws IdentityException {
        Charters.Charter charter = charters.present();
        try {
            return new SeedDocument(
                    SeedDocument.tag(trusted.network()),
                    before.map(SeedSpore::version).orElse(0L) + 1,
                    clock.millis(),
                    new Pin(charter.version(), Hash.parse(charter.hash())),
                    content.backbone().stream().map(NetworkSeeds::written).toList(),
                    content.epoch(),
                    content.holder());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, e.getMessage() + ".", e);
        }
    }

    private static SeedDocument.Whereabouts written(Whereabouts member) {
        return new SeedDocument.Whereabouts(
                member.peer(),
                member.addresses().stream()
                        .map(address -> address.withoutPeer().toString())
                        .filter(address -> address.length() <= SeedDocument.Whereabouts.MAX_ADDRESS)
                        .distinct()
                        .limit(SeedDocument.Whereabouts.MAX_ADDRESSES)
                        .toList(),
                member.seen().toEpochMilli());
    }
}
