package network.mycelium.bft.core.simulation;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain.Decided;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.simplex.Simplex;
import network.mycelium.bft.core.simulation.Numbers.Ordered;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.LeaderSchedule;
import network.mycelium.simulation.Disk;
import network.mycelium.simulation.Disk.DamagedRecordException;
import network.mycelium.simulation.Machine;

/// A validator of the simulation: the core, driven as a real node drives it.
final class SimulatedValidator implements Simplex.Output {
    private final BftSimulation group;
    final int number;
    final Machine machine;
    final Disk<JournalRecord> disk;
    final Numbers application = new Numbers();
    final Set<Integer> accused = new HashSet<>();
    private final Lie.Liar liar;
    /// What it says in place of the truth, or null.
    Lie lie;

    private List<JournalRecord> restored = List.of();
    private Simplex simplex;
    private Ordered state = Ordered.NOTHING;
    private long height;
    private long base;
    private long armed;
    /// Known beside the journal, with the validator's key: whether it may have voted.
    private boolean begun;

    /// @param number its place among the validators; the machine's is one more
    SimulatedValidator(BftSimulation group, int number) {
        this(group, number, number + 1);
    }

    SimulatedValidator(BftSimulation group, int number, int host) {
        this.group = group;
        this.number = number;
        this.machine = new Machine(group.simulation, host, this::boot);
        this.disk = new Disk<>(group.simulation, machine);
        this.liar = new Lie.Liar(
                number, new FakeSignatures(FakeSignatures.key(number)), group.validators, new ArrayDeque<>());
    }

    private long now() {
        return machine.nowMicros() / 1000;
    }

    /// Starts from an earlier copy of its disk.
    void startFrom(List<JournalRecord> snapshot) {
        machine.crash();
        restored = snapshot;
        machine.start();
    }

    private void boot() {
        if (!restored.isEmpty()) {
            disk.wipe();
            disk.append(restored, () -> {}, _ -> machine.crash());
            restored = List.of();
        }
        armed = Long.MAX_VALUE;
        List<JournalRecord> journal;
        try {
            journal = disk.read();
        } catch (DamagedRecordException e) {
            // Who cannot read what it promised starts anew, and only looks on.
            disk.wipe();
            journal = List.of();
        }
        base = disk.next() - 1;
        application.asked = 0;
        var first = new Snapshot(group.first, Optional.empty(), Ordered.NOTHING.save());
        state = Ordered.NOTHING;
        height = 0;
        simplex = new Simplex(
                new Simplex.Setup(
                        group.validators,
                        number,
                        !begun,
                        LeaderSchedule.seeded(group.validators),
                        group.config,
                        application,
                        liar.signatures()),
                first,
                journal,
                now(),
                this);
        turn(() -> {});
    }

    private void turn(Runnable event) {
        event.run();
        simplex.flush();
        if (simplex.deadline() < armed) {
            armed = simplex.deadline();
            long deadline = armed;
            machine.after((deadline - now()) * 1000, () -> {
                if (armed == deadline) {
                    armed = Long.MAX_VALUE;
                    turn(() -> simplex.tick(now()));
                }
            });
        }
    }

    /// Whether it votes: it has all votes that it ever gave.
    boolean votes() {
        return simplex.status().votes();
    }

    void receive(int from, Message message) {
        if (isHonest() || !Votes.isReminder(message)) {
            machine.receive(() -> turn(() -> simplex.receive(from, message, now())));
        }
    }

    /// Somebody asks to order a number.
    void ask(long wanted) {
        machine.receive(() -> turn(() -> application.asked = Math.max(application.asked, wanted)));
    }

    long height() {
        return height;
    }

    Ordered state() {
        return state;
    }

    Simplex.Status status() {
        return simplex.status();
    }

    boolean isHonest() {
        return lie == null;
    }

    // What the core asks for.

    @Override
    public void persist(List<JournalRecord> records, long position) {
        if (isHonest()) {
            group.invariants.wrote(records);
        }
        disk.append(
                records,
                () -> {
                    begun = true;
                    turn(() -> simplex.synced(position, now()));
                },
                why -> machine.crash());
    }

    @Override
    public void discard(long position) {
        disk.truncateBefore(base + position + 1);
    }

    @Override
    public void send(int to, Message message) {
        if (isHonest()) {
            if (!votes() && (message instanceof Message.Cast || message instanceof Message.Propose)) {
                throw new AssertionError(number + " votes without its journal");
            }
            group.invariants.sent(number, message);
            group.send(this, to, message);
            return;
        }
        for (Message other : lie.instead(liar, to, message)) {
            group.simulation.after(lie.delayMicros(other), () -> group.send(this, to, other));
        }
    }

    @Override
    public void decided(List<Decided> blocks, Certificate finalization) {
        if (isHonest()) {
            group.invariants.decided(number, blocks, finalization);
        }
        took(blocks.getLast().block(), blocks.getLast().state());
    }

    @Override
    public void restored(Block block, State after) {
        took(block, after);
    }

    private void took(Block block, State after) {
        height = block.height();
        state = (Ordered) after;
        group.simulation.record(block.hash().a());
    }

    @Override
    public void accuse(Evidence evidence) {
        if (!evidence.holds(group.validators, liar.signatures())) {
            throw new AssertionError("the evidence proves nothing");
        }
        accused.add(evidence.first().signer());
    }

    @Override
    public void distrust(int peer, String why) {
        if (isHonest() && peer < group.size() && group.validator(peer).isHonest()) {
            throw new AssertionError(number + " distrusts the correct " + peer + ": " + why);
        }
    }
}
