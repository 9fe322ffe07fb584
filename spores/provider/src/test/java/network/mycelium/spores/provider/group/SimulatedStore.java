package network.mycelium.spores.provider.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.simulation.Disk;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Machine;
import network.mycelium.simulation.Simulation;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.raft.Raft;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.StoreCodec;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.spores.provider.raft.StateMachine;
import network.mycelium.testing.DurabilityTable;
import network.mycelium.testing.DurabilityTable.Departure;

/// Three voters, and with every other seed a spare node.
final class SimulatedStore implements DurabilityTable.Cluster {
    private static final Configuration FOUNDERS = Configuration.of("1", "2", "3");

    private final Simulation simulation;
    final Links links;
    final List<Replica> nodes = new ArrayList<>();
    private final Set<String> revoked = new HashSet<>();

    /// The keys that nodes retained before the leader replaced them: those that they report, and all.
    final Set<String> reported = new HashSet<>();

    final Set<String> retained = new HashSet<>();

    /// By sender: whether its streams lead to the clone.
    private final Map<String, Boolean> reachesClone = new HashMap<>();

    private List<JournalRecord> snapshot;
    private Replica clone;
    private Replica left;
    private long sequence;

    SimulatedStore(long seed) {
        simulation = new Simulation(seed);
        links = new Links(simulation, Links.Conditions.LOCAL);
        for (int number = 1; number <= 3 + (seed & 1); number++) {
            nodes.add(new Replica(number, String.valueOf(number)));
        }
        nodes.forEach(node -> node.machine.start());
        advance(5);
        leader().orElseThrow().propose(new Open(Long.MAX_VALUE / 2));
    }

    Optional<Replica> leader() {
        return Stream.concat(nodes.stream(), Stream.ofNullable(clone))
                .filter(node -> node.machine.isUp() && node.raft.status().leads())
                .max(Comparator.comparingLong(node -> node.raft.status().term()));
    }

    @Override
    public boolean write(String value) {
        Optional<Replica> leader = leader();
        leader.ifPresent(
                node -> node.propose(new Commit(1, ++sequence, sequence, Transaction.of(Put.text(value, "")))));
        simulation.run(Duration.ofMillis(100));
        return leader.flatMap(node -> node.state.store().get(value)).isPresent();
    }

    @Override
    public void advance(int seconds) {
        simulation.run(Duration.ofSeconds(seconds));
    }

    /// Another voter goes down, so that the later writes have only two copies.
    @Override
    public void snapshot() {
        Replica leader = leader().orElseThrow();
        Replica next = nodes.get(leader.machine.number() % 3);
        left = simulation.random().nextBoolean() ? leader : next;
        snapshot = left.disk.read();
        nodes.get(next.machine.number() % 3).machine.crash();
    }

    /// The power fails, and the hosts boot within five seconds.
    private void rollBack() {
        nodes.forEach(node -> node.machine.crash());
        left.restored = snapshot;
        nodes.forEach(node -> simulation.after(simulation.random().nextInt(5_000_000), node.machine::start));
    }

    private void startClone() {
        clone = new Replica(nodes.size() + 1, left.name);
        clone.restored = snapshot;
        clone.machine.start();
        for (Replica node : nodes) {
            reachesClone.put(node.name, simulation.random().nextBoolean());
            node.machine.start();
        }
    }

    @Override
    public void leave(Departure departure) {
        left = snapshot == null ? leader().orElseThrow() : left;
        switch (departure) {
            case REBALANCE -> left.rank = 2;
            case MAINTENANCE, STOP, PREEMPTION -> {
                String next = left.name.equals("1") ? "2" : "1";
                left.turn(() -> left.raft.transfer(next, left.now()));
                advance(1);
                left.machine.crash();
            }
            case DEATH -> left.machine.crash();
            case PARTITION -> links.side(left.machine.number(), 1);
            case REVOKE -> {
                revoked.add(left.name);
                links.side(left.machine.number(), 1);
            }
            case ROLLBACK -> rollBack();
            case CLONE -> startClone();
            case RELOAD -> {
                left.machine.crash();
                left.machine.start();
            }
        }
    }

    @Override
    public void recover(Departure departure) {
        if (clone != null) {
            clone.machine.crash();
            reachesClone.clear();
        }
        revoked.clear();
        links.heal();
        left.rank = 0;
        left.machine.start();
    }

