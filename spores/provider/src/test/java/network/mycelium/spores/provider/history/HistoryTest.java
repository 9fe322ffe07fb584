package network.mycelium.spores.provider.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.simulation.history.Linearizability;
import network.mycelium.simulation.history.Operation;
import network.mycelium.simulation.history.Operation.Outcome;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.provider.client.TestClients;
import network.mycelium.spores.provider.raft.TestGroup;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What clients are told while members die and are cut off, by our own checker.
class HistoryTest {
    @TempDir
    Path folder;

    private static long number(Optional<Long> value) {
        return value.orElse(0L);
    }

    private static List<Operation> operations(List<Call> history) {
        Map<Integer, Call> invoked = new HashMap<>();
        List<Operation> operations = new ArrayList<>();
        for (Call call : history) {
            if (call.type() == Call.Type.INVOKE) {
                invoked.put(call.process(), call);
                continue;
            }
            Call begun = invoked.remove(call.process());
            Outcome outcome = switch (call.type()) {
                case OK -> Outcome.OK;
                case FAIL -> Outcome.FAILED;
                default -> Outcome.UNKNOWN;
            };
            operations.add(new Operation(
                    call.process(),
                    Operation.Kind.valueOf(call.f().name()),
                    call.key(),
                    number(call.value()),
                    number(call.old()),
                    outcome,
                    begun.time(),
                    call.time()));
        }
        assertThat(invoked).isEmpty();
        return operations;
    }

    @Test
    void histories_are_linearizable_though_members_die_and_are_cut_off() throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        List<Call> calls = new ArrayList<>();
        try (var group = new TestGroup(folder, 3)) {
            Coordination coordination = TestClients.outside(group, 3);
            group.leader();
            var history = new History(coordination, 5, seed, calls::add);
            Thread clients = Thread.ofVirtual().start(() -> {
                try {
                    history.run(6, Duration.ofSeconds(5));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            while (clients.isAlive()) {
                int victim = random.nextInt(1, 4);
                if (random.nextBoolean()) {
                    group.kill(victim);
                    group.leader();
                    group.start(victim);
                    TestClients.on(group, victim);
                } else {
                    group.network.side(TestGroup.id(victim), 1);
                    clients.join(Duration.ofMillis(700));
                    group.network.heal();
                }
                clients.join(Duration.ofMillis(300));
            }
        }
        List<Operation> operations = operations(calls);
        System.out.println(operations.size() + " operations, of unknown outcome "
                + operations.stream()
                        .filter(o -> o.outcome() == Outcome.UNKNOWN)
                        .count());
        assertThat(operations).hasSizeGreaterThan(20);
        Linearizability.check(operations);
    }
}
