package network.mycelium.bft.provider.epoch;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;

/// Gives other members that with which an epoch began, and asks them for it. Thread-safe.
final class EndingExchange implements AutoCloseable {
    private static final String PROTOCOL = "/mycelium/bft/beginning/1.0.0";
    private static final int MAX_PART = 2 << 20;
    private static final int MAX_PARTS = 128;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Logger LOG = System.getLogger(EndingExchange.class.getName());

    private final Host host;
    private final AutoCloseable offer;

    /// @param admitted who may read the ledger
    /// @param known what this node has of an epoch
    EndingExchange(Host host, Predicate<PeerId> admitted, Function<Hash, Optional<Ending>> known) {
        this.host = host;
        this.offer = host.handle(PROTOCOL, stream -> {
            if (!admitted.test(stream.peer())) {
                throw new IOException(stream.peer() + " is refused: reading the ledger requires read-only access");
            }
            answer(stream, known);
        });
    }

    private static void answer(Stream stream, Function<Hash, Optional<Ending>> known) throws IOException {
        stream.timeout(TIMEOUT);
        Hash epoch;
        try {
            epoch = Hash.of(Delimited.read(stream.input(), Hash.SIZE));
        } catch (IllegalArgumentException e) {
            throw new IOException("The peer requested an invalid epoch: " + e.getMessage(), e);
        }
        for (byte[] part : known.apply(epoch).map(Ending::encode).orElse(List.of())) {
            Delimited.write(stream, part);
        }
    }

    /// Empty if this member does not have it, or cannot be reached. What comes is not checked yet.
    Optional<Ending> ask(PeerId member, Hash epoch) {
        try (Stream stream = host.open(member, PROTOCOL)) {
            stream.timeout(TIMEOUT);
            Delimited.write(stream, epoch.bytes());
            List<byte[]> parts = new ArrayList<>();
            for (byte[] part = Delimited.readOrEnd(stream.input(), MAX_PART);
                    part != null && parts.size() < MAX_PARTS;
                    part = Delimited.readOrEnd(stream.input(), MAX_PART)) {
                parts.add(part);
            }
            return Ending.decode(parts);
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "{0} did not send the initial state of an epoch: {1}", member, e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void close() throws Exception {
        offer.close();
    }
}