    /// One node of three never costs the majority, so there is no reason to wait.
    @Override
    public DurabilityTable.Outcome read() {
        advance(30);
        Replica leader = leader().orElseThrow();
        assertThat(leader.raft.status().configuration().voters()).hasSizeGreaterThan(revoked.isEmpty() ? 2 : 1);
        return new DurabilityTable.Served(keys(leader.state));
    }

    static Set<String> keys(StateMachine state) {
        return state.store().get(Range.prefix(""), 1_000).stream()
                .map(KeyValue::key)
                .collect(Collectors.toSet());
    }

    final class Replica implements Raft.Output {
        final String name;
        final Machine machine;
        final Disk<JournalRecord> disk;
        Raft raft;
        StateMachine state;
        int rank;

        /// What the disk has at the next boot; null if it is unchanged.
        List<JournalRecord> restored;

        Replica(int number, String name) {
            this.name = name;
            machine = new Machine(simulation, number, this::boot);
            disk = new Disk<>(simulation, machine);
        }

        Position last() {
            return new Position(raft.lastTerm(), raft.last());
        }

        long now() {
            return machine.nowMicros() / 1000;
        }

        private void boot() {
            if (restored != null) {
                disk.wipe();
                disk.append(restored, () -> {}, _ -> machine.crash());
                restored = null;
            }
            Configuration first = FOUNDERS.votes(name) ? FOUNDERS : Configuration.NONE;
            DurableState durable = DurableState.replay(Snapshot.first(first), disk.read());
            state = new StateMachine(durable.snapshot());
            raft = new Raft(
                    name,
                    RaftConfig.DEFAULT,
                    durable,
                    new Random(simulation.random().nextLong()),
                    now(),
                    this);
            raft.restarted();
            machine.every(Duration.ofSeconds(1), this::compareReports);
            var membership = new Membership(10_000);
            machine.every(Duration.ofMillis(50), () -> turn(() -> raft.tick(now())));
            machine.every(Duration.ofSeconds(1), () -> turn(() -> chooseVoters(membership)));
        }

        /// As [LaterLogs] does.
        private void compareReports() {
            if (raft.status().leader().isEmpty()
                    && nodes.stream()
                            .filter(node -> node.machine.isUp() && !node.name.equals(name))
                            .filter(node -> links.carries(node.machine.number(), machine.number()))
                            .anyMatch(node -> !node.raft.status().leader().isEmpty()
                                    || node.last().compareTo(last()) > 0)) {
                raft.extendRestartWait(now());
            }
        }

        private void chooseVoters(Membership membership) {
            if (raft.status().leads()) {
                List<Membership.Node> heard = nodes.stream()
                        .filter(node -> node.machine.isUp() && links.carries(node.machine.number(), machine.number()))
                        .map(node -> new Membership.Node(node.name, node.rank, ""))
                        .toList();
                membership
                        .next(now(), raft.status().configuration(), name, heard, revoked::contains)
                        .ifPresent(step -> raft.change(step.changes()));
            }
        }

        void turn(Runnable event) {
            event.run();
            raft.flush();
        }

        void propose(Command command) {
            turn(() -> raft.propose(StoreCodec.encode(command)));
        }

        @Override
        public void persist(List<JournalRecord> records, long position) {
            disk.append(records, () -> turn(() -> raft.synced(position, now())), why -> machine.crash());
        }

        @Override
        public void send(String to, Message message) {
            boolean toClone = reachesClone.getOrDefault(name, false) && to.equals(clone.name);
            Replica target = toClone ? clone : nodes.get(Integer.parseInt(to) - 1);
            Runnable arrival = () -> target.turn(() -> target.raft.receive(name, message, target.now()));
            links.send(machine.number(), target.machine.number(), 100, () -> target.machine.receive(arrival));
        }

        @Override
        public void commit(List<Entry> entries) {
            entries.forEach(state::apply);
        }

        @Override
        public void restore(Snapshot snapshot) {
            state = new StateMachine(snapshot);
        }

        @Override
        public void dropping(DurableState dropped, boolean committed) {
            var all = new StateMachine(dropped.snapshot());
            dropped.entries().forEach(all::apply);
            retained.addAll(keys(all));
            if (committed) {
                reported.addAll(keys(all));
            }
        }

        void compact() {
            turn(() -> raft.compact(raft.committed(), StoreCodec.encode(state.store())));
        }

        @Override
        public void discard(long position) {}

        @Override
        public void readable(long read) {}

        @Override
        public void changed(Raft.Status status) {}
    }
}
