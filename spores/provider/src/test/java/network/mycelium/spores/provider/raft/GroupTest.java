package network.mycelium.spores.provider.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.spores.core.raft.membership.Change;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.storage.provider.disk.FolderDisk;
import network.mycelium.storage.provider.log.SegmentedLog;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members with real logs and threads, over streams in memory.
@Tag("slow")
class GroupTest {
    // Shared, so that a reopened log never repeats a salt.
    private static final Random SALTS = new Random(Seeds.first());
    private static final RaftConfig CONFIG =
            new RaftConfig(Duration.ofMillis(100), Duration.ofSeconds(1), 256 << 10, 32, 32 << 20, 5_000, 256 << 10);

    @TempDir
    Path folder;

    private final MemoryNetwork network = new MemoryNetwork(1, Conditions.LOCAL);
    private final List<Member> members = new ArrayList<>();
    private long snapshotBytes = Group.SNAPSHOT_BYTES;
    private long session;
    private long sequence;

    private final class Member {
        final PeerId id;
        final MemoryHost host;
        final Configuration founders;
        SegmentedLog log;
        Group group;

        Member(int number, Configuration founders) {
            this.id = id(number);
            this.host = network.host(id);
            this.founders = founders;
            members.add(this);
        }

        Member start() throws Exception {
            Path own = Files.createDirectories(folder.resolve(id.toString()));
            log = SegmentedLog.open(FolderDisk.at(own), 1 << 30, SALTS::nextLong);
            group = new Group(host, "test", id.toString(), founders, log, CONFIG, peer -> true, snapshotBytes).start();
            return this;
        }

        void stop() throws Exception {
            if (group != null) {
                group.close();
                log.close();
                group = null;
            }
        }
    }

    private static PeerId id(int number) {
        byte[] key = new byte[36];
        Arrays.fill(key, (byte) number);
        return PeerId.ofPublicKey(key);
    }

    private void found(int count) throws Exception {
        Configuration founders = Configuration.of(Stream.iterate(1, i -> i + 1)
                .limit(count)
                .map(i -> id(i).toString())
                .toArray(String[]::new));
        for (int i = 1; i <= count; i++) {
            new Member(i, founders).start();
        }
        session = ((Done) submit(new Command.Open(600_000))).revision();
    }

    @AfterEach
    void stop() throws Exception {
        for (Member member : members) {
            member.stop();
        }
        network.close();
    }

    private Member leader() {
        return await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .until(this::leading, Optional::isPresent)
                .orElseThrow();
    }

    private Optional<Member> leading() {
        return members.stream()
                .filter(m -> m.group != null && m.group.status().leads())
                .findFirst();
    }

    /// As a client does it: again until it is known. Sessions make that harmless.
    private network.mycelium.spores.core.store.Result submit(Command command) throws Exception {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (true) {
            try {
                return leader().group.submit(command).get(30, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                assertThat(e).hasCauseInstanceOf(UnavailableException.class);
                assertThat(System.nanoTime()).isLessThan(end);
            }
        }
    }

    private Command put(String key, String value) {
        return new Command.Commit(session, ++sequence, sequence, Transaction.of(Put.text(key, value)));
    }

    private void awaitValue(Member member, String key, String value) throws Exception {
        assertThat(leader().group
                        .read(store -> store.get(key))
                        .get(30, TimeUnit.SECONDS)
                        .orElseThrow()
                        .value())
                .isEqualTo(value.getBytes(UTF_8));
        await().atMost(Duration.ofSeconds(30))
                .until(
                        () -> member.group
                                .readLocal(store -> store.get(key).map(k -> new String(k.value(), UTF_8)))
                                .get(30, TimeUnit.SECONDS),
                        Optional.of(value)::equals);
    }

    @Test
    void members_agree_and_go_on_when_the_leader_leaves_and_it_catches_up() throws Exception {
        found(3);
        submit(put("a", "1"));
        Member first = leader();
        first.stop();
        submit(put("a", "2"));
        assertThat(leader()).isNotSameAs(first);
        first.start();
        awaitValue(first, "a", "2");
    }

    @Test
    void all_comes_back_after_all_were_down() throws Exception {
        found(3);
        submit(put("a", "1"));
        for (Member member : members) {
            member.stop();
        }
        for (Member member : members) {
            member.start();
        }
        for (Member member : members) {
            awaitValue(member, "a", "1");
        }
    }

    @Test
    void a_node_joins_as_a_learner_and_then_votes() throws Exception {
        found(1);
        submit(put("a", "1"));
        Member second = new Member(2, Configuration.NONE).start();
        String name = second.id.toString();
        leader().group.change(List.of(Change.learner(name))).get(30, TimeUnit.SECONDS);
        awaitValue(second, "a", "1");
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
            leader().group.change(List.of(Change.voter(name))).get(30, TimeUnit.SECONDS);
            return true;
        });
        submit(put("a", "2"));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> second.group.status().configuration().voters().contains(name));
    }

    @Test
    void a_member_whose_disk_fails_stops_and_says_why() throws Exception {
        found(1);
        Member only = leader();
        only.log.close();
        assertThatThrownBy(() -> only.group.submit(put("a", "1")).get(30, TimeUnit.SECONDS))
                .hasMessageContaining("is unavailable: its disk failed");
        assertThat(only.group.stopped()).isPresent();
        assertThatThrownBy(() -> only.group.read(store -> store.revision()).get(30, TimeUnit.SECONDS))
                .hasMessageContaining("its disk failed");
    }

    @Test
    void a_member_without_memory_stops_and_says_why() throws Exception {
        found(1);
        Group only = leader().group;
        var _ = only.readLocal(store -> {
            throw new OutOfMemoryError("in a test");
        });
        await().atMost(Duration.ofSeconds(30)).until(() -> only.stopped().isPresent());
        assertThatThrownBy(() -> only.submit(put("a", "1")).get(30, TimeUnit.SECONDS))
                .hasMessageContaining("it failed: java.lang.OutOfMemoryError: in a test");
    }

    private void renew(int times) throws Exception {
        Group group = leader().group;
        List<CompletableFuture<?>> results = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            results.add(group.submit(new Command.Renew(session)));
        }
        CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)).get(60, TimeUnit.SECONDS);
    }

    @Test
    void many_commands_share_a_sync() throws Exception {
        found(3);
        int count = Seeds.rounds(20_000);
        // On a busy machine the leadership may change in the middle.
        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(() -> {
            renew(count);
            return true;
        });
        assertThat(leader().log.bytes()).isGreaterThan(count);
    }

    @Test
    void a_snapshot_takes_the_place_of_the_log_while_the_group_goes_on() throws Exception {
        snapshotBytes = 100_000;
        found(1);
        String large = "x".repeat(10_000);
        for (int i = 0; i < 200; i++) {
            submit(put("key" + i % 10, large + i));
        }
        Member only = leader();
        await().atMost(Duration.ofSeconds(30)).until(() -> only.log.first() > 100);
        Member second = new Member(2, Configuration.NONE).start();
        leader().group.change(List.of(Change.learner(second.id.toString()))).get(30, TimeUnit.SECONDS);
        awaitValue(second, "key9", large + 199);
        only.stop();
        only.start();
        awaitValue(only, "key9", large + 199);
    }
}
