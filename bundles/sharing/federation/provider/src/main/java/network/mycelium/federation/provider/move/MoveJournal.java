package network.mycelium.federation.provider.move;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.mycelium.federation.core.WireMessage;
import network.mycelium.files.AtomicFiles;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoWriter;

/// The move in progress, in `state/move`. The launcher sets that file aside with the former network's data.
record MoveJournal(Path file) {
    private static final int FORMAT = 1;
    private static final long MAX_SECONDS = 253_402_300_799L;

    /// @param name in the new network; empty for the default
    /// @param force whether the node moves although something cannot leave it
    /// @param deadline for the drain
    record Request(String ticket, String name, boolean force, Duration deadline) {}

    /// @param node the peer ID, so that the data that was set aside does not continue the move with another key
    /// @param archive the name of the directory in `former/`
    /// @param maintenance the end of the maintenance that the node was in before
    /// @param admitted whether the new network has admitted the node. From then on, the move cannot fail back
    record Entry(PeerId node, Request request, String archive, Optional<Instant> maintenance, boolean admitted) {
        Entry asAdmitted() {
            return new Entry(node, request, archive, maintenance, true);
        }
    }

    Optional<Entry> read() throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            var in = new WireMessage(Files.readAllBytes(file));
            if (in.integer(1) != FORMAT) {
                throw new IllegalArgumentException("its format is not " + FORMAT);
            }
            var request =
                    new Request(in.text(3), in.text(4), in.flag(5), Duration.ofSeconds(in.number(6, MAX_SECONDS)));
            Optional<Instant> maintenance = Optional.of(in.number(8, MAX_SECONDS))
                    .filter(end -> end > 0)
                    .map(Instant::ofEpochSecond);
            return Optional.of(new Entry(PeerId.parse(in.text(2)), request, in.text(7), maintenance, in.flag(9)));
        } catch (IllegalArgumentException e) {
            throw new IOException("%s is damaged: %s".formatted(file, e.getMessage()), e);
        }
    }

    void write(Entry entry) throws IOException {
        Request request = entry.request();
        AtomicFiles.writePrivate(
                file,
                new ProtoWriter()
                        .varint(1, FORMAT)
                        .text(2, entry.node().toString())
                        .text(3, request.ticket())
                        .text(4, request.name())
                        .varint(5, request.force() ? 1 : 0)
                        .varint(6, Math.min(request.deadline().toSeconds(), MAX_SECONDS))
                        .text(7, entry.archive())
                        .varint(
                                8,
                                entry.maintenance().map(Instant::getEpochSecond).orElse(0L))
                        .varint(9, entry.admitted() ? 1 : 0)
                        .toBytes());
    }

    void delete() throws IOException {
        AtomicFiles.delete(file);
    }
}
