package network.mycelium.identity.provider.seed;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SeedSpores.Content;
import network.mycelium.identity.SeedSpores.SeedSpore;
import network.mycelium.identity.SeedSpores.Whereabouts;
import network.mycelium.identity.core.seed.SeedDocument;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.node.command.Access;

/// Which seed spores this node believes. It keeps the newest over a restart: no older one is believed after it,
/// and its addresses are there when no place is reached. Thread-safe.
final class TrustedSeeds {
    private static final Logger LOG = System.getLogger(TrustedSeeds.class.getName());

    private final Path file;
    private final NetworkIdentity identity;
    private final Envelopes envelopes;
    private final InstantSource clock;
    private Optional<SignedSeed> newest = Optional.empty();

    /// @param file where the newest is kept
    TrustedSeeds(Path file, NetworkIdentity identity, Envelopes envelopes, InstantSource clock) {
        this.file = file;
        this.identity = identity;
        this.envelopes = envelopes;
        this.clock = clock;
        if (Files.exists(file)) {
            try {
                SeedText text = SeedText.parse(Files.readString(file));
                newest = Optional.of(SignedSeed.open(envelopes, text.envelope().orElseThrow()));
            } catch (IOException | IdentityException | RuntimeException e) {
                LOG.log(Level.WARNING, "{0} is damaged, and dropped: {1}", file, e.getMessage());
            }
        }
    }

    Hash network() throws IdentityException {
        return Hash.parse(identity.network()
                .map(Network::id)
                .orElseThrow(() -> new IdentityException(Kind.STATE, "This node no longer belongs to a network.")));
    }

    Optional<SeedSpore> newest() {
        return believed().map(seed -> view(seed, true));
    }

    /// Unless its signer lost the right to speak since: then the next one may be older.
    private synchronized Optional<SignedSeed> believed() {
        return newest.filter(seed ->
                identity.member(seed.signer()).filter(m -> speaks(m, seed)).isPresent());
    }

    private static boolean maySign(Member member) {
        return member.hasAccess(Access.STANDARD);
    }

    /// The highest that this node ever believed in, also if the signer has lost its word since.
    synchronized long epoch() {
        return newest.map(seed -> seed.document().epoch()).orElse(0L);
    }

    /// By the key that it has now, and with a certificate that holds.
    private boolean speaks(Member member, SignedSeed seed) {
        return maySign(member)
                && member.peer().equals(seed.signer())
                && member.expires().isAfter(clock.instant());
    }

    /// Checks the signature, whose it is, and that it is not older than what is known.
    ///
    /// @param place where it was, for the message
    synchronized SeedSpore judge(URI place, byte[] envelope) throws IdentityException {
        SignedSeed seed = SignedSeed.open(envelopes, envelope).of(network());
        Optional<Member> signer = identity.member(seed.signer());
        if (signer.isPresent() && !maySign(signer.get())) {
            throw refused(
                    place,
                    "its signer %s is not authorised".formatted(signer.get().name()));
        }
        if (signer.filter(member -> speaks(member, seed)).isEmpty()) {
            return view(seed, false);
        }
        Optional<SignedSeed> before = believed();
        if (before.filter(seed::isOlderThan).isPresent()) {
            throw refused(
                    place,
                    "it is older than one that this node saw: %s, not %s"
                            .formatted(age(seed), age(before.orElseThrow())));
        }
        if (!before.equals(Optional.of(seed))) {
            newest = Optional.of(seed);
            keep(envelope);
        }
        return view(seed, true);
    }

    private static String age(SignedSeed seed) {
        return "version %d of epoch %d"
                .formatted(seed.document().version(), seed.document().epoch());
    }

    static IdentityException refused(URI place, String why) {
        return new IdentityException(Kind.INVALID, "The seed spore at %s is refused: %s.".formatted(place, why));
    }

    private void keep(byte[] envelope) {
        try {
            AtomicFiles.write(file, new SeedText(Optional.of(envelope), Optional.empty()).toString());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the newest seed spore cannot be stored: {0}", e.toString());
        }
    }

    private static SeedSpore view(SignedSeed seed, boolean trusted) {
        SeedDocument document = seed.document();
        List<Whereabouts> backbone = document.backbone().stream()
                .map(one -> new Whereabouts(one.peer(), SignedSeed.understood(one), Instant.ofEpochMilli(one.seen())))
                .toList();
        return new SeedSpore(
                new Content(backbone, document.epoch(), document.holder()),
                document.version(),
                Instant.ofEpochMilli(document.made()),
                seed.signer(),
                trusted);
    }
}
