package network.mycelium.libp2p.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import network.mycelium.files.AtomicFiles;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.provider.peers.KnownAddress;
import network.mycelium.libp2p.provider.peers.KnownAddress.Source;
import network.mycelium.libp2p.provider.peers.PeerBook;

/// Stores previously connected peers in a text file, one per line: `ID SECONDS ADDRESS...`. An address that did not
/// come from the peer itself is prefixed with its source and expiry: `others@SECONDS`. An invalid line loses only that
/// peer. Thread-safe.
final class PeerFile implements AutoCloseable {
    private static final Logger LOG = System.getLogger(PeerFile.class.getName());
    private static final int MAX_PEERS = 1000;

    /// What comes within that time is written together.
    private static final Duration GATHER = Duration.ofSeconds(1);

    private final Path file;
    private final PeerBook book;
    /// Waits to write; null while there is nothing to write. Guarded by this.
    private Thread writer;

    private boolean closed;

    PeerFile(Path file, PeerBook book) {
        this.file = file;
        this.book = book;
    }

    void read() throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        List<String> lines = Files.readAllLines(file);
        for (String line : lines.subList(0, Math.min(lines.size(), MAX_PEERS))) {
            try {
                String[] words = line.split(" ");
                PeerId peer = PeerId.parse(words[0]);
                List<KnownAddress> addresses =
                        Arrays.stream(words).skip(2).map(PeerFile::parse).toList();
                book.restore(peer, addresses, seconds(words[1]));
            } catch (IllegalArgumentException | DateTimeException | ArrayIndexOutOfBoundsException e) {
                LOG.log(Level.WARNING, "a line of {0} is skipped: {1}", file, e.getMessage());
            }
        }
    }

    private static KnownAddress parse(String word) {
        int slash = Math.max(0, word.indexOf('/'));
        Multiaddr address = Multiaddr.parse(word.substring(slash));
        if (slash == 0) {
            return new KnownAddress(address, Source.PEER, Instant.MAX);
        }
        String[] origin = word.substring(0, slash).split("@", 2);
        return new KnownAddress(address, Source.valueOf(origin[0].toUpperCase(Locale.ROOT)), seconds(origin[1]));
    }

    private static String text(KnownAddress one) {
        return one.source() == Source.PEER
                ? one.address().toString()
                : "%s@%d%s"
                        .formatted(
                                one.source().name().toLowerCase(Locale.ROOT),
                                one.until().getEpochSecond(),
                                one.address());
    }

    private static Instant seconds(String text) {
        return Instant.ofEpochSecond(Long.parseLong(text));
    }

    /// So that a node which is killed still knows them.
    synchronized void writeSoon() {
        if (writer == null && !closed) {
            writer = Thread.ofVirtual().name("libp2p-peers").start(() -> {
                try {
                    Thread.sleep(GATHER);
                } catch (InterruptedException e) {
                    return;
                }
                synchronized (this) {
                    writer = null;
                    if (!closed) {
                        write();
                    }
                }
            });
        }
    }

    /// Writes what is known now, and nothing after that.
    @Override
    public synchronized void close() {
        closed = true;
        if (writer != null) {
            writer.interrupt();
        }
        write();
    }

    private void write() {
        var text = new StringBuilder();
        book.all().stream()
                .filter(peer -> peer.seen().isAfter(Instant.EPOCH))
                .sorted(Comparator.comparing(PeerInfo::seen).reversed())
                .limit(MAX_PEERS)
                .forEach(peer -> {
                    text.append(peer.id()).append(' ').append(peer.seen().getEpochSecond());
                    book.addresses(peer.id()).forEach(one -> text.append(' ').append(text(one)));
                    text.append('\n');
                });
        try {
            AtomicFiles.write(file, text);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the known peers cannot be saved: " + e.getMessage(), e);
        }
    }
}
