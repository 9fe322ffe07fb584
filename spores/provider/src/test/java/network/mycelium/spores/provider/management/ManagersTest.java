package network.mycelium.spores.provider.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Management.State;
import network.mycelium.spores.provider.client.TestClients;
import network.mycelium.spores.provider.management.Managers.Holder;
import network.mycelium.spores.provider.raft.TestGroup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Managers of a real group of three.
class ManagersTest {
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    private final Set<Integer> dead = ConcurrentHashMap.newKeySet();

    private List<NodeReport> nodes() {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(node -> DutiesTest.node(TestGroup.id(node).toString(), !dead.contains(node), Map.of()))
                .toList();
    }

    private Managers managers(TestGroup group, int node) {
        Map<Office, Duty> duties = Map.of(
                Office.NETWORK, (all, now) -> "seen by " + node,
                Office.UPDATES, new UpdatePause(),
                Office.CONFIGURATION, new SettingsOverview());
        var managers = new Managers(
                TestGroup.id(node).toString(), TestClients.on(group, node), group.seenBy(node), this::nodes, duties);
        managers.start();
        return managers;
    }

    private static Set<String> holders(Managers managers) {
        return managers.holders().values().stream().map(Holder::peer).collect(Collectors.toSet());
    }

    private static int node(String peer) {
        return IntStream.rangeClosed(1, 3)
                .filter(node -> TestGroup.id(node).toString().equals(peer))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Tag("slow")
    void each_has_an_office_and_another_one_takes_that_of_who_dies() throws Exception {
        try (var group = new TestGroup(folder, 3)) {
            List<Managers> all = new ArrayList<>();
            for (int node = 1; node <= 3; node++) {
                all.add(managers(group, node));
            }
            await().atMost(SOON)
                    .until(() -> all.stream()
                            .allMatch(one ->
                                    holders(one).size() == 3 && one.standing().state() == State.HEARD));
            Holder holder = await().atMost(SOON)
                    .until(
                            () -> all.getFirst().holders().get(Office.NETWORK),
                            one -> one != null && one.says().equals("seen by " + node(one.peer())));
            int first = node(holder.peer());

            all.get(first - 1).stop();
            dead.add(first);
            group.kill(first);
            long died = System.nanoTime();
            Managers left = all.get(first % 3);
            await().atMost(SOON)
                    .until(() -> left.standing().state() == State.HEARD
                            && !holders(left).contains(TestGroup.id(first).toString()));
            System.out.printf("another manager after %.1f s%n", (System.nanoTime() - died) / 1e9);
            assertThat(new HashSet<>(holders(left))).hasSize(2);
            assertThat(left.objection("weather")).isEmpty();

            dead.add(node(holders(left).iterator().next()));
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(left.objection("weather"))
                            .hasValueSatisfying(why -> assertThat(why).contains("2 of 3 members went away")));
            for (Managers one : all) {
                one.stop();
            }
        }
    }
}
