package network.mycelium.spores.provider.group;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.StoreCodec;
import network.mycelium.spores.provider.raft.StateMachine;
import network.mycelium.spores.provider.surroundings.Founding;

/// Tells what a member had beyond that with which a later group began. Its part of the network may have
/// acknowledged that, but the later group does not have it.
final class DroppedTail {
    /// Entries that are told one by one.
    private static final int MAX_TOLD = 100;

    private static final Logger LOG = System.getLogger(DroppedTail.class.getName());

    private DroppedTail() {}

    /// What each entry would have done, in their order.
    static List<String> of(Founding next, DurableState state) {
        return state.entries().stream()
                .filter(entry -> entry.kind() == Entry.Kind.COMMAND)
                .filter(entry -> isBeyond(next, entry.term(), entry.index()))
                .map(entry -> "%d %s".formatted(entry.index(), shown(entry)))
                .toList();
    }

    private static boolean isBeyond(Founding next, long term, long index) {
        return index > next.last().index() || term > next.last().term();
    }

    /// Whether a journal may have changes of keys that the later group lacks.
    ///
    /// @param epoch of the journal; positions compare only with those of the group directly after it
    static boolean diverges(long epoch, Founding next, DurableState state) {
        Snapshot snapshot = state.snapshot();
        var machine = new StateMachine(snapshot);
        boolean comparable = epoch + 1 == next.epoch() && !isBeyond(next, snapshot.term(), snapshot.index());
        long shared = comparable ? machine.store().revision() : 0;
        for (Entry entry : state.entries()) {
            machine.apply(entry);
            if (comparable && !isBeyond(next, entry.term(), entry.index())) {
                shared = machine.store().revision();
            }
        }
        return machine.store().revision() > shared;
    }

    static void tell(String group, Founding next, DurableState state) {
        List<String> tail = of(next, state);
        if (!tail.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "the group {0} replaced {1}. {2} entries existed only on this node, and are dropped: {3}",
                    next.group(),
                    group,
                    tail.size(),
                    String.join("; ", tail.subList(0, Math.min(MAX_TOLD, tail.size()))));
        }
    }

    private static String shown(Entry entry) {
        try {
            Command command = StoreCodec.decodeCommand(entry.data());
            return command instanceof Command.Commit commit
                    ? Stream.concat(commit.transaction().then().stream(), commit.transaction().otherwise().stream())
                            .map(DroppedTail::shown)
                            .collect(Collectors.joining(", "))
                    : command.getClass().getSimpleName().toLowerCase(java.util.Locale.ROOT) + " a session";
        } catch (IllegalArgumentException e) {
            return "an unreadable entry";
        }
    }

    private static String shown(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> "put " + put.key();
            case Operation.Delete delete -> "delete " + delete.range().from();
            case Operation.Get get -> "get " + get.range().from();
        };
    }
}
