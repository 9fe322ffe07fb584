package network.mycelium.federation.provider.move;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.federation.provider.move.MoveJournal.Entry;
import network.mycelium.federation.provider.move.MoveJournal.Request;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.libp2p.PeerId;

/// The steps of a move. Until the new network has admitted the node, a failure puts the node back as it was. After
/// that, a failed step is repeated. For one thread at a time.
record MoveSteps(
        PeerId self,
        MoveJournal journal,
        FormerData data,
        MovingNode node,
        Destination destination,
        InstantSource clock,
        Pause pause) {
    private static final Duration POLL = Duration.ofMillis(250);

    /// How long the new network may be unreachable after the drain, as while a bridge fails over or restarts.
    private static final Duration ADMISSION = Duration.ofMinutes(1);

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /// The network that a ticket is for.
    interface Destination {
        /// @param dryRun only check the ticket
        /// @throws RefusedException if repeating the request would not help
        void redeem(Request request, boolean dryRun) throws IOException;
    }

    /// Waits between two attempts.
    interface Pause {
        void of(Duration length) throws InterruptedException;
    }

    /// The move has ended, and the node is a member of its network as before.
    static final class CancelledException extends IOException {
        private static final long serialVersionUID = 1L;

        CancelledException(String reason, Throwable cause) {
            super(reason + "\nThis node stays in its network.", cause);
        }
    }

    /// Checks the ticket, and records the move.
    ///
    /// @param network the ID of the present network
    Entry begin(Request request, String network) throws IOException {
        data.check();
        destination.redeem(request, true);
        String archive = network.substring(0, 12) + "-" + STAMP.format(clock.instant());
        var entry = new Entry(self, request, archive, node.maintenance(), false);
        journal.write(entry);
        return entry;
    }

    /// The move that a crash or a failure interrupted.
    Optional<Entry> interrupted() throws IOException {
        return journal.read().filter(entry -> entry.node().equals(self));
    }

    /// Runs the remaining steps, and restarts the node.
    ///
    /// @param stopping whether the node or the component is stopping. An interrupt then suspends the move, and
    ///     otherwise cancels it
    /// @throws CancelledException if the move has ended
    /// @throws IOException of another type if it has to be continued
    void finish(Entry entry, Consumer<String> progress, BooleanSupplier stopping)
            throws IOException, InterruptedException {
        if (!entry.admitted()) {
            try {
                drain(entry.request(), progress);
                redeem(entry.request());
                journal.write(entry.asAdmitted());
            } catch (IOException | InterruptedException e) {
                if (stopping.getAsBoolean()) {
                    throw e;
                }
                // An interrupted thread cannot write files.
                boolean interrupted = Thread.interrupted() || e instanceof InterruptedException;
                cancel(entry);
                throw new CancelledException(interrupted ? "The move was interrupted." : e.getMessage(), e);
            }
        }
        node.leaveFor(entry.request().ticket(), entry.request().name());
        node.unloadOthers();
        data.request(entry.archive());
        node.restart();
    }

    private void drain(Request request, Consumer<String> progress) throws IOException, InterruptedException {
        progress.accept("Draining this node.");
        Instant end = clock.instant().plus(request.deadline());
        node.maintain(Optional.of(end.plus(Duration.ofHours(1))));
        Optional<List<Remaining>> left = node.undrained();
        while (left.isEmpty() || !left.get().stream().allMatch(Remaining::blocked)) {
            if (!clock.instant().isBefore(end)) {
                throw new IOException("The node is not drained after %d s. Use a longer --deadline.%s"
                        .formatted(request.deadline().toSeconds(), lines(left.orElse(List.of()))));
            }
            pause.of(POLL);
            left = node.undrained();
        }
        if (left.get().isEmpty()) {
            return;
        }
        if (!request.force()) {
            throw new IOException(
                    "These cannot leave the node. Use --force to stop them and move anyway:" + lines(left.get()));
        }
        progress.accept("These cannot leave the node, and are stopped:" + lines(left.get()));
    }

    private static String lines(List<Remaining> left) {
        return left.stream()
                .map(one -> "\n  %s: %s".formatted(one.name(), one.detail()))
                .collect(Collectors.joining());
    }

    private void redeem(Request request) throws IOException, InterruptedException {
        Instant end = clock.instant().plus(ADMISSION);
        while (true) {
            try {
                destination.redeem(request, false);
                return;
            } catch (IOException e) {
                if (e instanceof RefusedException || !clock.instant().isBefore(end)) {
                    throw e;
                }
                pause.of(Duration.ofSeconds(1));
            }
        }
    }

    private void cancel(Entry entry) throws IOException {
        node.maintain(entry.maintenance());
        journal.delete();
    }
}
