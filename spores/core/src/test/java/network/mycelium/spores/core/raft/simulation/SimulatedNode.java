package network.mycelium.spores.core.raft.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import network.mycelium.simulation.Disk;
import network.mycelium.simulation.Disk.DamagedRecordException;
import network.mycelium.simulation.Machine;
import network.mycelium.simulation.history.Operation;
import network.mycelium.simulation.history.Operation.Kind;
import network.mycelium.spores.core.raft.ProposalResponse;
import network.mycelium.spores.core.raft.Raft;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message;

/// A node of the simulation: the core, driven as a real node drives it.
final class SimulatedNode implements Raft.Output {
    private record Pending(long term, Operation operation, Consumer<Optional<Operation>> answer) {}

    private final RaftSimulation group;
    private final Configuration founders;
    final String name;
    final Machine machine;
    private final Disk<JournalRecord> disk;
    private final Map<Long, Pending> writes = new HashMap<>();
    private final Map<Long, Pending> reads = new HashMap<>();
    private Raft raft;
    private Registers state = new Registers();
    private long base;
    private long lastRead;
    private long armed;
    private long compacted;
    private List<JournalRecord> rollback = List.of();
    int rollbacksSeen;

    SimulatedNode(RaftSimulation group, int number, Configuration founders) {
        this.group = group;
        this.founders = founders;
        this.name = String.valueOf(number);
        this.machine = new Machine(group.simulation, number, this::boot, () -> group.hungUp(this));
        this.disk = new Disk<>(group.simulation, machine);
    }

    private long now() {
        return machine.nowMicros() / 1000;
    }

    private void boot() {
        writes.clear();
        reads.clear();
        armed = Long.MAX_VALUE;
        if (!rollback.isEmpty()) {
            disk.wipe();
            disk.append(rollback, () -> {}, why -> machine.crash());
            rollback = List.of();
        }
        List<JournalRecord> journal;
        try {
            journal = disk.read();
        } catch (DamagedRecordException e) {
            // Who cannot read what it promised stays away.
            machine.crash();
            return;
        }
        base = disk.next() - 1;
        DurableState durable = DurableState.replay(Snapshot.first(founders), journal);
        state = Registers.load(durable.snapshot().data());
        compacted = state.index();
        raft = new Raft(
                name,
                group.config,
                durable,
                new Random(group.simulation.random().nextLong()),
                now(),
                this);
        turn(raft::restarted);
    }

    List<JournalRecord> copyDisk() {
        return disk.read();
    }

    /// Restarts the node from an earlier copy of its disk, as a VM snapshot does.
    void rollBack(List<JournalRecord> copy) {
        machine.crash();
        rollback = copy;
        machine.start();
    }

    @Override
    public void rolledBack(String member, long acknowledged, long last) {
        rollbacksSeen++;
    }

    @Override
    public void dropping(DurableState dropped, boolean committed) {
        if (committed) {
            throw new AssertionError(name + " drops committed entries");
        }
    }

    /// Gives the core one event, and what comes of it its way.
    private void turn(Runnable event) {
        event.run();
        raft.flush();
        if (state.index() - compacted >= group.snapshotEvery) {
            compacted = state.index();
            raft.compact(state.index(), state.save());
            raft.flush();
        }
        if (raft.deadline() < armed) {
            arm();
        }
    }

    private void arm() {
        armed = raft.deadline();
        long deadline = armed;
        machine.after((deadline - now()) * 1000, () -> {
            if (armed == deadline) {
                armed = Long.MAX_VALUE;
                turn(() -> raft.tick(now()));
            }
        });
    }

    void receive(String from, Message message) {
        machine.receive(() -> turn(() -> raft.receive(from, message, now())));
    }

    /// The connection to another node broke, or somebody says so.
    void lost(String other) {
        machine.receive(() -> turn(() -> raft.lost(other, now())));
    }

    /// Does something as the node's operator.
    void ask(Consumer<Raft> wish) {
        machine.receive(() -> turn(() -> wish.accept(raft)));
    }

    Raft.Status status() {
        return raft.status();
    }

    long electionMillis() {
        return raft.electionMillis();
    }

    Registers state() {
        return state;
    }

    boolean leads() {
        return machine.isUp() && raft.status().leads();
    }

    /// Takes a client's operation. The answer comes when it is known, or never.
    ///
    /// @param answer gets nothing if the client must try again
    void submit(Operation operation, byte[] command, Consumer<Optional<Operation>> answer) {
        machine.receive(() -> turn(() -> {
            if (operation.kind() == Kind.READ) {
                long read = ++lastRead;
                reads.put(read, new Pending(0, operation, answer));
                if (raft.read(read, now()) instanceof ProposalResponse.Refused) {
                    reads.remove(read);
                    answer.accept(Optional.empty());
                }
            } else if (raft.propose(command) instanceof ProposalResponse.Accepted accepted) {
                writes.put(accepted.index(), new Pending(accepted.term(), operation, answer));
            } else {
                answer.accept(Optional.empty());
            }
        }));
    }

    // What the core asks for.

    @Override
    public void persist(List<JournalRecord> records, long position) {
        disk.append(records, () -> turn(() -> raft.synced(position, now())), why -> machine.crash());
    }

    @Override
    public void discard(long position) {
        disk.truncateBefore(base + position + 1);
    }

    @Override
    public void send(String to, Message message) {
        group.send(this, to, message);
    }

    @Override
    public void commit(List<Entry> entries) {
        for (Entry entry : entries) {
            boolean done = state.apply(entry);
            group.checkers.forEach(checker -> checker.applied(name, state));
            Pending pending = writes.remove(entry.index());
            if (pending != null) {
                // Another entry in its place says nothing: it may be committed elsewhere, or come again.
                pending.answer()
                        .accept(
                                pending.term() == entry.term()
                                        ? Optional.of(group.ended(
                                                pending.operation(),
                                                pending.operation().value(),
                                                done))
                                        : Optional.empty());
            }
        }
    }

    @Override
    public void restore(Snapshot snapshot) {

        state = Registers.load(snapshot.data());
        group.checkers.forEach(checker -> checker.applied(name, state));
    }

    @Override
    public void readable(long read) {
        Pending pending = reads.remove(read);
        long value = state.get(pending.operation().key());
        pending.answer().accept(Optional.of(group.ended(pending.operation(), value, true)));
    }

    @Override
    public void changed(Raft.Status status) {
        group.checkers.forEach(checker -> checker.changed(name, status));
        if (!status.leads()) {
            reads.clear();
        }
    }
}
