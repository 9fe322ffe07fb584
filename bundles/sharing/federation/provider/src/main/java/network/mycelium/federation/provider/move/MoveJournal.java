package network.mycelium.federation.provider.move;

import static network.mycelium.support.protobuf.ProtoValues.bounded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.mycelium.federation.core.Parsers;
import network.mycelium.federation.core.proto.Wire;
import network.mycelium.files.AtomicFiles;
import network.mycelium.libp2p.PeerId;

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
            Wire.MoveJournal in = Parsers.MOVE_JOURNAL.parse(Files.readAllBytes(file));
            if (in.getFormat() != FORMAT) {
                throw new IllegalArgumentException("its format is not " + FORMAT);
            }
            var deadline = Duration.ofSeconds(bounded("deadline", in.getDeadlineSeconds(), MAX_SECONDS));
            var request = new Request(in.getTicket(), in.getName(), in.getForce(), deadline);
            long until = bounded("end of maintenance", in.getEarlierMaintenanceUntil(), MAX_SECONDS);
            Optional<Instant> maintenance = until == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(until));
            return Optional.of(
                    new Entry(PeerId.parse(in.getNode()), request, in.getArchive(), maintenance, in.getAdmitted()));
        } catch (IllegalArgumentException e) {
            throw new IOException("%s is damaged: %s".formatted(file, e.getMessage()), e);
        }
    }

    void write(Entry entry) throws IOException {
        Request request = entry.request();
        var out = Wire.MoveJournal.newBuilder()
                .setFormat(FORMAT)
                .setNode(entry.node().toString())
                .setTicket(request.ticket())
                .setName(request.name())
                .setForce(request.force())
                .setDeadlineSeconds(Math.min(request.deadline().toSeconds(), MAX_SECONDS))
                .setArchive(entry.archive())
                .setEarlierMaintenanceUntil(
                        entry.maintenance().map(Instant::getEpochSecond).orElse(0L))
                .setAdmitted(entry.admitted());
        AtomicFiles.writePrivate(file, out.build().toByteArray());
    }

    void delete() throws IOException {
        AtomicFiles.delete(file);
    }
}
