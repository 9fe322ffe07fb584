package network.mycelium.backups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.backups.RestorePlan.Pending;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.node.command.Access;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.support.deadline.ProgressDeadline;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataRestoreTest {
    private static final Target TARGET = new Target("/repository", Map.of(), "password");
    private static final Member SELF = member("founder");
    private static final Member OTHER = member("birch");

    @TempDir
    Path home;

    private final List<Member> members = new ArrayList<>(List.of(SELF));
    private final List<Member> reachable = new ArrayList<>();
    private final List<BackupPart> parts = new ArrayList<>();
    private final List<String> restored = new ArrayList<>();
    private final Set<String> failing = new HashSet<>();
    private byte[] schedule = new Schedule(
                    TARGET, Duration.ofDays(1), Duration.ZERO, Retention.parse("last=1"), "s", Instant.EPOCH)
            .bytes();
    private DataRestore restore;

    private static Member member(String name) {
        PeerId peer = PeerId.ofPublicKey(name.repeat(5).getBytes(UTF_8));
        return new Member(
                peer, name, Access.FULL, List.of(), Map.of(), peer, Instant.EPOCH, Instant.MAX, false, List.of());
    }

    private final class Part implements BackupPart {
        private final String component;

        Part(String component) {
            this.component = component;
        }

        @Override
        public String component() {
            return component;
        }

        @Override
        public List<Item> items(String node) {
            return List.of();
        }

        @Override
        public boolean restoresFirst() {
            return component.equals("spores");
        }

        @Override
        public Map<String, String> restore(List<Stored> items, String node) throws IOException {
            if (failing.contains(component)) {
                throw new IOException(component + " is unavailable");
            }
            items.stream()
                    .map(Stored::name)
                    .filter(name -> !failing.contains(name))
                    .forEach(restored::add);
            return items.stream()
                    .filter(item -> failing.contains(item.name()))
                    .collect(Collectors.toMap(Stored::name, _ -> "no space"));
        }
    }

    @BeforeEach
    void restoredHome() throws IOException {
        Files.createDirectories(home.resolve(RestorePlan.FILE).getParent());
        Files.createFile(home.resolve(BackupPart.RESTORING));
        List<Pending> items = Stream.of("containers/a", "containers/b", "spores/keys")
                .map(item -> new Pending(item, "id", Instant.EPOCH, true))
                .toList();
        new RestorePlan(TARGET, "s.t", false, items).write(home);
        parts.addAll(List.of(new Part("containers"), new Part("spores")));
        var identity =
                Fakes.of(NetworkIdentity.class, Map.of("members", _ -> members, "member", _ -> Optional.of(SELF)));
        var director = Fakes.of(
                Director.class,
                Map.of(
                        "nodes",
                        _ -> reachable.stream()
                                .map(one -> new Director.NodeReport(
                                        one.peer().toString(), one.name(), true, Optional.empty(), Set.of(), List.of()))
                                .toList()));
        var statement =
                new Statement("secret", Schedules.KEY, 1, Instant.EPOCH, Statement.NEVER, new byte[1], List.of());
        var sealed = Fakes.of(
                SealedStatements.class,
                Map.of(
                        "of",
                        _ -> List.of(statement),
                        "read",
                        _ -> schedule,
                        "publish",
                        Fakes.doing(a -> schedule = (byte[]) a.get(2))));
        restore = new DataRestore(home, new Nodes(identity, director, SELF.peer()), new Schedules(sealed), () -> parts);
    }

    @Test
    void a_finished_restore_does_not_wait_for_the_backup_that_follows_it() throws Exception {
        var working = new ReentrantLock();
        Thread.ofVirtual().start(working::lock).join();
        Files.deleteIfExists(home.resolve(RestorePlan.FILE));

        assertThat(restore.lockIfPending(working)).isFalse();
    }

    @Test
    void workloads_wait_for_the_rebuild_the_components_and_the_keys() throws Exception {
        members.add(OTHER);
        assertThatThrownBy(restore::proceed).hasMessageContaining("network rebuild --all");
        members.remove(OTHER);
        BackupPart containers = parts.removeFirst();
        assertThatThrownBy(restore::proceed).hasMessageContaining("containers is not running");
        parts.addFirst(containers);
        failing.add("spores");
        assertThatThrownBy(restore::proceed).hasMessage("spores is unavailable");
        assertThat(restored).isEmpty();
        assertThat(restore.isHolding()).isTrue();

        failing.clear();
        assertThat(restore.proceed()).isEmpty();

        assertThat(restored).containsExactly("keys", "a", "b");
        assertThat(restore.isHolding() || restore.isPending()).isFalse();
        assertThat(Schedule.parse(schedule).series()).isEqualTo("s.t");
    }

    @Test
    void a_rehearsal_restores_everything_and_schedules_no_backups() throws Exception {
        RestorePlan.read(home).rehearsal().write(home);

        restore.proceed();

        assertThat(restored).containsExactly("keys", "a", "b");
        assertThat(Schedule.parse(schedule).isOn()).isFalse();
    }

    @Test
    void a_failed_item_holds_up_no_other_and_is_retried_alone_after_new_nodes_joined() throws Exception {
        failing.add("a");
        assertThat(restore.proceed()).isEqualTo(Map.of("containers/a", "no space"));
        assertThat(restore.isHolding()).isFalse();

        members.add(OTHER);
        reachable.add(OTHER);
        failing.clear();
        assertThat(restore.proceed()).isEmpty();

        assertThat(restored).containsExactly("keys", "b", "a");
    }

    @Test
    void the_wait_outlasts_its_timeout_while_the_restore_gets_further_and_ends_when_it_does_not() throws Exception {
        var nanos = new AtomicLong();
        Iterator<String> stages =
                List.of("no spore", "no containers", "no containers", "unseen").iterator();

        List<Problem> problems = restore.await(
                () -> {
                    nanos.addAndGet(Duration.ofMinutes(4).toNanos());
                    return List.of(new Problem(stages.next(), "wait"));
                },
                new ProgressDeadline(Duration.ofMinutes(3), () -> 0, nanos::get));

        assertThat(problems).extracting(Problem::problem).containsExactly("no containers");
        assertThat(stages.next()).isEqualTo("unseen");
    }

    @Test
    void only_the_nodes_own_items_are_restored_into_a_network_that_lives() throws Exception {
        String images = "images/" + Nodes.label(SELF);
        List<Pending> items = new ArrayList<>(RestorePlan.read(home).items());
        items.add(new Pending("containers/" + images, "id", Instant.EPOCH, true));
        new RestorePlan(TARGET, "s.t", false, items).write(home);
        members.add(OTHER);
        reachable.add(OTHER);

        restore.proceed();

        assertThat(restored).containsExactly(images);
        assertThat(restore.isHolding() || restore.isPending()).isFalse();
        assertThat(Schedule.parse(schedule).series()).isEqualTo("s");
    }
}
