package network.mycelium.spores.provider.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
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
import network.mycelium.spores.provider.raft.StateMachine;
import network.mycelium.testing.DurabilityTable;
import network.mycelium.testing.DurabilityTable.Departure;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The row "key": Raft, the store and the choice of voters under simulation. The node that leaves is the leader.
class KeyDurabilityTest {
    @TestFactory
    Stream<DynamicTest> acknowledged_keys_survive_each_way_of_leaving_a_node() {
        return DurabilityTable.row("key", 4, SimulatedStore::new);
    }

    /// Three voters, and with every other seed a spare node.
    private static final class SimulatedStore implements DurabilityTable.Cluster {
        private static final Configuration FOUNDERS = Configuration.of("1", "2", "3");

        private final Simulation simulation;
        private final Links links;
        private final List<Replica> nodes = new ArrayList<>();
        private final Set<String> revoked = new HashSet<>();
        private Replica left;
        private long sequence;

        SimulatedStore(long seed) {
            simulation = new Simulation(seed);
            links = new Links(simulation, Links.Conditions.LOCAL);
            for (int number = 1; number <= 3 + (seed & 1); number++) {
                nodes.add(new Replica(number));
            }
            nodes.forEach(node -> node.machine.start());
            advance(5);
            leader().orElseThrow().propose(new Open(Long.MAX_VALUE / 2));
        }

        private Optional<Replica> leader() {
            return nodes.stream()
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

        @Override
        public void leave(Departure departure) {
            left = leader().orElseThrow();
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
                case RELOAD -> {
                    left.machine.crash();
                    left.machine.start();
                }
            }
        }

        @Override
        public void recover(Departure departure) {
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
            return new DurabilityTable.Served(leader.state.store().get(Range.prefix(""), 1_000).stream()
                    .map(KeyValue::key)
                    .collect(Collectors.toSet()));
        }

        private final class Replica implements Raft.Output {
            final String name;
            final Machine machine;
            final Disk<JournalRecord> disk;
            Raft raft;
            StateMachine state;
            int rank;

            Replica(int number) {
                name = String.valueOf(number);
                machine = new Machine(simulation, number, this::boot);
                disk = new Disk<>(simulation, machine);
            }

            long now() {
                return machine.nowMicros() / 1000;
            }

            private void boot() {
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
                var membership = new Membership(10_000);
                machine.every(Duration.ofMillis(50), () -> turn(() -> raft.tick(now())));
                machine.every(Duration.ofSeconds(1), () -> turn(() -> chooseVoters(membership)));
            }

            private void chooseVoters(Membership membership) {
                if (raft.status().leads()) {
                    List<Membership.Node> heard = nodes.stream()
                            .filter(node ->
                                    node.machine.isUp() && links.carries(node.machine.number(), machine.number()))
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
                Replica target = nodes.get(Integer.parseInt(to) - 1);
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
            public void discard(long position) {}

            @Override
            public void readable(long read) {}

            @Override
            public void changed(Raft.Status status) {}
        }
    }
}
